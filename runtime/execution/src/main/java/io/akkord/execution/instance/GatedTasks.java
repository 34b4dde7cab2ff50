package io.akkord.execution.instance;

import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.state.TaskRow;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks of a worker that wait because the application is not up, or because an instance is not ready. */
public final class GatedTasks implements TaskGate.Worker {
    private static final Logger LOG = LoggerFactory.getLogger(GatedTasks.class);
    private static final long RETRY_WHILE_STARTING_MILLIS = 500;
    private static final long RETRY_MILLIS = 10_000;
    private static final long POLL_MILLIS = 10;

    /** The shell of the worker. */
    public interface Host {
        /** Runs a change of the worker's dataflow under its lock. */
        void locked(Runnable change);

        /** Interrupts all bodies that run; called under the lock. */
        void recallAll();

        void retryLater(TaskRow row, long millis);

        /** How long running tasks may go on at a shutdown. */
        Duration leaveTimeout();

        /** How long an interrupted task is waited for. */
        Duration interruptGrace();
    }

    private final TaskGate gate;
    private final WorkerCore core;
    private final Host host;

    /** Guarded by the host's lock. */
    private final Set<TaskRow> waiting = new LinkedHashSet<>();

    private final Set<TaskRow> warned = Collections.newSetFromMap(new WeakHashMap<>());

    private GatedTasks(TaskGate gate, WorkerCore core, Host host) {
        this.core = core;
        this.gate = gate;
        this.host = host;
    }

    public static GatedTasks behind(TaskGate gate, WorkerCore core, Host host) {
        GatedTasks tasks = new GatedTasks(gate, core, host);
        gate.attach(tasks);
        return tasks;
    }

    /** Called by a slot before it begins or resumes a body. */
    public void requireAdmitted(String graph) throws HeldBackException {
        if (gate.holds(graph)) {
            throw new HeldBackException();
        }
    }

    /** Takes over a run that has thrown, unless its failure counts. Called under the host's lock. */
    public boolean takes(TaskRow row, @Nullable Throwable error, boolean recalled) {
        if (error instanceof HeldBackException) {
            core.heldBack(row);
            waiting.add(row);
            if (!gate.holds(row.graphId())) {
                retry();
            }
        } else if (error instanceof InstanceUnavailableException unavailable) {
            awaitInstance(row, unavailable);
        } else if (recalled || gate.holds(row.graphId())) {
            LOG.info(
                    "a task of graph {} ended during the shutdown with {}; it will run again",
                    row.graphId(),
                    error + "");
            core.exiting(row);
        } else {
            return false;
        }
        return true;
    }

    private void awaitInstance(TaskRow row, InstanceUnavailableException unavailable) {
        core.postponed(row);
        if (warned.add(row)) {
            LOG.warn("a task of graph {} waits: {}", row.graphId(), unavailable.getMessage(), unavailable.getCause());
        }
        host.retryLater(row, gate.isOpen() ? RETRY_MILLIS : RETRY_WHILE_STARTING_MILLIS);
    }

    @Override
    public void resume() {
        host.locked(this::retry);
    }

    /** The order matters to tasks with limits, because the first to ask may get a place at once. */
    private void retry() {
        List<TaskRow> admitted = waiting.stream()
                .filter(row -> !gate.holds(row.graphId()))
                .sorted(Comparator.comparing(TaskRow::precedence))
                .toList();
        admitted.forEach(waiting::remove);
        admitted.forEach(core::retry);
    }

    @Override
    public void drain() {

        if (!awaitIdle(host.leaveTimeout())) {
            LOG.warn("tasks still run after akkord.worker.leave-timeout; they are interrupted, and will run again");
            host.locked(host::recallAll);
            awaitIdle(host.interruptGrace());
        }
    }

    /** Waits until no body runs and all completions are recorded; false if that takes too long. */
    private boolean awaitIdle(Duration patience) {
        long began = System.nanoTime();
        while (!isIdle()) {
            if (System.nanoTime() - began >= patience.toNanos()) {
                return false;
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }

    private boolean isIdle() {
        boolean[] idle = new boolean[1];
        host.locked(() -> idle[0] = core.running() == 0 && core.unrecorded() == 0);
        return idle[0];
    }
}
