package io.akkord.execution.inline.worker;

import io.akkord.api.Limit;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.time.Timers;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.worker.Links;
import io.akkord.execution.worker.WorkerEffects;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Starts and stops the tasks of an inline worker. The caller holds the loop's lock. */
final class InlineSlots extends WorkerEffects {
    /** A worker with no more tasks than this reports each one by itself. */
    private static final int FEW_TASKS = 8;

    private static final int REPORTS_IN_BATCH = 256;

    private final InlineWorker worker;
    private final LoopProcess process;

    /** The fibers that run a task or wait inside it. */
    private final Map<TaskRow, TaskFiber> fibers = new LinkedHashMap<>();

    /** The tasks that have found nothing and wait to look again. */
    private final Map<TaskRow, Timers.Timer> polls = new LinkedHashMap<>();

    private boolean isStartDue;
    private int deferredReports;

    InlineSlots(InlineWorker worker) {
        super(worker);
        this.worker = worker;
        this.process = worker.process;
    }

    /** A task starts only when the loop is idle, so the supervisor has reacted to the one before. */
    void startSoon() {
        if (!isStartDue && (worker.core().hasSingle() || worker.core().hasStep())) {
            isStartDue = true;
            process.whenIdle(this::startNext);
        }
    }

    /** The pure tasks of a large graph share their commits, as on a real worker. */
    boolean mayDeferReport(TaskRow done) {
        return !done.isWithheld()
                && !done.mustBeDurable()
                && worker.core().hasSingle()
                && process.loop().isTimingFree()
                && worker.core().tasks() > FEW_TASKS
                && ++deferredReports % REPORTS_IN_BATCH != 0;
    }

    private void startNext() {
        isStartDue = false;
        TaskRow step = worker.core().takeStep();
        TaskRow row = step == null ? worker.core().take() : step;
        if (row == null) {
            return;
        }
        TaskFiber waiting = fibers.get(row);
        if (waiting == null) {
            fibers.put(row, new TaskFiber(worker, row));
        } else {
            waiting.resume();
        }
        startSoon();
    }

    void forget(TaskFiber fiber) {
        fibers.remove(fiber.row(), fiber);
    }

    /** Says that the task's next pause is that of a poll. */
    void polls(TaskRow row) {
        polls.put(row, Timers.Timer.NONE);
    }

    void expeditePolls() {
        List.copyOf(polls.keySet()).forEach(row -> retryLater(row, 1));
    }

    @Override
    public void retryLater(TaskRow row, long millis) {
        Timers.Timer timer = process.at(process.wallMillis() + millis, () -> {
            polls.remove(row);
            worker.core().retry(row);
            worker.sendNews();
        });
        Optional.ofNullable(polls.replace(row, timer)).ifPresent(Timers.Timer::cancel);
    }

    @Override
    public void stop(TaskRow row) {
        Optional.ofNullable(fibers.get(row)).ifPresent(TaskFiber::stop);
    }

    @Override
    public List<RunningBody> running(long leastMicros) {
        return fibers.values().stream()
                .filter(TaskFiber::hasSlot)
                .map(fiber -> new RunningBody(fiber.row(), fiber.usedNanos() / 1000))
                .toList();
    }

    @Override
    public Permit permit(List<Limit> limits, Precedence precedence) {
        return worker.host.permit(limits, precedence, worker::sendNews);
    }

    @Override
    public boolean isPaused() {
        return false;
    }

    @Override
    public void recallAll() {
        fibers.values().stream().filter(TaskFiber::hasSlot).forEach(fiber -> {
            fiber.execution().recall();
            fiber.stop();
        });
    }

    @Override
    public Duration leaveTimeout() {
        return Duration.ZERO;
    }

    @Override
    protected Links links() {
        return worker.links();
    }

    @Override
    protected Executor mailbox() {
        return action -> process.execute(() -> {
            action.run();
            worker.sendNews();
        });
    }
}
