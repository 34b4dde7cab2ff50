package io.akkord.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.persistence.chain.HighWaterMark;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Counts the syncs of a local session. {@code CommitGateTest} has the numbers of commits, each of which is one synced write. */
@Timeout(120)
public class SyncCountsTest {

    private static final int TIMES = 40;
    private static final int COMMITS_PER_EFFECT = 2;

    @TempDir
    Path directory;

    public static int down(int left) {
        return left - 1;
    }

    public static Task<Integer> chain(int left) {
        return left == 0 ? Task.literal(0) : effect(left).flatMap(SyncCountsTest::chain);
    }

    public static int body(int steps) {
        int left = steps;
        while (left > 0) {
            left = Session.current().compute(effect(left));
        }
        return left;
    }

    private static Task<Integer> effect(int left) {
        return Task.call(SyncCountsTest::down, left).effect();
    }

    @Test
    void callsAndStepsSyncOnlyTheirCommitsAndPrunedGraphsShareTheirSyncs() throws IOException {
        try (Session akkord = Akkord.local(directory)) {
            akkord.compute(effect(1));

            assertSyncs(
                    "pure calls",
                    () -> IntStream.range(0, TIMES).forEach(i -> akkord.compute(Task.call(SyncCountsTest::down, i))));
            assertSyncs(
                    "named effects",
                    () -> IntStream.range(0, TIMES).forEach(i -> akkord.compute("effect-" + i, effect(i))));
            assertSyncs("steps by flatMap", () -> akkord.compute("chain", chain(TIMES)));
            assertSyncs("steps in a body", () -> akkord.compute("body", Task.call(SyncCountsTest::body, TIMES)));
        }

        Path marks = HighWaterMark.directoryBeside(directory.resolve("journal"));
        int before = HighWaterMark.ids(marks).size();
        LocalOptions keepingOne =
                LocalOptions.DEFAULT.withDirectory(directory).withSetting("akkord.journal.keep-graphs", 1);
        long syncs = syncs(() -> Akkord.local(keepingOne).close());
        int pruned = before - HighWaterMark.ids(marks).size();

        assertThat(syncs).as("syncs of a session that only prunes").isLessThan(pruned);
    }

    /** Marks are synced once a second, so a slow machine is allowed more. */
    private void assertSyncs(String what, Runnable work) throws IOException {
        long began = System.nanoTime();
        long before = HistoryNumbers.SYNCS.sum();
        long syncs = syncs(work);
        long commits = HistoryNumbers.SYNCS.sum() - before;
        long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();

        assertThat(commits)
                .as("synced writes of %d %s", TIMES, what)
                .isBetween((long) TIMES, COMMITS_PER_EFFECT * (TIMES + 1L));
        assertThat(syncs - commits).as("other syncs of %d %s", TIMES, what).isLessThanOrEqualTo(2 + seconds);
    }

    private long syncs(Runnable work) throws IOException {
        Path events = directory.resolve("syncs.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            long before = HistoryNumbers.SYNCS.sum();
            work.run();
            long commits = HistoryNumbers.SYNCS.sum() - before;
            recording.stop();
            recording.dump(events);
            return commits
                    + RecordingFile.readAllEvents(events).stream()
                            .filter(event ->
                                    String.valueOf(event.getString("path")).startsWith(directory.toString()))
                            .count();
        }
    }
}
