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

/** Counts the syncs of a local session: LevelDB's synced writes, and every sync of a file that the flight recorder sees. */
@Timeout(120)
public class SyncCountsTest {

    private static final int TIMES = 40;
    private static final int SYNCS_PER_PURE_CALL = 2;
    private static final int SYNCS_PER_EFFECT = 2;
    private static final int SYNCS_PER_STEP = 2;

    /** The first and the last commit of a workflow, and one sync of marks. */
    private static final int SPARE = 3;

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

            assertSyncs("pure calls", SYNCS_PER_PURE_CALL, () -> IntStream.range(0, TIMES).forEach(i -> akkord.compute(Task.call(SyncCountsTest::down, i))));
            assertSyncs("named effects", SYNCS_PER_EFFECT, () -> IntStream.range(0, TIMES).forEach(i -> akkord.compute("effect-" + i, effect(i))));
            assertSyncs("steps by flatMap", SYNCS_PER_STEP, () -> akkord.compute("chain", chain(TIMES)));
            assertSyncs("steps in a body", SYNCS_PER_STEP, () -> akkord.compute("body", Task.call(SyncCountsTest::body, TIMES)));
        }

        Path marks = HighWaterMark.directoryBeside(directory.resolve("journal"));
        int before = HighWaterMark.ids(marks).size();
        LocalOptions keepingOne = LocalOptions.DEFAULT.withDirectory(directory).withSetting("akkord.journal.keep-graphs", 1);
        long syncs = syncs(() -> Akkord.local(keepingOne).close());
        int pruned = before - HighWaterMark.ids(marks).size();

        assertThat(syncs).as("syncs of a session that only prunes").isLessThan(pruned);
    }

    /** Marks are synced once a second, so a slow machine is allowed more. */
    private void assertSyncs(String what, int each, Runnable work) throws IOException {
        long began = System.nanoTime();
        long syncs = syncs(work);
        long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();

        assertThat(syncs).as("syncs of %d %s", TIMES, what).isBetween((long) TIMES, each * TIMES + SPARE + seconds);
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
                            .filter(event -> String.valueOf(event.getString("path")).startsWith(directory.toString()))
                            .count();
        }
    }
}
