package io.akkord.samples.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.Folder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sinks whose calls do not return, in a session with real threads. */
@Timeout(120)
public class HangingSinkTest {

    private static final Map<String, BlockingQueue<String>> EVENTS = new ConcurrentHashMap<>();
    private static final CountDownLatch THAW = new CountDownLatch(1);

    /** The sink named "frozen" returns after the thaw, and the one named "dead" only when it is interrupted. */
    public record Noting(String name) implements Sink<String> {
        @Override
        public void write(BatchId batch, List<? extends String> records) throws InterruptedException {
            events(name).add("called with " + records);
            try {
                switch (name) {
                    case "frozen" -> THAW.await();
                    case "dead" -> new CountDownLatch(1).await();
                    default -> {}
                }
            } catch (InterruptedException e) {
                events(name).add("interrupted");
                throw e;
            }
            assertThat(Session.current().now()).isAfter(Instant.EPOCH);
            events(name).add("wrote " + records);
        }
    }

    private static BlockingQueue<String> events(String sink) {
        return EVENTS.computeIfAbsent(sink, first -> new LinkedBlockingQueue<>());
    }

    private static void expect(String sink, String... events) throws InterruptedException {
        for (String event : events) {
            assertThat(events(sink).take()).isEqualTo(event);
        }
    }

    private static StreamHandle start(RecordStream<String> lines, String third) {
        return lines.start(
                "copies",
                new Noting("sound"),
                StreamOptions.DEFAULT
                        .withSink("second", lines, new Noting("frozen"))
                        .withSink("third", lines, new Noting(third)));
    }

    @Test
    void aCallThatHangsHoldsUpNoOtherSinkAndIsNotRepeatedUntilADeployment(@TempDir Path directory) throws Exception {
        Path folder = Files.createDirectory(directory.resolve("lines"));
        try (Session akkord = Akkord.local(directory.resolve("journal"))) {
            RecordStream<String> lines = Streams.in(akkord).text(Folder.of(folder.toString()));
            Files.writeString(folder.resolve("1"), "a\n");
            StreamHandle stream = start(lines, "dead");
            expect("sound", "called with [a]", "wrote [a]");

            assertThat(stream.awaitRound().message().orElseThrow()).contains("the sink second", "has not returned");
            Files.writeString(folder.resolve("2"), "bb\n");
            expect("sound", "called with [bb]", "wrote [bb]");

            THAW.countDown();
            expect("frozen", "called with [a]", "wrote [a]", "called with [bb]", "wrote [bb]");

            start(lines, "mended");
            expect("dead", "called with [a]", "interrupted");
            expect("mended", "called with [a]", "wrote [a]", "called with [bb]", "wrote [bb]");
        }
    }
}
