package io.akkord.stream.internal.round;

import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.task.Receipt;
import java.util.List;

/** What the end of a round compares with, and the state that it must not delete yet. */
public record RoundStart(
        long batches, long read, long millis, long late, long poison, List<StateVersion> versions, long firstOutput) {

    static RoundStart of(Checkpoint checkpoint, Offsets offsets) {
        Receipt.Counts counts = checkpoint.receipt().counts();
        return new RoundStart(
                offsets.batches(),
                offsets.read(),
                offsets.pace().checkedMillis(),
                counts.late(),
                counts.poison(),
                checkpoint.versions(),
                checkpoint.firstOutput());
    }
}
