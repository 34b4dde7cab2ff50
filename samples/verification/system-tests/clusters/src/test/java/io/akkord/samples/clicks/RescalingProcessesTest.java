package io.akkord.samples.clicks;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@Timeout(900)
public class RescalingProcessesTest {
    private static final int KEYS = 1_000_000;

    @TempDir
    Path directory;

    @Test
    void aMillionSumsSurviveRescalingFromTwoToFiveAndBackWithKills() throws IOException {
        ProcessCluster.Plan plan = ProcessCluster.Plan.of(directory.resolve("cluster"), 2)
                .withAllow("io.akkord.stream.**", "io.akkord.samples.clicks.*")
                .withSetting("akkord.files.allow=\"" + directory.toRealPath() + "\"");
        try (ProcessCluster cluster = ProcessCluster.start(plan)) {
            try (Session session = cluster.connect()) {
                add(session, 1, 2).await();
                assertThat(add(session, 10, 5).awaitRound().lag())
                        .as("the kill comes while it reads")
                        .isPositive();
            }
            cluster.killAll();
            cluster.startAgain();
            try (Session session = cluster.connect()) {
                StreamHandle stream = add(session, 100, 2);
                stream.awaitRound();
                cluster.relaunchWorker(0);
                stream.await();
            }
        }

        long[] sums = new long[KEYS];
        long wrong = 0;
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList()) {
                for (String line : Files.readAllLines(file)) {
                    String[] fields = line.split("\\D+");
                    int key = Integer.parseInt(fields[1]);
                    sums[key] = 10 * sums[key] + key + 1;
                    wrong += sums[key] == Long.parseLong(fields[2]) ? 0 : 1;
                }
            }
        }
        assertThat(wrong).isZero();
        assertThat(IntStream.range(0, KEYS)
                        .filter(key -> sums[key] != 111L * (key + 1))
                        .count())
                .isZero();
    }

    /** Adds a record for each key, and starts the stream. */
    private StreamHandle add(Session session, long factor, int parallelism) throws IOException {
        Path in = Files.createDirectories(directory.toRealPath().resolve("in"));
        Path hidden = Files.write(
                in.resolve(".next"),
                IntStream.range(0, KEYS)
                        .mapToObj(key -> key + " " + factor * (key + 1))
                        .toList());
        Files.move(hidden, in.resolve(factor + ".txt"));
        return Streams.in(session)
                .text(Folder.of(in.toString()).withBatchBytes(1 << 20))
                .map(line -> List.of(line.split(" ")))
                .<String>keyBy(fields -> fields.get(0))
                .<Long>reduce(Duration.ofDays(1), fields -> Long.valueOf(fields.get(1)), Long::sum)
                .start(
                        "sums",
                        JsonFiles.in(in.resolveSibling("out").toString()),
                        StreamOptions.DEFAULT.availableNow().withParallelism(parallelism));
    }
}
