package io.akkord.core.supervisor;

import io.akkord.core.load.Footprint;
import io.akkord.core.load.Requirement;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The attempts that workers have reported as stalled. Each may move once it has waited as long as the move would take. */
final class StalledTasks {
    record Stall(int task, WorkerSession source, Requirement requirement, long dueNanos, int movesInVain) {}

    /** These stand for tasks that are bound to their nodes, and so ask for no other slot. */
    static final Requirement BOUND = new Requirement(Footprint.SLOT, Optional.empty(), -1);

    static final Requirement BOUND_STEP = new Requirement(Footprint.STEP, Optional.empty(), -1);

    private static final Comparator<Stall> BY_TIME =
            Comparator.comparingLong(Stall::dueNanos).thenComparingInt(Stall::task);

    private final Map<Integer, Stall> byTask = new HashMap<>();
    private final TreeSet<Stall> notYetDue = new TreeSet<>(BY_TIME);
    private final Map<Requirement, Map<Integer, Stall>> due = new LinkedHashMap<>();

    void add(Stall stall, long nowNanos) {
        Optional.ofNullable(byTask.get(stall.task())).ifPresent(this::remove);
        byTask.put(stall.task(), stall);
        notYetDue.add(stall);
        advance(nowNanos);
    }

    void advance(long nowNanos) {
        while (hasNewlyDue(nowNanos)) {
            Stall stall = Objects.requireNonNull(notYetDue.pollFirst());
            due.computeIfAbsent(stall.requirement(), any -> new LinkedHashMap<>())
                    .put(stall.task(), stall);
        }
    }

    boolean hasNewlyDue(long nowNanos) {
        return !notYetDue.isEmpty() && notYetDue.first().dueNanos() <= nowNanos;
    }

    void remove(int task, int worker) {
        Stall stall = byTask.isEmpty() ? null : byTask.get(task);
        if (stall != null && stall.source().worker == worker) {
            remove(stall);
        }
    }

    void remove(Stall stall) {
        byTask.remove(stall.task());
        notYetDue.remove(stall);
        due.computeIfPresent(stall.requirement(), (same, stalls) -> {
            stalls.remove(stall.task());
            return stalls.isEmpty() ? null : stalls;
        });
    }

    /** Returns the attempts that may move now, in the order of their reports. */
    Collection<Stall> due(Requirement requirement) {
        return due.getOrDefault(requirement, Map.of()).values();
    }

    Map<Requirement, Integer> dueCounts() {
        if (due.isEmpty()) {
            return Map.of();
        }
        Map<Requirement, Integer> counts = new LinkedHashMap<>();
        due.forEach((requirement, stalls) -> counts.put(requirement, stalls.size()));
        counts.remove(BOUND);
        counts.remove(BOUND_STEP);
        return counts;
    }

    boolean anyNeedsSlot() {
        return !due.isEmpty()
                && due.keySet().stream()
                        .anyMatch(requirement -> !requirement.footprint().step());
    }

    List<Stall> takeDue(Predicate<Stall> wanted) {
        List<Stall> taken = due.values().stream()
                .flatMap(stalls -> stalls.values().stream())
                .filter(wanted)
                .toList();
        taken.forEach(this::remove);
        return taken;
    }
}
