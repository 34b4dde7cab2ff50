package io.akkord.actors.worker;

import io.akkord.api.internal.RescheduleException;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.message.DurationText;
import io.akkord.core.message.Failure;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.call.SuspendedException;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.code.CodeWatch;
import io.akkord.execution.code.MissingProgramException;
import io.akkord.execution.operation.OperationMissingException;
import io.akkord.execution.task.Failures;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.UnreadableValueException;
import io.akkord.execution.value.type.UndecodableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Tells the dataflow how bodies ended, or that they do not. All methods are for callers under the host's lock. */
final class BodyEnds {

    private final WorkerHost host;
    private final WorkerCore core;
    private final CodeWatch missingCode;

    BodyEnds(WorkerHost host) {
        this.host = host;
        this.core = host.core();
        this.missingCode = new CodeWatch(
                graph -> host.bodies(graph).filter(bodies -> !host.isClosed()).map(TaskBodies::code), graph -> {
                    host.locked(() -> core.foundCode(graph));
                    host.port().send(PendingSend.NEWS);
                });
    }

    /** A run has ended. Its last task may have been told of by the slot already. */
    void ended(BodyRun run) {
        host.supply().assignment().runs().remove(run);
        if (run.isReported()) {
            // Something went wrong before its slot could say that it has left its bundle.
            Bundle.Share share = run.share();
            if (share != null) {
                run.join(null);
                core.left(share);
            }
            return;
        }
        Outcome outcome = run.outcome();
        if (outcome != null) {
            core.succeeded(run.row(), outcome);
        } else {
            failed(run, run.error());
        }
    }

    private void failed(BodyRun run, @Nullable Throwable error) {
        if (error instanceof InputGoneException gone) {
            core.inputGone(run.row(), gone.task());
        } else if (error instanceof SuspendedException suspended) {
            waits(run, suspended.after(run.row().ranNanos() + run.endNanos() - run.beganNanos()));
        } else if (error instanceof RescheduleException later) {
            core.rescheduled(run.row(), later.pauseMillis());
        } else if (error instanceof UnreadableValueException) {
            core.givenValueUnreadable(run.row());
        } else if (!host.gated().takes(run.row(), error, run.isRecalled())) {
            countFailure(run, error);
        }
    }

    private void countFailure(BodyRun run, @Nullable Throwable error) {
        if (error instanceof MissingProgramException && run.endedWithoutBody()) {
            core.failed(run.row(), Failures.of(error).with(Failure.Note.MISSING_PROGRAM, ""), false);
            missingCode.add(run.row().graphId());
        } else if (run.isPastDeadline()) {
            late(run);
        } else {
            Throwable thrown = error == null ? new IllegalStateException("the run has no outcome") : error;
            boolean retriable = !(thrown instanceof NotAllowedException
                    || thrown instanceof OperationMissingException
                    || UndecodableException.dependsOnCode(thrown));
            fail(run.row(), failureOf(run, thrown), retriable && isCovered(run, thrown.getClass()));
        }
    }

    private void fail(TaskRow row, Failure failure, boolean retriable) {
        int before = row.tries;
        core.failed(row, failure, retriable);
        if (row.tries > before) {
            host.monitor().failed(row, failure);
        }
    }

    /** The notes let the supervisor wait for a worker with other code. */
    private Failure failureOf(BodyRun run, Throwable thrown) {
        Failure failure = Failures.of(thrown, host.codec(run.row().graphId()));
        if (UndecodableException.dependsOnCode(thrown)) {
            return failure.with(Failure.Note.UNDECODABLE, "");
        }
        boolean refusesSentCode = thrown instanceof NotAllowedException
                && host.bodies(run.row().graphId())
                        .filter(bodies -> !bodies.spec(0).program().hash().isEmpty())
                        .isPresent();
        return (thrown instanceof OperationMissingException || refusesSentCode) && run.endedWithoutBody()
                ? failure.with(Failure.Note.MISSING_CODE, "")
                : failure;
    }

    /** A body that runs for a moment between its waits may pass its deadline without a timer's seeing it. */
    private void waits(BodyRun run, BodyWait wait) {
        if (run.row()
                .options()
                .deadline()
                .filter(deadline -> AwakeClock.isOver(deadline, run.beganAwakeNanos()))
                .isPresent()) {
            wait.body.abandon();
            late(run);
        } else {
            core.waits(run.row(), wait);
        }
    }

    private void late(BodyRun run) {
        TimeoutException late = new TimeoutException(deadline(run) + " passed and the task was interrupted");
        late.setStackTrace(new StackTraceElement[0]);
        fail(run.row(), Failures.of(late), isCovered(run, TimeoutException.class));
    }

    private static boolean isCovered(BodyRun run, Class<? extends Throwable> thrown) {
        return run.row().options().retry().covers(thrown);
    }

    /** The worker is to leave, and all that runs here are bodies that have called for the end of the process. */
    void giveUpExiting() {
        List<BodyRun> busy = host.supply().assignment().runs().stream()
                .filter(run -> !run.isReported())
                .toList();
        if (busy.stream().allMatch(BodyRun::isExiting)) {
            busy.forEach(run -> {
                host.supply().assignment().runs().remove(run);
                core.exiting(run.row());
            });
        }
    }

    /** A run ignores its interrupt, and another slot has taken the place of its own. What people are told of it. */
    StuckBody stuck(BodyRun run, String node) {
        StackTraceElement[] stack = run.stack();
        StuckBody body = host.stuck().add(run, node);
        host.supply().assignment().runs().remove(run);
        fail(run.row(), failure(run, body, stack), isCovered(run, TimeoutException.class));
        return body;
    }

    /** Reads like an exception that the body threw where its thread is. */
    private Failure failure(BodyRun run, StuckBody body, StackTraceElement[] stack) {
        Duration grace = host.settings().worker().interruptGrace();
        TimeoutException error = new TimeoutException(deadline(run) + " passed, and the task ignored the interrupt for "
                + DurationText.of(grace) + ": " + body.describe("#" + body.task()));
        error.setStackTrace(stack);
        return Failures.of(error);
    }

    private static String deadline(BodyRun run) {
        return "the deadline of "
                + DurationText.of(run.row().options().deadline().orElse(Duration.ZERO));
    }
}
