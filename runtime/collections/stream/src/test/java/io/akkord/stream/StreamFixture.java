package io.akkord.stream;

import io.akkord.api.Session;
import io.akkord.bag.value.Pair;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.inline.InlineCodecs;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.loop.EventLoop;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import io.akkord.stream.file.Folder;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams over a folder, in this thread and in virtual time. */
@Timeout(120)
public abstract class StreamFixture {

    public record Click(String user, Instant time, long cents) {

        static Click at(String user, long millis, long cents) {
            return new Click(user, Instant.ofEpochMilli(millis), cents);
        }

        String json() {
            return "{\"user\":\"" + user + "\",\"time\":\"" + time + "\",\"cents\":" + cents + "}\n";
        }
    }

    /** Keeps each batch once, as a sink must. */
    public record Kept(String name) implements Sink<Object> {
        private static final Map<String, Map<String, List<?>>> ALL = new ConcurrentHashMap<>();

        private static final Map<String, Boolean> FAILING = new ConcurrentHashMap<>();

        public static Kept fresh() {
            return new Kept(UUID.randomUUID().toString());
        }

        @Override
        public void write(BatchId batch, List<?> records) {
            Map<String, List<?>> batches = ALL.computeIfAbsent(name, first -> new TreeMap<>());
            if (batches.putIfAbsent(batch.token(), records) == null && FAILING.remove(name, true)) {
                throw new IllegalStateException("the sink has failed after its commit");
            }
        }

        /** The next batch is written, but the stream does not learn of it. */
        void failAfterNewBatch(boolean fails) {
            FAILING.put(name, fails);
        }

        List<List<?>> batches() {
            return List.copyOf(ALL.getOrDefault(name, Map.of()).values());
        }

        public List<Object> records() {
            return ALL.getOrDefault(name, Map.of()).values().stream()
                    .<Object>flatMap(List::stream)
                    .toList();
        }
    }

    /** Follows the watermark even over complete input, and goes on after a record that is behind it. */
    public static final StreamOptions TOLERANT =
            StreamOptions.DEFAULT.droppingLate().acceptingDisorder().usingWatermarks();

    static final StreamOptions TO_THE_END = TOLERANT.untilEnd();

    final InlineCluster cluster = new InlineCluster(
            EventLoop.inVirtualTime(Instant.parse("2020-01-01T00:00:00Z")),
            getClass().getClassLoader(),
            InlineCodecs.NONE,
            false);

    final Session session = new InlineSession(cluster);
    protected final Streams streams = Streams.in(session);

    @TempDir
    Path directory;

    @AfterEach
    void closeSession() {
        session.close();
    }

    Folder folder(String name, List<List<Click>> files) throws IOException {
        Path folder = Files.createDirectories(directory.resolve(name));
        for (int file = 0; file < files.size(); file++) {
            Files.writeString(
                    folder.resolve(file + ".jsonl"),
                    files.get(file).stream().map(Click::json).collect(Collectors.joining()));
        }
        return Folder.of(folder.toString());
    }

    RecordStream<Click> clicks(Source source) {
        return streams.json(source, Click.class, Click::time);
    }

    static List<Object> all(RecordStream<?> stream, StreamOptions options) {
        Kept sink = Kept.fresh();
        stream.start(sink.name(), sink, options.untilEnd()).await();
        return sink.records();
    }

    protected void pass(long seconds) {

        cluster.advance(Duration.ofSeconds(seconds));
    }

    /** Gives the sum of each user's window of this many milliseconds. */
    static RecordStream<Long> windowSums(RecordStream<Click> clicks, long size) {
        return clicks.keyBy(Click::user)
                .reduce(Windows.tumbling(Duration.ofMillis(size)), Click::cents, Long::sum)
                .map(Window::value);
    }

    /** Gives the user's sum so far after each click. */
    static RecordStream<Long> runningSums(RecordStream<Click> clicks) {
        return clicks.keyBy(Click::user)
                .reduce(Duration.ofDays(1), Click::cents, Long::sum)
                .map(Pair::second);
    }
}
