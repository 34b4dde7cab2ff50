package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.file.SourceReader;
import io.akkord.stream.inbox.Inbox;
import io.akkord.stream.inbox.Segments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A workflow appends to an inbox, makes a call, fails once, and is replayed. */
class InboxReplayTest extends StreamFixture {

    static String workflow(String folder, String inReplay) throws IOException {
        Path tried = Path.of(folder, "tried");
        boolean isReplay = Files.exists(tried);
        try (Inbox inbox = Inbox.open(Path.of(folder, "inbox"))) {
            inbox.append(List.of(isReplay ? inReplay : "a"));
            inbox.appendAll(List.of("b", "b").iterator());
            Session.current().compute(Task.literal("a call"));
            if (!isReplay) {
                throw new IOException("the first attempt fails after creating " + Files.createFile(tried));
            }
            inbox.append(List.of("a"));
        }
        return "done";
    }

    private String warningsWith(String inReplay) {
        return Warnings.during(
                () -> session.compute(Task.call(InboxReplayTest::workflow, directory.toString(), inReplay)
                        .impure()
                        .withRetry(RetryPolicy.tries(2))));
    }

    private List<String> records() throws Exception {
        return new SourceReader(Segments.in(directory.resolve("inbox").toString())).after(0);
    }

    @Test
    void aReplayDoesNotAppendAgain() throws Exception {
        assertThat(warningsWith("a")).isEmpty();
        assertThat(records()).containsExactly("a", "b", "b", "a");
    }

    @Test
    void otherRecordsOfAReplayAreRefused() throws Exception {
        assertThatThrownBy(() -> warningsWith("x")).hasMessageContaining("other records");
        assertThat(records()).containsExactly("a", "b", "b");
    }
}
