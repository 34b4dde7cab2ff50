package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.execution.client.GraphRequests;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ClosedWorkerTest {
    private static final CompletableFuture<Thread> SENDER = new CompletableFuture<>();
    private static final CompletableFuture<Boolean> CLOSED = new CompletableFuture<>();

    /** Holds up its sender after the signal is recorded as a call, and before it is sent. */
    private static final class Note extends AbstractList<String> {
        @Override
        public int size() {
            return 1;
        }

        @Override
        public String get(int index) {
            if (Stream.of(new Throwable().getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(GraphRequests.class.getName()))) {
                SENDER.complete(Thread.currentThread());
                CLOSED.join();
            }
            return "sent";
        }
    }

    @Workflow("test-signal-at-close")
    static String signalItself() {
        Session.current().signal("note", "note", Collections.unmodifiableList(new Note()));
        return Session.current()
                .compute(Task.awaiting("note", List.class))
                .get(0)
                .toString();
    }

    @Test
    void aWorkflowThatSignalsWhileItsSessionClosesLeavesNoThreadAndResumesLater(@TempDir Path directory)
            throws Exception {
        Thread sender;
        try (Session akkord = Akkord.local(directory)) {
            akkord.submit("note", Task.call(ClosedWorkerTest::signalItself));
            sender = SENDER.get();
        } finally {
            CLOSED.complete(true);
        }
        sender.join(30_000);

        assertThat(sender.isAlive()).isFalse();
        try (Session akkord = Akkord.local(directory)) {
            assertThat(akkord.compute("note", Task.call(ClosedWorkerTest::signalItself)))
                    .isEqualTo("sent");
        }
    }
}
