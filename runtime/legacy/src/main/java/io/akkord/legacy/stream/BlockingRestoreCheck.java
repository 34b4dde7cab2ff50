package io.akkord.legacy.stream;

import io.akkord.api.internal.JournalPositions;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.task.PlanTask;
import io.akkord.stream.internal.task.RestoreCheck;
import java.io.IOException;

/** The {@link RestoreCheck} of a round of release 0.3. Its {@link WriteTask} does not repeat the check, so it waits for every sink. */
public record BlockingRestoreCheck(RestoreCheck check) implements PlanTask.Numbering {

    @Override
    public String series() {
        return check.series();
    }

    @Override
    public BatchPlan checked(BatchPlan plan) throws Exception {
        JournalPositions planned = WorkerEnvironment.current().shared(JournalPositions.class, JournalPositions::new);
        BatchPlan checked =
                planned.remove(series(), plan.number() - 1) ? plan : plan.withNumber(firstUnwritten(plan.number()));
        planned.put(series(), checked.number());
        return checked;
    }

    private long firstUnwritten(long next) throws Exception {
        long number = next;
        try {
            for (Job.Output output : check.outputs()) {
                number = Math.max(number, check.firstUnwritten(output, next));
            }
        } catch (IOException e) {
            throw StreamLog.outage("its sink", e);
        }
        return number;
    }
}
