package io.akkord.stream.internal.task;

import io.akkord.api.internal.JournalPositions;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.util.List;

/**
 * Finds sinks that are ahead of the journal, as they are after a restore. No sink can have a batch that is only now being planned.
 * If one has, the stream may cut that batch differently than before, and the sink would skip records that it has never seen.
 *
 * @param series the start of each sink's series, which the name of its output completes
 * @param outputs those whose numbers follow the numbers of the batches
 * @param acceptsDuplicates whether the stream continues after the last batch of such a sink
 * @param sinks the number of all outputs. The delivery to each sink repeats the check, so a sink that is away need not be waited for
 */
public record RestoreCheck(String series, List<Job.Output> outputs, boolean acceptsDuplicates, int sinks)
        implements PlanTask.Numbering {

    /** Batches are further apart than this, so numbers that are taken from the clock exceed all earlier ones. */
    private static final int MILLIS_PER_NUMBER = 10;

    /** The sinks are asked unless this worker has just planned the batch before it. */
    @Override
    public BatchPlan checked(BatchPlan plan) throws Exception {
        JournalPositions planned = WorkerEnvironment.current().shared(JournalPositions.class, JournalPositions::new);
        BatchPlan checked = planned.remove(series, plan.number() - 1) ? plan : afterRestart(plan);
        if (acceptsDuplicates) {
            checked = checked.withNumber(unused(checked));
        }
        planned.put(series, checked.number());
        return checked;
    }

    private BatchPlan afterRestart(BatchPlan plan) throws Exception {
        long number = plan.number();
        int asked = 0;
        for (Job.Output output : outputs) {
            try {
                number = Math.max(number, firstUnwritten(output, plan.number()));
                asked++;
            } catch (IOException e) {
                if (Outages.isInterruption(e)) {
                    throw StreamLog.outage("its sink", e);
                }
            }
        }
        BatchPlan checked = plan.withNumber(number);

        // The other sinks get the batch before the one that was not asked can show a restore.
        boolean isUncertain = sinks > 1 && asked < sinks;
        long expected = acceptsDuplicates ? unused(checked) : number;
        return checked.withNumber(isUncertain ? unused(checked) : number).afterRestart(expected);
    }

    /** A number that no sink can have, even one that cannot tell its last batch. */
    private static long unused(BatchPlan plan) {
        return Math.max(plan.number(), plan.millis() / MILLIS_PER_NUMBER);
    }

    /** Returns the first number that the sink has not seen, given that it has never been sent the next one. */
    public long firstUnwritten(Job.Output output, long next) throws Exception {
        long last =
                ConnectorPoints.lastBatch(output.sink(), series + output.name()).orElse(-1);
        if (last >= next) {
            String finding = "the sink of " + series + output.name() + " already has batch " + last
                    + ", but the stream is only at batch " + next
                    + ", so the journal is older than the output, as after a restore";
            if (!acceptsDuplicates) {
                throw new StreamException(finding
                        + ". Restore the sink to the same moment, or rewind the stream. To keep the state and write"
                        + " the results since the backup again, run: akkord stream resume NAME --accept-data-loss");
            }
            StreamLog.warn("A stream writes some results again, because " + finding);
        }
        return Math.max(next, last + 1);
    }
}
