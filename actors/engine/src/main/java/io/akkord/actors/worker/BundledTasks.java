package io.akkord.actors.worker;

import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.state.TaskRow;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Brings a slot from task to task in a bundle, without a lock. All in the slot's thread. */
final class BundledTasks {

    /** Whoever made a larger result looks first whether there is room for more. */
    private static final int LARGE_BYTES = 64 * 1024;

    /** So long does a slot wait in the bundle for what others run; then the dataflow may have something else for it. */
    private static final long LONGEST_WAIT_NANOS = 50_000;

    /** Looks between two looks at the clock: a few microseconds. */
    private static final int LOOKS = 256;

    private final WorkerHost host;

    BundledTasks(WorkerHost host) {
        this.host = host;
    }

    /**
     * The present task of a run has succeeded.
     *
     * @return the one to go on with; null if the dataflow is to be asked, which knows of the present one if it is reported
     */
    @Nullable
    TaskRow next(BodyRun run, long nowNanos) {
        Bundle.Share share = run.share();
        if (share == null) {
            return null;
        }
        boolean isLarge = Objects.requireNonNull(run.outcome()).size() >= LARGE_BYTES;
        if (!run.endInBundle(share) || isLarge || share.isOverdue(nowNanos)) {
            host.results().makeRoom();
            return null;
        }
        TaskRow next = share.take();
        if (next != null) {
            run.goOnWith(next, nowNanos);
        } else {
            next = await(share);
            if (next == null) {
                return null;
            }
            run.goOnWith(next, System.nanoTime());
        }
        if (share.isClosed()) {
            stopIfGone(next);
        }
        return next;
    }

    /** Waits awake for what other slots make ready. */
    @SuppressWarnings("ThreadPriorityCheck")
    private static @Nullable TaskRow await(Bundle.Share share) {
        TaskRow next = null;
        long since = 0;
        for (int looks = 1; next == null && !share.isOver(); looks++) {
            if (looks % LOOKS == 0) {
                long now = System.nanoTime();
                since = since == 0 ? now : since;
                if (now - since > LONGEST_WAIT_NANOS) {
                    return null;
                }
                Thread.yield();
            }
            Thread.onSpinWait();
            next = share.take();
        }
        return next;
    }

    /** Between taking a task and being seen with it, the bundle was closed: who wanted to stop the task may not have found it. */
    private void stopIfGone(TaskRow task) {
        host.locked(() -> {
            if (task.isGone()) {
                host.port().stop(task);
            }
        });
    }
}
