package io.akkord.persistence.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.Schedule;
import io.akkord.api.internal.OldData;
import io.akkord.core.await.Given;
import io.akkord.core.graph.OldGraphs;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.Failure;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** States as programs of each version wrote them: histories may begin with one, so they must be readable for ever. */
class SnapshotGoldenTest {

    private static final int WRITTEN = 10;

    /** A snapshot also holds the version of the release that wrote it. */
    private static final Path PRESENT = Path.of("src/test/resources/golden/snapshots/v10-by-5.bin");

    private static Path file(int version) {
        return Path.of("src/test/resources/golden/snapshots/v" + version + ".bin");
    }

    /** Never change it: the files hold its state. */
    private static List<GraphEvent> facts() {
        byte[] segment =
                OldData.require(OldGraphs.class, "the test").asHashed(SegmentCodec.decode(GraphProofTest.chain()));
        List<GraphEvent> facts = new ArrayList<>(List.of(
                new GraphEvent.EpochStarted(1, "n1", 1),
                new GraphEvent.WorkerSeen(0, "w0", "n2"),
                new GraphEvent.GraphPart(0, 0, segment),
                new GraphEvent.GraphSubmitted(1, SegmentCodec.digest(segment), GraphOptions.DEFAULT, false, 2, 77),
                new GraphEvent.TasksDispatched(
                        new int[] {0, 1, 2, 3},
                        new int[4],
                        new int[] {1, 1, 1, 1},
                        new byte[4],
                        new int[4],
                        new int[4])));
        facts.add(new GraphEvent.TasksDispatched(
                new int[] {0, 1}, new int[2], new int[] {1, 1}, new byte[2], new int[2], new int[2]));
        facts.add(GraphProofTest.completed(0, 1));
        facts.add(new GraphEvent.ExecutingDied(0, new int[] {1}, new int[] {1}, "killed", 7));
        facts.add(new GraphEvent.WorkerLost(0, new int[] {1}, new byte[] {1}));
        facts.add(new GraphEvent.CodeAccepted(new int[] {0}, new long[] {0x1234_5678_9ABCL}, "ada", 8));
        facts.add(new GraphEvent.EpochStarted(2, "n1", 9));
        facts.add(new GraphEvent.WorkerSeen(1, "w1", "n3"));
        facts.add(new GraphEvent.TasksDispatched(
                new int[] {1}, new int[] {1}, new int[] {2}, new byte[1], new int[1], new int[1]));
        facts.add(new GraphEvent.TaskFailed(1, 2, 1, 3, Failure.of("java.io.IOException", "Gerät voll")));
        return facts;
    }

    /**
     * Version 3 knew of no deaths, accepted no code, and was made of a graph in which nothing had failed. Before version 6 a
     * failure did not count its tries, and a graph had no life.
     */
    private static GraphState state(int version) {
        GraphState state = new GraphState();
        facts().stream()
                .filter(fact -> version > 3
                        || !(fact instanceof GraphEvent.ExecutingDied
                                || fact instanceof GraphEvent.CodeAccepted
                                || fact instanceof GraphEvent.TaskFailed))
                .map(fact -> version < 6 ? beforeVersionSix(fact) : fact)
                .forEach(state::apply);
        laterFacts(version).forEach(state::apply);
        return state;
    }

    /** What each version from 8 on has added to the state. */
    private static List<GraphEvent> laterFacts(int version) {
        List<GraphEvent> facts = new ArrayList<>();
        if (version >= 8) {
            facts.add(new GraphEvent.SignalReceived(1, "go", Given.of(new byte[] {1}), 10));
            facts.add(new GraphEvent.ScheduleSet(new Schedule("@hourly", ZoneOffset.UTC), new byte[] {2}, 11));
            facts.add(new GraphEvent.RunDue(3_600_000));
        }
        if (version >= 9) {
            facts.add(new GraphEvent.TypedSignalReceived(
                    new GraphEvent.SignalReceived(2, "stop", Given.of(new byte[] {3}), 12), List.of("java.lang.Long")));
            facts.add(new GraphEvent.ValueExposed("progress", new byte[] {4}));
            facts.add(new GraphEvent.GraphPaused("ada", "maintenance", 13_000));
        }
        if (version >= 10) {
            facts.add(new GraphEvent.SharingSet("reports", 2, 3, "ada", 14_000));
        }
        return facts;
    }

    private static GraphEvent beforeVersionSix(GraphEvent fact) {
        if (fact instanceof GraphEvent.TaskFailed failed) {
            return new GraphEvent.TaskFailed(failed.task(), failed.attempt(), failed.worker(), 1, failed.failure());
        }
        return fact instanceof GraphEvent.GraphSubmitted submitted
                ? new GraphEvent.GraphSubmitted(
                        submitted.parts(),
                        submitted.digest(),
                        submitted.options(),
                        submitted.open(),
                        submitted.wallMillis(),
                        0)
                : fact;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 8, 9, 10})
    void whatAVersionWroteIsReadAsTheStateThatItWas(int version) throws IOException {
        GraphState read = GraphState.fromSnapshot(Files.readAllBytes(file(version)));
        assertThat(read.toSnapshot()).isEqualTo(state(version).toSnapshot());
    }

    @Test
    void thePresentVersionWritesWhatItAlwaysWrote() throws IOException {
        assertThat(state(WRITTEN).toSnapshot()).isEqualTo(Files.readAllBytes(PRESENT));
    }

    /** Run it in the module's directory after a new version was made; it never changes a file that is there. */
    public static void main(String[] args) throws IOException {
        if (Files.notExists(PRESENT)) {
            Files.createDirectories(PRESENT.getParent());
            Files.write(PRESENT, state(WRITTEN).toSnapshot());
        }
    }
}
