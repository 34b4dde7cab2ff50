package io.akkord.core.worker.slots;

import io.akkord.core.load.GraphOrdering;
import io.akkord.core.worker.state.GraphQueue;
import io.akkord.core.worker.state.GraphQueue.Entry;
import io.akkord.core.worker.state.TaskRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ready tasks of all graphs in the order in which they run: {@link GraphOrdering} says which graph is next, its {@link
 * GraphQueue} which of its tasks.
 *
 * <p>Looking for the next graph is linear in the graphs that have ready tasks.
 */
final class ReadyQueue {

    /** Waiting that outweighs a point of priority between graphs: so many tasks that became ready since. */
    private static final long AGEING_TASKS = 1000;

    private final GraphOrdering ordering;
    private final List<GraphQueue> queues = new ArrayList<>();

    private final FairShare shares = new FairShare();
    private long arrivals;
    private long sequence;

    ReadyQueue(GraphOrdering ordering) {
        this.ordering = ordering;
    }

    void add(TaskRow row) {
        put(entry(row));
    }

    /** A row comes back to the place that it had. */
    void addAgain(TaskRow row) {
        put(Entry.of(row, row.sequence));
    }

    /** What stands for a row that is ready now. */
    Entry entry(TaskRow row) {
        row.sequence = sequence++;
        return Entry.of(row, row.sequence);
    }

    private void put(Entry entry) {
        GraphQueue queue = entry.row().queue();
        if (!queue.listed) {
            queue.listed = true;
            shares.join(queue);
            queue.arrival = queue.arrival == 0 ? ++arrivals : queue.arrival;
            queues.add(queue);
        }
        queue.add(entry);
    }

    /**
     * Removes the next task, or returns null if there is none. Its graph is charged only by {@link #begin}.
     *
     * @param onlyRepeated whether only tasks that were dispatched before, here or elsewhere, may start
     */
    @Nullable
    TaskRow poll(boolean onlyRepeated) {
        GraphQueue queue = next(onlyRepeated);
        Entry entry = queue == null ? null : queue.peek(onlyRepeated);
        if (queue == null || entry == null) {
            return null;
        }
        queue.take(entry);
        return entry.row();
    }

    /** The graph whose task is next; null if none has one. */
    @Nullable
    GraphQueue next(boolean onlyRepeated) {

        for (int i = queues.size() - 1; i >= 0; i--) {
            GraphQueue queue = queues.get(i);
            if (queue.peek(false) == null) {
                queue.listed = false;
                queues.set(i, queues.getLast());
                queues.removeLast();
            }
        }
        shares.advance(queues);
        GraphQueue best = null;
        for (GraphQueue queue : queues) {
            if ((!onlyRepeated || queue.peek(true) != null) && (best == null || before(queue, best))) {
                best = queue;
            }
        }
        return best;
    }

    private boolean before(GraphQueue one, GraphQueue other) {
        double difference = switch (ordering) {
            case FAIR_SHARE -> shares.compare(one, other);
            case FIFO -> 0;
            case SHORTEST_JOB -> one.meanMicros - other.meanMicros;
            case SHORTEST_REMAINING -> Double.compare(remaining(one), remaining(other));
            case PRIORITY -> key(other) - key(one);
        };
        return difference == 0 ? one.arrival < other.arrival : difference < 0;
    }

    private static double remaining(GraphQueue queue) {
        return queue.remainingMicros < 0 ? Double.MAX_VALUE : queue.remainingMicros;
    }

    private static double key(GraphQueue queue) {
        Entry head = queue.peek(false);
        return head == null ? 0 : head.row().options().priority() * (double) AGEING_TASKS - head.sequence();
    }

    /** Charges the graph with a task that is taken. */
    void begin(TaskRow row) {
        GraphQueue queue = row.queue();
        row.chargedMicros = queue.meanMicros;
        queue.hasAdvanced = true;
        shares.begin(queue, row.chargedMicros * row.slots);
    }

    /** A task that was taken has run for so long; nothing if it has not run. */
    void ran(TaskRow row, long micros) {
        GraphQueue queue = row.queue();
        shares.ran(queue, row.chargedMicros * row.slots, micros * row.slots);
        row.chargedMicros = micros;
        queue.meanMicros = Math.max(1, queue.meanMicros == 0 ? micros : (queue.meanMicros * 7 + micros) / 8);
    }

    /** Whether {@link #poll} would find nothing. */
    boolean isEmpty(boolean onlyRepeated) {

        for (GraphQueue queue : queues) {
            if (!queue.isEmpty(onlyRepeated)) {
                return false;
            }
        }
        return true;
    }

    /** Expected run time of all tasks that wait, by the means of their graphs; at least a microsecond each. */
    long expectedMicros() {
        long micros = 0;
        for (GraphQueue queue : queues) {
            micros += queue.size() * Math.max(1, queue.meanMicros);
        }
        return micros;
    }

    /** Visits the queued tasks, including some that no longer wait. */
    void forEachWaiting(Consumer<TaskRow> action) {
        queues.forEach(queue -> queue.forEach(entry -> action.accept(entry.row())));
    }
}
