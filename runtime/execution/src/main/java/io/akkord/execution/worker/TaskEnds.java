package io.akkord.execution.worker;

import io.akkord.api.internal.RescheduleException;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.api.internal.memory.OutOfMemory;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.message.DurationText;
import io.akkord.core.message.Failure;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.call.SuspendedException;
import io.akkord.execution.code.CodeWatch;
import io.akkord.execution.code.MissingProgramException;
import io.akkord.execution.operation.OperationMissingException;
import io.akkord.execution.task.Failures;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.UnreadableValueException;
import io.akkord.execution.value.type.UndecodableException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the worker core why a task has given up its slot without a result. The caller holds the worker's lock. */
public final class TaskEnds {
    private static final Logger log = LoggerFactory.getLogger(TaskEnds.class);
    private static final int MOST_FRAMES = 30;

    private final Worker worker;
    private final WorkerCore core;
    private final CodeWatch missingCode;

    public TaskEnds(Worker worker) {
        this.worker = worker;
        this.core = worker.core();
        this.missingCode = new CodeWatch(
                graph -> worker.bodies(graph)
                        .filter(bodies -> !worker.isClosed())
                        .map(TaskBodies::code),
                graph -> {
                    worker.locked(() -> core.foundCode(graph));
                    worker.sendNews();
                });
    }

    /** The body has thrown, or waits for a call, after it has had a slot for {@code ranNanos} in this try. */
    public void failed(TaskCarrier run, @Nullable Throwable error, long ranNanos) {
        if (error instanceof InputGoneException gone) {
            core.inputGone(run.row(), gone.task());
        } else if (error instanceof SuspendedException suspended) {
            waits(run, suspended.after(ranNanos));
        } else if (error instanceof RescheduleException later) {
            core.rescheduled(run.row(), later.pauseMillis());
        } else if (error instanceof UnreadableValueException) {
            core.givenValueUnreadable(run.row());
        } else if (!worker.gated().takes(run.row(), error, run.execution().isRecalled())
                && !runsAgain(run, error, ranNanos)) {
            countFailure(run, error);
        }
    }

    private boolean runsAgain(TaskCarrier run, @Nullable Throwable error, long ranNanos) {
        TaskRow row = run.row();
        boolean runsAgain = error != null
                && !run.execution().isPastDeadline()
                && OutOfMemory.isCauseOf(error)
                && (row.isImpure()
                        ? OutOfMemory.isOfHeap(error) && !changesObject(row) && core.foundHeapFull(row, isWorkflow(row))
                        : core.ranOutOfMemory(row, ranNanos, OutOfMemory.isDisplacement(error)));
        if (runsAgain) {
            log.warn(
                    "task {} of graph {} ran out of memory that other tasks may have taken, and runs again",
                    row.task(),
                    row.graphId());
        }
        return runsAgain;
    }

    private void countFailure(TaskCarrier run, @Nullable Throwable error) {
        if (error instanceof UnreadableClassError
                || (error instanceof MissingProgramException && run.execution().endedWithoutBody())) {
            core.failed(run.row(), Failures.of(error).with(Failure.Note.MISSING_PROGRAM, ""), false);
            missingCode.add(run.row().graphId(), error);
        } else if (error instanceof LinkageError && isWorkflow(run.row())) {
            core.failed(run.row(), Failures.of(error).with(Failure.Note.MISSING_CODE, ""), false);
        } else if (error instanceof UnkeptResultException unkept) {
            core.failed(run.row(), unkept.failure(worker.codec(run.row().graphId())), false);
        } else if (run.execution().isPastDeadline()) {
            late(run);
        } else {
            Throwable thrown = error == null ? new IllegalStateException("the run has no outcome") : error;
            boolean retriable = !(thrown instanceof NotAllowedException
                    || thrown instanceof OperationMissingException
                    || UndecodableException.dependsOnCode(thrown));
            fail(run.row(), failureOf(run, thrown), retriable && isCovered(run, thrown.getClass()));
        }
    }

    private boolean isWorkflow(TaskRow row) {
        return worker.bodies(row.graphId())
                .filter(bodies -> bodies.spec(row.operation()).isWorkflow())
                .isPresent();
    }

    /** The method of a stateful object may have left it half changed. */
    private boolean changesObject(TaskRow row) {
        return worker.bodies(row.graphId())
                .filter(bodies -> bodies.spec(row.operation()).kind() == OperationSpec.Kind.METHOD)
                .isPresent();
    }

    private void fail(TaskRow row, Failure failure, boolean retriable) {
        int before = row.tries;
        core.failed(row, failure, retriable);
        if (row.tries > before) {
            worker.tryFailed(row, failure);
        }
    }

    /** The notes let the supervisor wait for a worker with other code. */
    private Failure failureOf(TaskCarrier run, Throwable thrown) {
        Failure failure = Failures.of(thrown, worker.codec(run.row().graphId()));
        if (UndecodableException.dependsOnCode(thrown)) {
            return failure.with(Failure.Note.UNDECODABLE, "");
        }
        if (DiskReserve.hasCaused(thrown)) {
            return failure.with(Failure.Note.DISK_FULL, "");
        }
        boolean refusesSentCode = thrown instanceof NotAllowedException
                && worker.bodies(run.row().graphId())
                        .filter(bodies -> !bodies.spec(0).program().hash().isEmpty())
                        .isPresent();
        return (thrown instanceof OperationMissingException || refusesSentCode)
                        && run.execution().endedWithoutBody()
                ? failure.with(Failure.Note.MISSING_CODE, "")
                : failure;
    }

    /** A body that runs for a moment between its waits may pass its deadline without a timer's seeing it. */
    private void waits(TaskCarrier run, BodyWait wait) {
        if (run.row()
                .options()
                .deadline()
                .filter(deadline -> run.usedNanos() >= deadline.toNanos())
                .isPresent()) {
            wait.body.abandon();
            late(run);
        } else {
            core.waits(run.row(), wait);
        }
    }

    private void late(TaskCarrier run) {
        TimeoutException late = new TimeoutException(deadline(run) + " passed and the task was interrupted");
        late.setStackTrace(new StackTraceElement[0]);
        fail(run.row(), Failures.of(late), isCovered(run, TimeoutException.class));
    }

    private static boolean isCovered(TaskCarrier run, Class<? extends Throwable> thrown) {
        return run.row().options().retry().covers(thrown);
    }

    private static String deadline(TaskCarrier run) {
        return "the deadline of "
                + DurationText.of(run.row().options().deadline().orElse(Duration.ZERO));
    }

    /** Describes a body that ignores its interrupt. */
    public static StuckBody describe(TaskCarrier run, String node, long startMillis, StackTraceElement[] stack) {
        TaskRow row = run.row();
        return new StuckBody(
                node,
                row.graphId(),
                row.task(),
                row.attempt(),
                run.execution().isPastDeadline(),
                startMillis,
                Arrays.stream(stack)
                        .limit(MOST_FRAMES)
                        .map(StackTraceElement::toString)
                        .toList());
    }

    /** Fails a body that ignores its interrupt, as if it had thrown an exception where its thread is. */
    public void stuck(TaskCarrier run, StuckBody body, StackTraceElement[] stack) {
        TimeoutException error = new TimeoutException(deadline(run) + " passed, and the task ignored the interrupt for "
                + DurationText.of(worker.interruptGrace()) + ": " + body.describe("#" + body.task()));
        error.setStackTrace(stack);
        fail(run.row(), Failures.of(error), isCovered(run, TimeoutException.class));
    }
}
