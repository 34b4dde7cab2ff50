package io.akkord.core.worker.slots;

import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerPort;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The bundles that slots work on, and what becomes of their tasks once they are closed. */
public final class OpenBundles {

    private final WorkerPort port;
    private final ReadyQueue ready;
    private final BundleBuilder bundling;
    private final Consumer<TaskRow> began;
    private final List<Bundle> open = new ArrayList<>();
    /** Slots that have not come back from a bundle that was closed, though their last tasks there have ended. */
    private int returning;

    /** @param began is told of tasks that a slot has begun in a bundle, once that is known */
    OpenBundles(WorkerPort port, ReadyQueue ready, Consumer<TaskRow> began) {
        this.port = port;
        this.ready = ready;
        this.bundling = new BundleBuilder(ready);
        this.began = began;
    }

    /** A new bundle of what comes first, if it belongs into one. */
    Bundle.@Nullable Share begin(long mostMicros, int least, int slots) {
        Bundle made = bundling.next(mostMicros, least, slots, port.nanos());
        if (made == null) {
            return null;
        }
        open.add(made);
        return made.join();
    }

    /** A part in a bundle that other slots work on; null if there is nothing to do in any. */
    Bundle.@Nullable Share join() {
        for (Bundle bundle : open) {
            Bundle.Share share = bundle.join();
            if (share != null) {
                return share;
            }
        }
        return null;
    }

    /** Slots that are with a bundle. */
    int slots() {
        int slots = returning;
        for (Bundle bundle : open) {
            slots += bundle.joined();
        }
        return slots;
    }

    boolean hasRoom() {
        for (Bundle bundle : open) {
            if (bundle.isJoinable()) {
                return true;
            }
        }
        return false;
    }

    /** How long the tasks will run that have not begun. */
    long leftMicros() {
        long micros = 0;
        for (Bundle bundle : open) {
            micros += bundle.leftMicros();
        }
        return micros;
    }

    /** A slot has no more to do in its bundle, where its last task has ended. */
    public void left(Bundle bundle, BiConsumer<TaskRow, Outcome> succeeded) {
        returning--;
        settle(bundle, succeeded);
    }

    /** Closes all bundles. */
    public void settleAll(BiConsumer<TaskRow, Outcome> succeeded) {
        while (!open.isEmpty()) {
            settle(open.getLast(), succeeded);
        }
    }

    /** Closes those that take longer than they should: what their tasks have made ready outside of them waits. */
    public boolean settleOverdue(BiConsumer<TaskRow, Outcome> succeeded) {
        if (open.isEmpty()) {
            return false;
        }
        long since = port.nanos() - Bundle.LONGEST_NANOS;
        List<Bundle> overdue =
                open.stream().filter(bundle -> bundle.madeNanos() < since).toList();
        overdue.forEach(bundle -> settle(bundle, succeeded));
        return !overdue.isEmpty();
    }

    /**
     * Closes a bundle, if it is open. Those of its tasks that run count as begun from now on; those that have not begun wait for a
     * slot.
     */
    private void settle(Bundle bundle, BiConsumer<TaskRow, Outcome> succeeded) {
        if (!open.remove(bundle)) {
            return;
        }
        long begun = bundle.closeToBegins();
        long ended = bundle.closeToEnds();
        returning += bundle.joined() - Long.bitCount(begun & ~ended);
        TaskRow[] rows = bundle.rows();
        for (int i = 0; i < rows.length; i++) {
            rows[i].member = TaskRow.NONE;
            if ((begun >>> i & 1) == 0) {
                takeBack(rows[i]);
            } else {
                began.accept(rows[i]);
                if ((ended >>> i & 1) != 0) {
                    Outcome outcome = bundle.outcome(i);
                    port.keep(rows[i].graph.id, rows[i].task, bundle.result(i), outcome.size());
                    succeeded.accept(rows[i], outcome);
                }
            }
        }
    }

    private void takeBack(TaskRow row) {
        if (row.state == TaskRow.State.BUNDLED) {
            row.state = TaskRow.State.READY;
            ready.addAgain(row);
        }
    }
}
