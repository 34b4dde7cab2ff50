package io.akkord.core.supervisor.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureCodec;
import io.akkord.core.replay.CallMarks;
import io.akkord.core.replay.CleanUpTable;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SnapshotCodecTest {
    private static final int NO_OUTCOME = -1;

    /** A snapshot that has no parts, up to its options. */
    private static PackedWriter head() {
        return new PackedWriter()
                .oneByte(SnapshotWriter.FORMAT)
                .unsigned(1)
                .unsigned(1)
                .unsigned(0)
                .unsigned(0)
                .unsigned(0)
                .fixedLong(0)
                .unsigned(0);
    }

    /** The same without options and tasks, up to its growth. */
    private static PackedWriter empty(int outcome) {
        return head().oneByte(0)
                .oneByte(0)
                .oneByte(outcome)
                .text("")
                .unsigned(0)
                .unsigned(0)
                .unsigned(0);
    }

    private static void assertRefused(PackedWriter snapshot, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> GraphState.fromSnapshot(snapshot.toBytes()))
                .withMessageContaining(reason);
    }

    private static PackedWriter withoutGrowth(int outcome) {
        return empty(outcome).unsigned(0).unsigned(0);
    }

    @Test
    void anUnknownConstantIsNamed() {
        assertRefused(head().oneByte(1).oneByte(-6), "unknown sharding strategy -6");
        assertRefused(head().oneByte(1).oneByte(0).oneByte(96), "unknown ordering 96");
        assertRefused(head().oneByte(1).oneByte(0).oneByte(0).oneByte(-1), "unknown durability -1");
        assertRefused(withoutGrowth(32), "unknown outcome 32");
    }

    @Test
    void aWorkerWithoutAnIdOrWithAHugeNumberIsRefused() {
        assertRefused(withoutGrowth(NO_OUTCOME).unsigned(2).text("").unsigned(1).text(""), "worker \"\"");
        assertRefused(
                withoutGrowth(NO_OUTCOME)
                        .unsigned(Integer.MAX_VALUE)
                        .text("")
                        .unsigned(1 << 30)
                        .text("w"),
                "number " + (1 << 30));
    }

    @Test
    void aColumnMustHaveOneEntryForEachTask() {
        PackedWriter snapshot = withoutGrowth(NO_OUTCOME).unsigned(0).bytes(new byte[1]);
        for (int column = 0; column < 8; column++) {
            snapshot.unsigned(0);
        }

        assertRefused(snapshot, "its 0 tasks");
    }

    @Test
    void aFailureOfANegativeAttemptIsRefused() {
        PackedWriter snapshot = withoutGrowth(NO_OUTCOME);
        // The workers, nine columns, the copies, three costs and seven counts are empty or zero.
        for (int field = 0; field < 21; field++) {
            snapshot.unsigned(0);
        }
        FailureCodec.write(snapshot.signed(0).signed(-51).text("node").oneByte(1), Failure.of("Error", "failed"));

        assertRefused(snapshot, "attempt -51");
    }

    @Test
    void aSnapshotOfALaterReleaseIsRefused() {
        byte[] snapshot = new GraphTruth().toSnapshot();
        // Only the time of the pause and two empty lists follow it.
        snapshot[snapshot.length - 4] = 6;

        assertThatIllegalArgumentException()
                .isThrownBy(() -> GraphState.fromSnapshot(snapshot))
                .withMessageContaining("version 6");
    }

    @Test
    void aSnapshotKeepsTheTasksThatWereHaltedLate() {
        GraphTruth truth = new GraphTruth();
        truth.haltedLate.put(0, 8);
        byte[] snapshot = truth.toSnapshot();

        assertThat(GraphState.fromSnapshot(snapshot).toSnapshot()).isEqualTo(snapshot);
    }

    @Test
    void growthBehindASegmentThatIsMissingIsRefusedWithItsPosition() {
        assertRefused(
                empty(NO_OUTCOME).unsigned(1).unsigned(0).bytes(new byte[0]).unsigned(3),
                "does not exist, before byte");
    }

    @Test
    void aMarkOfATaskOrCallThatCannotExistTakesNoMemory() {
        for (int index : new int[] {-16, Integer.MAX_VALUE - 1}) {
            byte[] marks =
                    new PackedWriter().unsigned(0).ints(new int[] {index}).toBytes();
            assertOutOfRange(new CallMarks()::readFrom, marks);
            assertOutOfRange(new CleanUpTable()::readFrom, marks);
        }
    }

    private static void assertOutOfRange(Consumer<PackedReader> table, byte[] bytes) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> table.accept(new PackedReader(bytes)))
                .withMessageContaining("index is out of range");
    }
}
