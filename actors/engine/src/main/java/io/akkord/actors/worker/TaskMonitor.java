package io.akkord.actors.worker;

import io.akkord.api.RetryPolicy;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.message.Failure;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.log.TaskLogs;
import io.akkord.execution.log.TaskOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows operators what the tasks of one worker do, print and throw. Safe for use by several threads. */
public final class TaskMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(TaskMonitor.class);
    private static final long NANOS_BETWEEN_WARNINGS = TimeUnit.SECONDS.toNanos(10);
    private static final int STACK_FRAMES = 80;
    private static final int LOGGED_FRAMES = 8;

    private record Seen(BodyRun run, TaskRow row, int tryNumber, long ageNanos) {}

    private final WorkerHost host;
    private final TaskLogs logs = new TaskLogs();
    private final AtomicLong failedTries = new AtomicLong();

    /** Guarded by the host's lock. */
    private long warnedNanos = System.nanoTime() - NANOS_BETWEEN_WARNINGS;

    TaskMonitor(WorkerHost host) {
        this.host = host;
    }

    /** Keeps what this thread prints while it works for a run. */
    ScopedValue.Carrier watch(ScopedValue.Carrier others, BodyRun run) {
        return TaskOutput.copyTo(others, (bytes, from, length) -> {
            if (!run.isFresh() && !run.isReported()) {
                logs.write(source(run.row()), run.row().failures() + 1, ByteBuffer.wrap(bytes, from, length));
            }
        });
    }

    private static TaskLogs.Source source(TaskRow row) {
        return new TaskLogs.Source(row.graphId(), row.graph.life, row.task());
    }

    /** Called under the host's lock, when the dataflow has counted a failed try. The supervisor logs the retries that it records. */
    void failed(TaskRow row, Failure failure) {
        failedTries.incrementAndGet();
        logs.writeLines(source(row), row.failures(), "Try " + row.failures() + " failed: " + trace(failure));
        if (row.state == TaskRow.State.BACKING_OFF
                && !LogFields.WANTED
                && System.nanoTime() - warnedNanos >= NANOS_BETWEEN_WARNINGS) {
            warnedNanos = System.nanoTime();
            RetryPolicy policy = row.options().retry();
            long next = System.currentTimeMillis()
                    + policy.backoffAfter(row.failures()).toMillis();
            LOG.warn(
                    "graph {}: task {} {}",
                    row.graphId(),
                    row.task(),
                    new PendingTasks.Retrying(
                                    row.task(), "", row.failures(), policy.maxTries(), failure.summary(), 0, next)
                            .describe());
        }
    }

    private static String trace(Failure failure) {
        StringBuilder text = new StringBuilder(failure.toString());
        failure.frames().stream()
                .limit(LOGGED_FRAMES)
                .forEach(frame -> text.append("\n    at ").append(Failure.displayFrame(frame)));
        failure.causes().forEach(cause -> text.append("\nCaused by: ").append(trace(cause)));
        return text.toString();
    }

    /** How many tries have failed here since the worker began, whether or not they were retried. */
    public long failedTries() {
        return failedTries.get();
    }

    WorkerActivity activity(WorkerActivity.Query query, String node) {
        List<Seen> seen = new ArrayList<>();
        host.locked(() -> host.supply().assignment().runs().forEach(run -> {
            TaskRow row = run.row();
            if (!run.isReported() && run.endNanos() == 0 && query.covers(row.graphId(), row.task())) {
                seen.add(new Seen(run, row, row.failures() + 1, System.nanoTime() - run.beganNanos() + row.ranNanos()));
            }
        }));
        List<WorkerActivity.Running> running = seen.stream()
                .map(each -> new WorkerActivity.Running(
                        each.row().graphId(),
                        each.row().task(),
                        "",
                        node,
                        each.tryNumber(),
                        TimeUnit.NANOSECONDS.toMillis(each.ageNanos()),
                        query.task() == WorkerActivity.ALL_TASKS ? List.of() : stack(each)))
                .toList();
        return WorkerActivity.of(List.of(new WorkerActivity(
                running, running.size(), query.withLog() ? logs.read(query, node) : List.of(), List.of())));
    }

    /** The slot may have taken its next task meanwhile. */
    private static List<String> stack(Seen seen) {
        StackTraceElement[] frames = seen.run().stack();
        return seen.run().row() == seen.row()
                ? Arrays.stream(frames)
                        .limit(STACK_FRAMES)
                        .map(StackTraceElement::toString)
                        .toList()
                : List.of();
    }
}
