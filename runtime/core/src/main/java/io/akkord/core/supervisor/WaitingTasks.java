package io.akkord.core.supervisor;

import io.akkord.core.collection.IntHeap;
import io.akkord.core.collection.IntList;
import io.akkord.core.supervisor.state.GraphView;
import java.util.List;
import java.util.TreeMap;

/**
 * Tasks that were taken out of the order and wait for one certain place, so that they hold up nobody else: a place is
 * a worker that a strategy insists on, or a set of workers.
 */
final class WaitingTasks {

    /** The tasks of one place, best first; those that became ready since are in the order again. */
    private static final class Queues {
        final IntHeap roots;
        final IntHeap ready;
        final IntHeap ahead;

        Queues(RankTable ranks) {
            roots = new IntHeap(ranks::before);
            ready = new IntHeap(ranks::before);
            ahead = new IntHeap(ranks::before);
        }
    }

    private final GraphView state;
    private final DispatchOrder order;
    private final RankTable ranks;
    private final TreeMap<Integer, Queues> byPlace = new TreeMap<>();

    WaitingTasks(GraphView state, DispatchOrder order, RankTable ranks) {
        this.state = state;
        this.order = order;
        this.ranks = ranks;
    }

    void put(int place, int task) {
        Queues waiting = byPlace.computeIfAbsent(place, p -> new Queues(ranks));
        boolean isReady = state.tasks().openInputs(task) == 0;
        (order.isRoot(task) ? waiting.roots : isReady ? waiting.ready : waiting.ahead).add(task);
    }

    boolean isEmpty() {
        return byPlace.isEmpty();
    }

    boolean has(int place) {
        return byPlace.containsKey(place);
    }

    /** Returns an upper bound of the number of a place's ready tasks. */
    int readyBound(int place) {
        Queues waiting = byPlace.get(place);
        return waiting == null ? 0 : waiting.roots.size() + waiting.ready.size();
    }

    int[] places() {
        if (byPlace.isEmpty()) {
            return new int[0];
        }
        return byPlace.keySet().stream().mapToInt(Integer::intValue).toArray();
    }

    /** All tasks of a place, in no particular order; some may have gone. */
    int[] tasks(int place) {
        Queues waiting = byPlace.get(place);
        IntList all = new IntList();
        for (IntHeap heap :
                waiting == null ? List.<IntHeap>of() : List.of(waiting.roots, waiting.ready, waiting.ahead)) {
            for (int task : heap.toArray()) {
                all.add(task);
            }
        }
        return all.toArray();
    }

    /** The best task of a place, or the best ready one; {@link DispatchOrder#NONE} if there is none. */
    int peek(int place, boolean onlyReady) {
        Queues waiting = byPlace.get(place);
        if (waiting == null) {
            return DispatchOrder.NONE;
        }
        int root = order.firstNew(waiting.roots);
        int ready = order.firstNew(waiting.ready);
        while (!waiting.ahead.isEmpty() && !isAhead(waiting.ahead.first())) {
            waiting.ahead.removeFirst();
        }
        int ahead = waiting.ahead.isEmpty() ? DispatchOrder.NONE : waiting.ahead.first();
        if (Math.max(root, Math.max(ready, ahead)) == DispatchOrder.NONE) {
            byPlace.remove(place);
        }
        return order.pick(root, ready, onlyReady ? DispatchOrder.NONE : ahead, onlyReady);
    }

    private boolean isAhead(int task) {
        return order.isNew(task) && state.tasks().openInputs(task) > 0;
    }

    /** Takes a task that was just peeked. */
    void take(int place, int task) {
        Queues waiting = byPlace.get(place);
        if (waiting != null) {
            IntHeap kind = order.isRoot(task)
                    ? waiting.roots
                    : !waiting.ready.isEmpty() && waiting.ready.first() == task ? waiting.ready : waiting.ahead;
            kind.removeFirst();
        }
    }

    /** Takes everything, for the order to have it back. */
    int[] drain() {
        IntList all = new IntList();
        for (Queues waiting : byPlace.values()) {
            for (IntHeap heap : List.of(waiting.roots, waiting.ready)) {
                for (int task : heap.drain()) {
                    all.add(task);
                }
            }
            for (int task : waiting.ahead.drain()) {
                if (isAhead(task)) {
                    all.add(task);
                }
            }
        }
        byPlace.clear();
        return all.toArray();
    }

    void reorder() {
        for (Queues waiting : byPlace.values()) {
            waiting.roots.restore();
            waiting.ready.restore();
            waiting.ahead.restore();
        }
    }
}
