package io.akkord.execution.inline.worker;

import io.akkord.api.internal.RescheduleException;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.core.time.Timers;
import io.akkord.core.worker.slots.TaskWatch;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.SuspendedException;
import io.akkord.execution.call.Suspension;
import io.akkord.execution.loop.Fiber;
import io.akkord.execution.task.TaskBody;
import io.akkord.execution.worker.InputGoneException;
import io.akkord.execution.worker.ResultEncoder;
import io.akkord.execution.worker.TaskCarrier;
import io.akkord.execution.worker.TaskEnds;
import io.akkord.execution.worker.TaskExecution;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One execution of a task in a fiber, which gives up its slot whenever it waits for a call. The loop's lock guards its state. */
final class TaskFiber implements TaskCarrier, Suspension, TaskWatch.Body {
    private final InlineWorker worker;
    private final TaskRow row;
    private final Timers clock;
    private final TaskExecution execution;
    private final boolean hasThread;
    private final long startMillis;
    private final Fiber fiber;
    private TaskWatch watch;
    private boolean hasSlot = true;

    /** When the try would have begun if it had never waited. */
    private long beganNanos;

    /** Completes when the present wait is answered or abandoned. */
    private volatile CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    private volatile boolean isAbandoned;
    private boolean isUnwound;
    private boolean hasSucceeded;

    /** Starts a task that the core has given a slot. */
    TaskFiber(InlineWorker worker, TaskRow row) {
        this.worker = worker;
        this.row = row;
        this.clock = new WallTimers(worker.process);
        this.execution = new TaskExecution(worker, this);
        this.hasThread = worker.stepsOf(row).stream().anyMatch(step -> worker.host.needsThread(row, step));
        this.startMillis = clock.wallMillis();
        this.beganNanos = clock.nanos();
        this.watch = new TaskWatch(clock, worker.interruptGrace(), this);
        WorkerEnvironment environment = worker.environment();
        Runnable body = () -> run(environment);
        this.fiber = hasThread
                ? worker.process.startOnThread(body)
                : worker.process.startOnCaller(worker.host.preferredThread(row.graphId()), body);
    }

    private void run(WorkerEnvironment environment) {
        Runnable report = compute(environment);
        worker.locked(() -> {
            worker.slots.forget(this);
            leaveSlot(report);
        });
    }

    /** Returns the action that tells the core how the task has ended. */
    private Runnable compute(WorkerEnvironment environment) {
        try {
            return execution.bind(environment).<Runnable, Throwable>call(() -> {
                worker.locked(this::begin);
                ResultEncoder.Encoded result = execution.compute(row);
                execution.results().put(row.graphId(), row.task(), result.value(), result.size(), result.files());
                hasSucceeded = true;
                return () -> worker.core().succeeded(row, result.outcome(startMillis * 1000, usedNanos(), 0));
            });
        } catch (SuspendedException unwound) {
            return this::replay;
        } catch (Throwable thrown) {
            if (thrown instanceof InterruptedException && !hasThread) {
                // The interrupt may be meant for the caller. The fiber clears one that was meant for the task.
                Thread.currentThread().interrupt();
            }
            return () -> failed(thrown);
        } finally {
            execution.releaseBlobs();
        }
    }

    /** The deadline counts only from here, because the fiber may have had to wait for its thread. */
    private void begin() {
        if (row.isGone()) {
            throw new CancellationException("the task is no longer needed");
        }
        beganNanos = clock.nanos() - row.ranNanos();
        row.options().deadline().ifPresent(watch::enforce);
    }

    /** The answer came while the body was being unwound. */
    private void replay() {
        worker.core().postponed(row);
        worker.core().retry(row);
    }

    private void failed(Throwable thrown) {
        if (thrown instanceof RescheduleException) {
            worker.slots.polls(row);
        }
        worker.ends.failed(this, thrown, usedNanos());
    }

    private void leaveSlot(Runnable report) {
        if (hasSlot && worker.process.isAlive()) {
            hasSlot = false;
            watch.cancel();
            report.run();
            if (hasSucceeded && worker.slots.mayDeferReport(row)) {
                worker.slots.startSoon();
            } else {
                worker.sendNews();
            }
        }
    }

    @Override
    public Optional<Exception> await(SuspendedException wait, boolean mayReplay) {
        Throwable reason = wait;
        while (suspend(reason) && !isAbandoned) {
            try {
                worker.locked(this::begin);
                execution.deliverAnswer();
                return Optional.empty();
            } catch (InputGoneException | RuntimeException | LinkageError unreadable) {
                // The body must not see this. The core fetches the answer again, or abandons the try.
                reason = unreadable;
            }
        }
        isUnwound = true;
        return isAbandoned ? Suspension.abandoned() : Optional.of(wait);
    }

    private boolean suspend(Throwable reason) {
        worker.locked(() -> {
            resumed = new CompletableFuture<>();
            leaveSlot(() -> failed(reason));
        });
        return !isAbandoned && fiber.suspendUntil(resumed);
    }

    /** The core has given the waiting task a slot again. */
    void resume() {
        hasSlot = true;
        watch = new TaskWatch(clock, worker.interruptGrace(), this);
        resumed.complete(true);
    }

    @Override
    public void abandon() {
        worker.locked(() -> {
            isAbandoned = true;
            if (!hasSlot) {
                worker.slots.forget(this);
            }
            resumed.complete(false);
        });
    }

    void stop() {
        if (hasSlot && !watch.isInterrupted()) {
            fiber.interrupt();
            watch.interrupted();
        }
    }

    @Override
    public boolean interruptAsLate() {
        boolean isLate = execution.markPastDeadline();
        if (isLate) {
            fiber.interrupt();
        }
        return isLate;
    }

    @Override
    public boolean giveUp() {
        if (!execution.giveUp()) {
            return false;
        }
        StackTraceElement[] stack = fiber.stack();
        leaveSlot(() ->
                worker.ends.stuck(this, TaskEnds.describe(this, worker.process.name(), startMillis, stack), stack));
        abandon();
        return true;
    }

    boolean hasSlot() {
        return hasSlot;
    }

    boolean isUnwound() {
        return isUnwound;
    }

    @Override
    public boolean keepsStack() {
        return hasThread;
    }

    @Override
    public TaskRow row() {
        return row;
    }

    @Override
    public TaskExecution execution() {
        return execution;
    }

    @Override
    public long usedNanos() {
        return clock.nanos() - beganNanos;
    }

    @Override
    public Suspension newSuspension() {
        return this;
    }

    @Override
    public TaskBody wrap(TaskBody body) {
        return new ObservedBody(
                body, worker, this, worker.bodies(row.graphId()).orElseThrow().spec(row.operation()));
    }

    @Override
    public void returned(@Nullable Object value) {
        worker.process.requireAlive();
    }
}
