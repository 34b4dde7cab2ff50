package io.akkord.stream.internal.round;

import io.akkord.api.internal.OldData;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.outbox.StoredBatch;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.task.Commit;
import java.util.List;
import java.util.Optional;

/**
 * Where a stream continues. It follows from what its graphs have recorded, however they have ended.
 *
 * @param inDoubt a batch that is not in the outbox, and that a sink may have got although that is not recorded. It
 *     has to be repeated as it was planned
 */
public record Recovery(Checkpoint checkpoint, Offsets offsets, Optional<InDoubt> inDoubt) {

    public record InDoubt(BatchPlan plan, Intake intake, List<Commit.Cut> cuts) {}

    /** @param recorded makes the round wait until its program is stored, so that it can be resumed however early it fails */
    public static Offsets offsetsAfterJob(Recovery origin, Job recorded) {
        return origin.offsets;
    }

    public static BatchPlan planInDoubt(Recovery origin) {
        return origin.inDoubt.orElseThrow().plan();
    }

    /**
     * Returns nothing if these rounds have recorded nothing that leads to a checkpoint.
     *
     * @param rounds from the last completed one on
     */
    static Optional<Recovery> of(List<RecordedRound> rounds) {
        Optional<Recovery> found = Optional.empty();
        for (RecordedRound round : rounds) {
            if (round.has(RoundKeys.CHECKPOINT) && round.has(RoundKeys.OFFSETS)) {
                found = Optional.of(new Recovery(
                        round.get(RoundKeys.CHECKPOINT, Checkpoint.class),
                        round.get(RoundKeys.OFFSETS, Offsets.class),
                        Optional.empty()));
            } else {
                if (round.has(RoundKeys.ORIGIN)
                        && round.get(RoundKeys.ORIGIN, Object.class) instanceof Recovery origin) {
                    found = Optional.of(origin);
                }
                found = found.map(start -> start.after(round));
            }
        }
        return found;
    }

    private Recovery after(RecordedRound round) {
        if (round.hasOutbox()) {
            return afterStored(round);
        }
        return round.tasks().containsKey(RoundKeys.WRITE + 0)
                ? OldData.require(
                                OldStreams.class, "the graph " + round.handle().id())
                        .afterDirectWrites(this, round)
                : this;
    }

    private Recovery afterStored(RecordedRound round) {
        int steps = round.count(RoundKeys.OUTPUT);
        List<StoredBatch> batches = round.getAll(RoundKeys.OUTPUT, steps, Object.class).stream()
                .flatMap(batch -> ((Optional<?>) batch).stream().map(StoredBatch.class::cast))
                .toList();
        Commit commit =
                steps == 0 ? Commit.of(checkpoint.state()) : round.get(RoundKeys.COMMIT + (steps - 1), Commit.class);
        return new Recovery(
                checkpoint.after(batches, commit, round.deliveries()),
                offsetsAfter(
                        round.getAll(RoundKeys.PLAN, steps, BatchPlan.class),
                        round.getAll(RoundKeys.INTAKE, steps, Intake.class)),
                inDoubt.filter(any -> steps == 0));
    }

    public Offsets offsetsAfter(List<BatchPlan> plans, List<Intake> intakes) {
        Offsets reached = offsets;
        for (int step = 0; step < plans.size(); step++) {
            reached = reached.after(plans.get(step), intakes.get(step));
        }
        return reached;
    }
}
