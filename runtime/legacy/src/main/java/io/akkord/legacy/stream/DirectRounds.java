package io.akkord.legacy.stream;

import io.akkord.stream.internal.round.Checkpoint;
import io.akkord.stream.internal.round.RecordedRound;
import io.akkord.stream.internal.round.Recovery;
import io.akkord.stream.internal.round.RoundKeys;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.task.Commit;
import io.akkord.stream.internal.task.Receipt;
import java.util.List;
import java.util.Optional;

/** The rounds of release 0.3, in which one task writes each batch to the sinks. */
public final class DirectRounds {

    private DirectRounds() {}

    public static Offsets offsetsOf(Recovery origin) {
        return origin.offsets();
    }

    public static Checkpoint checkpoint(Checkpoint before, Commit commit, Receipt receipt) {
        return before.after(commit, receipt);
    }

    /** Returns where the stream continues. A batch that is computed and whose write is not recorded is in doubt. */
    static Recovery after(Recovery origin, RecordedRound round) {
        Checkpoint checkpoint = origin.checkpoint();
        int written = round.count(RoundKeys.WRITE);
        int committed = round.has(RoundKeys.COMMIT + written) ? written + 1 : written;
        List<BatchPlan> plans = round.getAll(RoundKeys.PLAN, committed, BatchPlan.class);
        List<Intake> intakes = round.getAll(RoundKeys.INTAKE, committed, Intake.class);
        Offsets reached = origin.offsetsAfter(plans.subList(0, written), intakes);
        Optional<Recovery.InDoubt> unwritten = committed > written
                        && !plans.get(written).isSkipped()
                ? Optional.of(new Recovery.InDoubt(
                        plans.get(written),
                        intakes.get(written),
                        round.get(RoundKeys.COMMIT + written, Commit.class).cuts()))
                : Optional.empty();
        if (written == 0) {
            // A batch that is in doubt was computed from the rescaled state, if the round began with one.
            Checkpoint start = round.has(RoundKeys.RESCALED)
                    ? checkpoint.after(round.get(RoundKeys.RESCALED, Commit.class), checkpoint.receipt())
                    : checkpoint;
            return new Recovery(start, origin.offsets(), origin.inDoubt().or(() -> unwritten));
        }
        Commit commit = round.get(RoundKeys.COMMIT + (written - 1), Commit.class);
        return new Recovery(
                checkpoint.after(commit, round.get(RoundKeys.WRITE + (written - 1), Receipt.class)),
                reached,
                unwritten);
    }
}
