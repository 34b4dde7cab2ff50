package io.akkord.core.supervisor;

import io.akkord.core.collection.IntMap;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.load.Load;
import io.akkord.core.load.WorkerLoad;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** One graph's view of the load that other graphs put on its workers. Workers are identified by their numbers in the graph. */
final class Neighbours {
    /** A graph that has moved tasks away from a crowded worker asks for its share there again after this time. */
    private static final long ABSENCE_NANOS = 2_000_000_000L;

    /** What is known of one worker. */
    static final class Worker {
        /** Stands for a worker about which nothing is shared. It never changes. */
        private static final Worker UNSHARED = new Worker();

        private Load seen = Load.NONE;
        private Load published = Load.NONE;
        private Load others = Load.NONE;
        private int tasks;
        private int steps;
        private boolean isCrowded;
        private boolean isDoubted;
        private boolean isAvoided;

        /** Returns the load of the other graphs. */
        public Load load() {
            return others;
        }

        /** Counts the tasks of other graphs that compete for slots. */
        public int tasks() {
            return tasks;
        }

        public int steps() {
            return steps;
        }

        /** Whether other graphs have enough tasks for all slots. */
        public boolean isCrowded() {
            return isCrowded;
        }

        /** Whether the worker is crowded and has yet to show that this graph gets its turn, so nothing is sent there in advance. */
        public boolean isDoubted() {
            return isDoubted;
        }

        /** Whether the worker is crowded and tasks have just left it, so it gets no others. */
        public boolean isAvoided() {
            return isAvoided;
        }
    }

    private record Link(int number, WorkerLoad shared, Worker view) {}

    private final BitSet changed = new BitSet();
    private final Map<Integer, Long> avoidedSince = new TreeMap<>();
    private Map<WorkerLoad, Load> unpublished = new LinkedHashMap<>();
    private IntMap<Link> byNumber = new IntMap<>();
    private List<Link> links = List.of();
    private @Nullable ClusterLoad cluster;
    private long seenVersion = -1;
    private boolean hasLooked;

    void connect(ClusterLoad shared) {
        cluster = shared;
    }

    /** Whether the graph has a choice of workers. With only one, nothing is shared. */
    boolean isActive() {
        return !links.isEmpty();
    }

    Worker of(int worker) {
        Link link = byNumber.get(worker);
        return link == null ? Worker.UNSHARED : link.view();
    }

    /** Takes the workers that may be given tasks, whenever they change. */
    void reset(List<WorkerSession> live) {
        IntMap<Link> former = byNumber;
        for (Link link : links) {
            if (!link.view().published.equals(Load.NONE)) {
                unpublished.put(link.shared(), Load.NONE);
            }
        }
        byNumber = new IntMap<>();
        links = new ArrayList<>();
        seenVersion = -1;
        if (cluster == null || live.size() < 2) {
            return;
        }
        for (WorkerSession session : live) {
            WorkerLoad shared = cluster.of(session.info);
            Link known = former.get(session.worker);
            Link link = known != null && known.shared().equals(shared)
                    ? known
                    : new Link(session.worker, shared, new Worker());
            unpublished.remove(shared);
            links.add(link);
            byNumber.put(session.worker, link);
            changed.set(session.worker);
        }
    }

    /** Reads the present loads, and names each worker for which they have changed. */
    void look(long nowNanos, IntConsumer onChange) {
        avoidedSince
                .entrySet()
                .removeIf(since -> nowNanos - since.getValue() >= ABSENCE_NANOS && readmit(since.getKey(), onChange));
        if (!isOutdated()) {
            return;
        }
        seenVersion = Objects.requireNonNull(cluster).version();
        boolean hasChoice = false;
        for (Link link : links) {
            if (read(link.shared(), link.view())) {
                onChange.accept(link.number());
            }
            hasChoice |= !link.view().isCrowded;
        }
        if (!hasLooked && hasChoice) {
            links.forEach(link -> link.view().isDoubted = link.view().isCrowded);
        }
        hasLooked = true;
    }

    boolean isOutdated() {
        return isActive() && Objects.requireNonNull(cluster).version() != seenVersion;
    }

    private boolean readmit(int worker, IntConsumer onChange) {
        if (of(worker).isAvoided) {
            of(worker).isAvoided = false;
            onChange.accept(worker);
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // Most of up to thousands of loads are still the same object.
    private static boolean read(WorkerLoad shared, Worker view) {
        Load total = shared.total();
        Load others = total == view.seen ? view.others : total.minus(view.published);
        view.seen = total;
        if (others == view.others || others.equals(view.others)) {
            return false;
        }
        view.others = others;
        view.tasks = others.threads(shared.info(), false);
        view.steps = others.threads(shared.info(), true);
        view.isCrowded = view.tasks >= shared.info().slots();
        view.isDoubted &= view.isCrowded;
        view.isAvoided &= view.isCrowded;
        return true;
    }

    /** Stalled tasks have left a worker. */
    void left(int worker, long nowNanos) {
        Worker view = of(worker);
        if (view.isCrowded) {
            view.isDoubted = true;
            view.isAvoided = true;
            avoidedSince.put(worker, nowNanos);
        }
    }

    /** A task of this graph has completed on a worker. */
    void served(int worker) {
        Worker view = of(worker);
        if (view.isDoubted) {
            view.isDoubted = false;
            view.isAvoided = false;
        }
    }

    /** The graph's own load on a worker may have changed. */
    void touch(int worker) {
        changed.set(worker);
    }

    /** Returns the graph's loads that differ from those that it has published. */
    Map<WorkerLoad, Load> takeChanges(IntFunction<Load> own) {
        for (int worker = changed.nextSetBit(0); worker >= 0; worker = changed.nextSetBit(worker + 1)) {
            Link link = byNumber.get(worker);
            if (link != null) {
                Load load = own.apply(worker).cappedAt(link.shared().info().slots());
                if (!load.equals(link.view().published)) {
                    link.view().published = load;
                    unpublished.put(link.shared(), load);
                }
            }
        }
        changed.clear();
        if (unpublished.isEmpty()) {
            return Map.of();
        }
        Map<WorkerLoad, Load> changes = unpublished;
        unpublished = new LinkedHashMap<>();
        return changes;
    }
}
