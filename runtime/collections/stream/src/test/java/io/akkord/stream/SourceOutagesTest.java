package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Whichever call of a source keeps failing, the status says so for as long as it does. */
public class SourceOutagesTest extends StreamFixture {

    /** The message of the failure, by the name of the call. */
    private static final Map<String, String> FAILING = new ConcurrentHashMap<>();

    public record Failing(Feed feed) implements Source {
        @Override
        public String name() {
            return "the feed";
        }

        @Override
        public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
            check("survey");
            return feed.survey(last, isFinal);
        }

        @Override
        public void read(Range range, Receiver each) throws Exception {
            check("read");
            feed.read(range, each);
        }

        @Override
        public void committed(Map<String, Range> last) throws IOException {
            check("committed");
        }

        private static void check(String call) throws IOException {
            if (FAILING.containsKey(call)) {
                throw new IOException(FAILING.get(call));
            }
        }
    }

    private final Feed feed = Feed.of(Click.at("ada", 0, 1));

    @AfterEach
    void mend() {
        FAILING.clear();
    }

    private StreamHandle start() {
        return clicks(new Failing(feed)).start("clicks", Kept.fresh());
    }

    @Test
    void theStatusFollowsTheReasonOfAnOutageAndShowsNoCredentials() {
        FAILING.put("survey", "connection refused");
        StreamHandle stream = start();
        pass(30);
        assertThat(stream.status().message().orElseThrow()).contains("connection refused");

        FAILING.put("survey", "503 for Authorization: Bearer Zebra");
        pass(60);
        assertThat(stream.status().message().orElseThrow()).contains("503").doesNotContain("Zebra");

        FAILING.clear();
        pass(30);
        assertThat(stream.status().message()).isEmpty();
    }

    @Test
    void aReadThatKeepsFailingShows() {
        FAILING.put("read", "the disk is slow");
        StreamHandle stream = start();
        pass(30);

        assertThat(stream.status().message().orElseThrow()).contains("the disk is slow");
    }

    @Test
    void aReportOfOffsetsThatKeepsFailingShowsWhileTheStreamGoesOn() {
        FAILING.put("committed", "the group has members");
        StreamHandle stream = start();
        pass(30);
        assertThat(stream.status().written()).isOne();
        assertThat(stream.status().message().orElseThrow()).contains("the group has members");

        FAILING.clear();
        feed.add(0, Click.at("ada", 1, 1));
        pass(30);
        assertThat(stream.status().message()).isEmpty();
    }
}
