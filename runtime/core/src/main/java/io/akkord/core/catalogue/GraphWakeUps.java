package io.akkord.core.catalogue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which open graphs to wake. A graph is woken until it answers and then every few seconds, but a passivated one only when it
 * is due. None of this is recorded, so a new catalogue looks all graphs up in the index and wakes those that are not passivated.
 */
final class GraphWakeUps {

    private static final int SECONDS_BETWEEN_CALLS = 5;

    /** A passivated graph may have resumed and crashed without the catalogue hearing of it. */
    private static final int SECONDS_BETWEEN_LOOKS = 900;

    /** Limits the doubtful graphs that are woken, because each of them replays its history. */
    private static final int MOST_LOOKS_A_SECOND = 20;

    private static final int MOST_LOOKED_UP_AT_ONCE = 500;

    /** After a restore or an upgrade no graph has an entry, and to wake all at once would overwhelm the coordinators. */
    private static final int MOST_UNANSWERED = 1000;

    private final Set<String> awake = new HashSet<>();

    /** When each passivated graph is due. */
    private final Map<String, Long> passivated = new HashMap<>();

    /** The passivated graphs that the index has not confirmed. They are woken to make sure. */
    private final Set<String> doubtful = new LinkedHashSet<>();

    /** Graphs that are to be looked up, and those that are being looked up. */
    private Set<String> unchecked = new LinkedHashSet<>();

    private final Set<String> checking = new LinkedHashSet<>();
    /** Graphs that the index did not know to be passivated, and whose turn to be woken has not come yet. */
    private final Set<String> queued = new LinkedHashSet<>();

    private boolean isLookingUp;

    /** Before this time no passivated graph is due. */
    private long earliestMillis = Long.MAX_VALUE;

    /** The open graphs that were not passivated when all were last gone through. */
    private Set<String> running = Set.of();

    /** Whether no graph has come, or has been passivated or woken, since then. */
    private boolean isSettled;

    private Long lastWakeMillis = 0L;
    private long seconds;
    private int unanswered;

    /** Takes the graphs that are open when the catalogue starts. */
    void begin(Set<String> open) {
        unchecked.addAll(open);
    }

    void awake(String graph) {
        heardOf(graph);
        awake.add(graph);
    }

    void asleep(String graph) {
        heardOf(graph);
    }

    void later(String graph, long wallMillis) {
        heardOf(graph);
        passivate(graph, wallMillis);
    }

    /** Graphs that wait without a time limit all have the same time, and share one object for it. */
    private void passivate(String graph, long wallMillis) {
        if (lastWakeMillis != wallMillis) {
            lastWakeMillis = wallMillis;
        }
        passivated.put(graph, lastWakeMillis);
        isSettled = false;
    }

    /** What a graph says itself is newer than what the index may be about to say. */
    private void heardOf(String graph) {
        isSettled &= running.contains(graph);
        awake.remove(graph);
        passivated.remove(graph);
        doubtful.remove(graph);
        unchecked.remove(graph);
        checking.remove(graph);
        queued.remove(graph);
    }

    /** The next graphs to look up in the index; none until {@link #lookedUp} was told of the last ones. */
    List<String> toLookUp(Predicate<String> isSkipped) {
        if (isLookingUp || unchecked.isEmpty()) {
            return List.of();
        }
        List<String> next = new ArrayList<>();
        for (Iterator<String> each = unchecked.iterator();
                each.hasNext() && next.size() < MOST_LOOKED_UP_AT_ONCE;
                each.remove()) {
            String graph = each.next();
            if (!isSkipped.test(graph)) {
                next.add(graph);
            }
        }
        if (unchecked.isEmpty()) {
            // A set keeps its table.
            unchecked = new LinkedHashSet<>();
        }
        checking.addAll(next);
        isLookingUp = !next.isEmpty();
        return next;
    }

    /** @param wakeMillis when those of the graphs are due that the index knows to be passivated */
    void lookedUp(Map<String, Long> wakeMillis) {
        for (String graph : checking) {
            Long due = wakeMillis.get(graph);
            if (due != null) {
                passivate(graph, due);
            } else if (passivated.containsKey(graph)) {
                doubtful.add(graph);
            } else {
                queued.add(graph);
            }
        }
        checking.clear();
        isLookingUp = false;
        isSettled = false;
    }

    /** Returns the graphs to wake in this second. Passivated graphs cost nothing while they stay the same. */
    List<String> due(Set<String> open, long nowMillis) {
        if (++seconds % SECONDS_BETWEEN_CALLS == 0) {
            awake.clear();
        }
        if (seconds % SECONDS_BETWEEN_LOOKS == 0) {
            unchecked.addAll(passivated.keySet());
        }
        List<String> due =
                new ArrayList<>(doubtful.stream().limit(MOST_LOOKS_A_SECOND).toList());
        // One that does not answer is looked at again next time.
        due.forEach(doubtful::remove);
        if (!isSettled
                || passivated.size() + running.size() != open.size()
                || !open.containsAll(running)
                || earliestMillis <= nowMillis) {
            addDue(open, nowMillis, due);
        }
        List<String> silent = running.stream().filter(this::isSilent).toList();
        unanswered = silent.size();
        due.addAll(silent);
        takeQueued().stream().filter(open::contains).forEach(due::add);
        return due;
    }

    /** Returns as many of the queued graphs as may be woken now. */
    List<String> takeQueued() {
        List<String> next =
                queued.stream().limit(Math.max(0, MOST_UNANSWERED - unanswered)).toList();
        next.forEach(queued::remove);
        unanswered += next.size();
        return next;
    }

    /** Returns when a graph is due, or nothing if it is not passivated. */
    Optional<Long> wakeMillis(String graph) {
        return Optional.ofNullable(passivated.get(graph));
    }

    private void addDue(Set<String> open, long nowMillis, List<String> due) {
        running = new LinkedHashSet<>();
        earliestMillis = Long.MAX_VALUE;
        for (String graph : open) {
            Long wakeMillis = passivated.get(graph);
            if (wakeMillis == null) {
                running.add(graph);
                continue;
            }
            earliestMillis = Math.min(earliestMillis, wakeMillis);
            if (wakeMillis <= nowMillis) {
                due.add(graph);
            }
        }
        isSettled = true;
        if (open.size() - running.size() < passivated.size()) {
            passivated.keySet().retainAll(open);
            doubtful.retainAll(open);
        }
    }

    private boolean isSilent(String graph) {
        return !awake.contains(graph)
                && !unchecked.contains(graph)
                && !checking.contains(graph)
                && !queued.contains(graph);
    }
}
