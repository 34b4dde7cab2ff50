package io.akkord.stream.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.stream.StreamFixture;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

public class StreamClientsTest extends StreamFixture {

    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

    /** Has three records, and takes one into each batch. */
    public record Connected(String name) implements Source, Sink<String> {
        @Override
        public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
            connect();
            long from = last.isEmpty() ? 0 : last.get("0").to();
            return List.of(new Range("0", from, Math.min(3, from + 1), 3, ""));
        }

        @Override
        public void read(Range range, Receiver each) throws Exception {
            each.accept(range.from(), new byte[] {'x'});
        }

        @Override
        public void write(BatchId batch, List<? extends String> records) throws IOException {
            connect();
        }

        private void connect() throws IOException {
            Clients.<AutoCloseable, Boolean, IOException>use(
                    this,
                    () -> {
                        EVENTS.add("open " + name);
                        return () -> EVENTS.add("close " + name);
                    },
                    client -> true);
        }
    }

    @AfterEach
    void close() {
        EVENTS.clear();
    }

    private StreamHandle start(String sink, StreamOptions options) {
        return streams.text(new Connected("source")).start("copy", new Connected(sink), options);
    }

    @Test
    void theClientsAreClosedWhenAStreamHasStopped() {
        start("sink", StreamOptions.DEFAULT.availableNow()).await();

        assertThat(EVENTS).containsExactlyInAnyOrder("open source", "open sink", "close source", "close sink");
    }

    @Test
    void theClientsAreClosedWhenAStreamIsDeployedAgainOrDeleted() {
        start("former", StreamOptions.DEFAULT);
        pass(60);
        assertThat(EVENTS).containsExactly("open source", "open former");

        StreamHandle stream = start("later", StreamOptions.DEFAULT);
        pass(1);
        assertThat(EVENTS).contains("close former").last().isEqualTo("open source");

        stream.delete();
        assertThat(EVENTS).last().isEqualTo("close source");
    }
}
