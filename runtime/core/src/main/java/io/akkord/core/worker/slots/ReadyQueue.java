package io.akkord.core.worker.slots;

import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.worker.state.GraphQueue;
import io.akkord.core.worker.state.GraphQueue.Entry;
import io.akkord.core.worker.state.TaskRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ready tasks of all graphs in the order in which they run: {@link GraphOrdering} says which graph is next, its {@link
 * GraphQueue} which of its tasks. Tasks whose resources are taken step aside until something is given back.
 *
 * <p>Looking for the next graph is linear in the graphs that have ready tasks.
 */
final class ReadyQueue {

    /** Waiting that outweighs a point of priority between graphs: so many tasks that became ready since. */
    private static final long AGEING_TASKS = 1000;

    private final GraphOrdering ordering;
    private final List<GraphQueue> queues = new ArrayList<>();
    private final ArrayDeque<Entry> aside = new ArrayDeque<>();
    private final Map<String, Integer> free;
    private final FairShare shares = new FairShare();
    private long arrivals;
    private long sequence;

    /** A task that has its resources already, and so comes first. */
    private @Nullable TaskRow favoured;

    ReadyQueue(Map<String, Integer> resources, GraphOrdering ordering) {
        this.free = new HashMap<>(resources);
        this.ordering = ordering;
    }

    /** Makes a queue that takes from the same resources as another one. */
    ReadyQueue(ReadyQueue other) {
        this.free = other.free;
        this.ordering = other.ordering;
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
     * The next task, with its resources taken; null if none can start.
     *
     * @param onlyRepeated whether only tasks that were dispatched before, here or elsewhere, may start
     */
    @Nullable
    TaskRow poll(boolean onlyRepeated) {
        TaskRow first = favoured;
        if (first != null) {
            favoured = null;
            begin(first.queue(), first);
            return first;
        }
        for (GraphQueue queue = next(onlyRepeated); queue != null; queue = next(onlyRepeated)) {
            Entry entry = queue.peek(onlyRepeated);
            if (entry == null) {
                return null;
            }
            queue.take(entry);
            if (occupy(entry.row().options().resources())) {
                begin(queue, entry.row());
                return entry.row();
            }
            aside.add(entry);
        }
        return null;
    }

    /** The graph whose task is next; null if none has one. */
    @Nullable
    GraphQueue next(boolean onlyRepeated) {

        for (int i = queues.size() - 1; i >= 0; i--) {
            GraphQueue queue = queues.get(i);
            if (queue.peek(false) == null) {
                queue.listed = false;
                queues.set(i, queues.get(queues.size() - 1));
                queues.remove(queues.size() - 1);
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
        double difference =
                switch (ordering) {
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
    void begin(GraphQueue queue, TaskRow row) {
        row.chargedMicros = queue.meanMicros;
        queue.hasAdvanced = true;
        shares.begin(queue, row.chargedMicros);
    }

    /** A task that was taken has run for so long; nothing if it has not run. */
    void ran(TaskRow row, long micros) {
        GraphQueue queue = row.queue();
        shares.ran(queue, row.chargedMicros, micros);
        row.chargedMicros = micros;
        queue.meanMicros = Math.max(1, queue.meanMicros == 0 ? micros : (queue.meanMicros * 7 + micros) / 8);
    }

    /** Whether {@link #poll} would find nothing; tasks whose resources are taken do not count. */
    boolean isEmpty(boolean onlyRepeated) {
        if (favoured != null) {
            return false;
        }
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

    private boolean occupy(Map<String, Integer> needs) {
        if (needs.isEmpty() || free.containsKey(WorkerInfo.UNRESTRICTED)) {
            return true;
        }
        for (Map.Entry<String, Integer> need : needs.entrySet()) {
            if (free.getOrDefault(need.getKey(), 0) < need.getValue()) {
                return false;
            }
        }
        needs.forEach((name, amount) -> free.merge(name, -amount, Integer::sum));
        return true;
    }

    /** Gives back what a task occupied. */
    void giveBack(TaskRow row) {
        Map<String, Integer> needs = row.options().resources();
        if (!needs.isEmpty()) {
            needs.forEach((name, amount) -> free.merge(name, amount, Integer::sum));
            putBackAside();
        }
    }

    /** Lets the tasks that stepped aside try again. */
    void putBackAside() {
        List<Entry> again = new ArrayList<>(aside);
        aside.clear();
        again.forEach(this::put);
    }

    /**
     * Gives free resources to the best task that has stepped aside for them. Without this, the tasks of the queue that shares the
     * resources could hand them on among themselves for ever. The task may be gone by the time that it is polled.
     */
    void favourAside() {
        if (favoured == null) {
            for (Entry entry : aside.stream().sorted().toList()) {
                if (entry.row().state == TaskRow.State.READY
                        && occupy(entry.row().options().resources())) {
                    aside.remove(entry);
                    favoured = entry.row();
                    return;
                }
            }
        }
    }

    boolean hasFavoured() {
        return favoured != null;
    }

    /** Visits the tasks that wait for a thread or for resources. */
    void forEachWaiting(Consumer<TaskRow> action) {
        Consumer<Entry> ifReady = entry -> {
            if (entry.row().state == TaskRow.State.READY) {
                action.accept(entry.row());
            }
        };
        queues.forEach(queue -> queue.forEach(ifReady));
        aside.forEach(ifReady);
    }
}
