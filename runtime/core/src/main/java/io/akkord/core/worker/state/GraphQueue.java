package io.akkord.core.worker.state;

import io.akkord.api.Ordering;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The ready tasks of one graph in the order in which they run: the user's priority first, then the rank that the
 * supervisor gave by the graph's ordering, then the order of becoming ready. Under the ordering {@code PRIORITY} the rank
 * holds the priority and the waiting already. A body that has waited for a call has the highest rank.
 */
public final class GraphQueue {

    /** A ready task. */
    public record Entry(TaskRow row, int priority, int rank, long sequence) implements Comparable<Entry> {

        public static Entry of(TaskRow row, long sequence) {
            boolean ranked = row.graph.ordering == Ordering.PRIORITY;
            int rank = row.waited == null ? row.rank : Integer.MAX_VALUE;
            return new Entry(row, ranked ? 0 : row.options().priority(), rank, sequence);
        }

        @Override
        public int compareTo(Entry other) {
            if (priority != other.priority) {
                return priority > other.priority ? -1 : 1;
            }
            return rank == other.rank ? Long.compare(sequence, other.sequence) : rank > other.rank ? -1 : 1;
        }
    }

    /** Time that the graph has had here, in microseconds divided by its weight. */
    public double pass;

    /** The pass at which the graph arrived. It counts instead of {@link #pass} during the graph's opening. */
    public double openingPass;

    /** The number of tasks that remain of the opening. */
    public int openingTasks;

    /** The run time that remains of the opening. */
    public long openingMicros;
    /** Share of the time beside other graphs. */
    public int weight = 1;
    /** Expected work that is left of the graph, in microseconds; -1 if the supervisor did not say. */
    public long remainingMicros = -1;
    /** Mean run time of its tasks here, exponentially weighted; 0 if none has run. */
    public long meanMicros;
    /** Grows from graph to graph. */
    public long arrival;
    /** Whether a task has begun since the last survey of the load. */
    public boolean hasAdvanced;

    /** Whether the queue is among those with ready tasks. */
    public boolean listed;

    private final PriorityQueue<Entry> first = new PriorityQueue<>();
    private final PriorityQueue<Entry> repeated = new PriorityQueue<>();

    public void add(Entry entry) {
        (entry.row().attempt > 1 ? repeated : first).add(entry);
    }

    /** Those that wait, and some that do not any more. */
    public int size() {
        return first.size() + repeated.size();
    }

    public boolean isEmpty(boolean onlyRepeated) {
        return repeated.isEmpty() && (onlyRepeated || first.isEmpty());
    }

    /** The next one that still waits; null if there is none. */
    @Nullable
    public Entry peek(boolean onlyRepeated) {
        Entry fresh = onlyRepeated ? null : valid(first);
        Entry again = valid(repeated);
        if (fresh == null || again == null) {
            return fresh == null ? again : fresh;
        }
        return fresh.compareTo(again) < 0 ? fresh : again;
    }

    private static @Nullable Entry valid(PriorityQueue<Entry> queue) {
        while (!queue.isEmpty() && queue.element().row().state != TaskRow.State.READY) {
            queue.remove();
        }
        return queue.peek();
    }

    /** Visits all entries in no particular order, including some whose tasks no longer wait. */
    public void forEach(Consumer<Entry> action) {
        first.forEach(action);
        repeated.forEach(action);
    }

    /** Takes what was just peeked. */
    public void take(Entry entry) {
        if (entry.equals(first.peek())) {
            first.remove();
        } else {
            repeated.remove();
        }
    }

    /** Takes the last ones that would run, of those that fit. */
    public List<TaskRow> takeLast(int most, Predicate<TaskRow> fits) {
        List<Entry> all = new ArrayList<>(first);
        all.addAll(repeated);
        List<TaskRow> taken = all.stream()
                .filter(entry -> entry.row().state == TaskRow.State.READY && fits.test(entry.row()))
                .sorted(Comparator.reverseOrder())
                .limit(most)
                .map(Entry::row)
                .toList();
        Set<TaskRow> gone = Collections.newSetFromMap(new IdentityHashMap<>());
        gone.addAll(taken);
        first.removeIf(entry -> gone.contains(entry.row()));
        repeated.removeIf(entry -> gone.contains(entry.row()));
        return taken;
    }
}
