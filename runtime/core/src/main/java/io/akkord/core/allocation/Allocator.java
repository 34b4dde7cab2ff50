package io.akkord.core.allocation;

import io.akkord.core.load.GraphOrdering;
import io.akkord.core.load.WorkerLoad;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hands the free slots of the cluster to the graphs that claim them. It knows no tasks and records nothing: supervisors repeat their
 * claims, so a new allocator has its whole state after a second. While at most one graph waits there is nothing to order, and
 * supervisors dispatch without grants.
 */
public final class Allocator {
    /** From this number of workers on, each graph is kept to a part of them. */
    public static final int LARGE_CLUSTER = 64;

    private static final long SECOND = 1_000_000_000L;

    /** Grants stay necessary for this long after two graphs last waited together. */
    private static final long CALM_NANOS = 3 * SECOND;

    /** A supervisor that has not confirmed a grant or repeated its claim for this long gets no more. */
    private static final long SILENT_NANOS = 2 * SECOND;

    private static final long LAPSE_NANOS = 5 * SECOND;

    /** A quota is a promise, so the slots of a silent graph stay counted for longer. */
    private static final long QUOTA_LAPSE_NANOS = 30 * SECOND;

    /** This many graphs at the head of a line are woken before their turn, so that no slot waits for a replay. */
    private static final int WOKEN_AHEAD = 16;

    private final long id;
    private final Residence residence;
    private final Consumer<String> wake;
    private final Books books;
    private final Map<String, Claimant> active = new LinkedHashMap<>();
    private final Map<String, Claimant> parked = new LinkedHashMap<>();
    private final Set<Claimant> untold = new LinkedHashSet<>();
    private final Set<Claimant> renewing = new LinkedHashSet<>();
    private boolean hasNewcomer;
    private long sequence;
    private long term;
    private boolean isContended;
    private long contendedNanos;
    private long recoveredNanos;

    /** @param wake must start the supervisor of a passivated graph, however many tries that takes */
    public Allocator(long id, Pools pools, Consumer<String> wake) {
        this.id = id;

        this.wake = wake;
        this.books = new Books(pools);
        this.residence = new Residence(books);
    }

    /** Graphs may already be running, so nothing is granted under a quota until they have had time to report. */
    public void recover(long nowNanos) {
        books.isRecovering = true;
        recoveredNanos = nowNanos + CALM_NANOS;
    }

    /** Takes the workers that may be given tasks, whenever they or their reports change. */
    public void workers(List<WorkerLoad> present, long nowNanos) {
        books.capacity.follow(present);
        GraphOrdering ordering = present.stream()
                .map(worker -> worker.report().ordering())
                .max(Comparator.naturalOrder())
                .orElse(books.defaultOrdering);
        if (ordering != books.defaultOrdering) {
            books.defaultOrdering = ordering;
            Stream.concat(active.values().stream(), parked.values().stream())
                    .forEach(graph -> books.change(graph, nowNanos, () -> {}));
        }
    }

    public void claim(SlotClaim claim, Consumer<Allocation> supervisor, long nowNanos) {
        Claimant graph = take(claim, supervisor, nowNanos);
        hasNewcomer |= graph.isQueued;
        boolean isAnswerDue = claim.allocator() != id || nowNanos - graph.toldNanos >= SECOND / 2;
        if (claim.obeys() ? isAnswerDue : isContended) {
            untold.add(graph);
        }
    }

    /** Keeps the place of a graph that was passivated while it waited, and wakes it when its turn is near. */
    public void park(SlotClaim claim, long nowNanos) {
        Claimant graph = take(claim, null, nowNanos);
        active.remove(graph.graph);
        parked.put(graph.graph, graph);
        if (!graph.pending.isEmpty() || graph.places.isEmpty()) {
            unpark(graph.graph, nowNanos);
        }
    }

    private Claimant take(SlotClaim claim, @Nullable Consumer<Allocation> supervisor, long nowNanos) {
        unpark(claim.graph(), nowNanos);
        Claimant graph =
                active.computeIfAbsent(claim.graph(), name -> new Claimant(name, ++sequence, claim.entitlement()));
        double unseenSeconds = graph.meter(claim.usage(), nowNanos);
        if (graph.seat != null) {
            graph.seat.stride().charge(unseenSeconds);
            graph.seat.pool().stride.charge(unseenSeconds);
        }
        books.change(graph, nowNanos, () -> {
            graph.entitlement = claim.entitlement();
            graph.usage = claim.usage();
            graph.supervisor = supervisor;
            graph.heardNanos = nowNanos;
            graph.isSilent = false;
            graph.pending.removeIf(each ->
                    !claim.obeys() || (claim.allocator() == id && each.grant().number() <= claim.lastGrant()));
        });
        return graph;
    }

    public boolean isParked(String graph) {
        return parked.containsKey(graph);
    }

    /** Wakes a parked graph. It loses its place unless its supervisor repeats the claim soon. */
    public void unpark(String name, long nowNanos) {
        Claimant graph = parked.remove(name);
        if (graph != null) {
            graph.heardNanos = nowNanos;
            active.put(name, graph);
            wake.accept(name);
        }
    }

    /** The graph needs no slots any more. */
    public void release(String name, long nowNanos) {
        unpark(name, nowNanos);
        Claimant graph = active.remove(name);
        if (graph != null) {
            books.remove(graph, nowNanos);
            renewing.remove(graph);
        }
    }

    /** Forgets the graphs that have fallen silent, and returns the use of each pool. */
    public List<PoolUse> eachSecond(long nowNanos) {
        List.copyOf(active.values()).forEach(graph -> checkSilence(graph, nowNanos));
        if (!parked.isEmpty() && books.capacity.total().slots() > 0) {
            // Only its supervisor can find another worker for such a graph, or fail its tasks.
            books.lines.all().stream()
                    .filter(line -> !books.capacity.anyAllows(line.key.shape()))
                    .forEach(line -> wakeHead(line, nowNanos));
        }

        books.isRecovering &= nowNanos - recoveredNanos < 0;
        return books.survey();
    }

    private void checkSilence(Claimant graph, long nowNanos) {
        boolean hasQuota = graph.entitlement.quota() > 0;
        long silence = nowNanos - graph.heardNanos;
        if (silence > (hasQuota ? QUOTA_LAPSE_NANOS : LAPSE_NANOS)) {
            active.remove(graph.graph);
            books.remove(graph, nowNanos);
            renewing.remove(graph);
        } else if (silence > SILENT_NANOS && !graph.isSilent) {
            books.change(graph, nowNanos, () -> {
                graph.isSilent = true;
                graph.pending.removeIf(any -> !hasQuota);
            });
        }
    }

    /** Returns the slots that an owner with a quota uses. */
    public int usedBy(String owner) {
        return books.usedBy(owner);
    }

    /** Makes grants and sends answers. It must follow the other calls, and one call suffices for many of them. */
    public void allocate(long nowNanos) {
        SlotChoice choice = new SlotChoice(books, nowNanos);
        grantSteps(choice, true, nowNanos);
        grantSlots(choice, nowNanos);
        grantSteps(choice, false, nowNanos);
        judgeContention(nowNanos);
        if (hasNewcomer) {
            hasNewcomer = false;
            renewing.stream()
                    .filter(graph -> !residence.mayStay(graph, nowNanos))
                    .forEach(untold::add);
        }
        untold.forEach(graph -> tell(graph, nowNanos));
        untold.clear();
    }

    private void grantSteps(SlotChoice choice, boolean onlyInTurn, long nowNanos) {
        for (Line line = choice.forStep(onlyInTurn); line != null; line = choice.forStep(onlyInTurn)) {
            grant(line.first(), SlotShape.ANY, nowNanos);
        }
    }

    private void grantSlots(SlotChoice choice, long nowNanos) {
        Capacity.Worker passed = null;
        for (Capacity.Worker worker = books.capacity.nextFree(null);
                worker != null && choice.anyWantsSlots();
                worker = books.capacity.nextFree(passed)) {
            Line line = choice.forSlotOf(worker);
            if (line == null) {
                passed = worker;
            } else {
                // The grant ends the line's reservations, so the workers that were passed may have free slots again.
                passed = line.reserved.isEmpty() ? passed : null;
                serve(worker, line, nowNanos);
            }
        }
    }

    /** In a large cluster, the free slots of a worker go to one graph together if they are plain ones. */
    private void serve(Capacity.Worker worker, Line line, long nowNanos) {
        boolean isPlain =
                line.key.shape().equals(SlotShape.PLAIN) && line.first().want().size() == Want.WHOLE;
        Claimant resident = worker.resident;
        Line.Place place = isPlain && resident != null && residence.mayStay(resident, nowNanos)
                ? resident.places.getFirst()
                : line.first();
        Claimant graph = place.graph();
        worker.resident = graph;
        do {
            grant(place, worker.key, nowNanos);
        } while (isPlain
                && residence.applies()
                && graph.entitlement.quota() == 0
                && worker.freeSlots() >= Want.WHOLE
                && graph.unserved(place.want()) > 0
                && !graph.places.isEmpty());
        if (residence.applies() && graph.seat().isSmall() && !graph.places.isEmpty()) {
            // It would otherwise take many workers before its next claim shows that it is not small.
            books.change(graph, nowNanos, graph::runsInParallel);
        }
    }

    private void grant(Line.Place place, long worker, long nowNanos) {
        Line line = place.line();
        Claimant graph = place.graph();
        Want want = place.want();
        int tasks = Math.min(graph.unserved(want), (Want.WHOLE + want.size() - 1) / want.size());
        int size = Math.clamp((long) tasks * want.size(), Want.LEAST, Want.WHOLE);
        wakeHead(line, nowNanos);
        line.reserved.clear();
        line.reservedQuota.clear();
        books.grant(
                graph,
                new Claimant.Pending(
                        new SlotGrant(++sequence, worker, want.shape()),
                        Holding.of(worker, want.shape().footprint(), size),
                        tasks,
                        nowNanos));
        untold.add(graph);
    }

    private void wakeHead(Line line, long nowNanos) {
        if (!parked.isEmpty()) {
            line.places.stream().limit(WOKEN_AHEAD).forEach(place -> unpark(place.graph().graph, nowNanos));
        }
    }

    private void judgeContention(long nowNanos) {
        boolean competes = books.reservesSlots() || books.haveCompetition();
        contendedNanos = competes ? nowNanos : contendedNanos;
        if (competes != isContended && (competes || nowNanos - contendedNanos >= CALM_NANOS)) {
            isContended = competes;
            term++;
            untold.addAll(active.values());
        }
    }

    private void tell(Claimant graph, long nowNanos) {
        if (graph.supervisor != null) {
            graph.toldNanos = nowNanos;
            boolean renews = graph.slots > 0 && residence.mayStay(graph, nowNanos);
            if (renews) {
                renewing.add(graph);
            } else {
                renewing.remove(graph);
            }
            QueuePosition position = QueuePosition.of(graph, books, nowNanos);
            graph.supervisor.accept(new Allocation(
                    id,
                    term,
                    isContended,
                    graph.pending.stream().map(Claimant.Pending::grant).toList(),
                    position.reason(),
                    position.isFarBack(),
                    renews));
        }
    }
}
