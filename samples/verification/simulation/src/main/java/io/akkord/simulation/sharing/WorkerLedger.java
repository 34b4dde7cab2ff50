package io.akkord.simulation.sharing;

import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.scenario.WorkerSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What really runs on one worker, and since when it has had room for each kind of task. */
final class WorkerLedger {

    final int number;
    final WorkerSpec spec;
    final long joined;
    final List<TaskRow> running = new ArrayList<>();

    /** The time is {@link Long#MAX_VALUE} while there is no room. */
    private final Map<Need, Long> roomSince = new LinkedHashMap<>();

    /** For each need, the latest submission of a graph that has lately taken room which would have met it. */
    private final Map<Need, Long> latestServed = new HashMap<>();

    private boolean isRetired;

    WorkerLedger(int number, WorkerSpec spec, long joined) {
        this.number = number;
        this.spec = spec;
        this.joined = joined;
    }

    /** Keeps track of the room for such tasks from now on. */
    void watch(Need need, long now) {
        roomSince.put(need, Long.MAX_VALUE);
        update(now);
    }

    /** @param submitted when the task's graph was submitted */
    void began(TaskRow row, long submitted, long now) {
        roomSince.forEach((need, since) -> {
            if (since <= now) {
                latestServed.merge(need, submitted, Math::max);
            }
        });
        running.add(row);
        update(now);
    }

    void ended(TaskRow row, long now) {
        running.remove(row);
        update(now);
    }

    private void update(long now) {
        roomSince.replaceAll((need, since) -> need.fits(spec, running) ? Math.min(since, now) : Long.MAX_VALUE);
    }

    /** The worker is dead or broken, so nobody has to use its slots. */
    void retire() {
        isRetired = true;
    }

    int freeSlots() {
        return isRetired
                ? 0
                : spec.slots()
                        - running.stream()
                                .mapToInt(row -> row.options().slots())
                                .sum();
    }

    boolean suits(Need need) {
        return !isRetired && need.fits(spec, List.of());
    }

    boolean hasHadRoom(Need need, long since) {
        return !isRetired && roomSince.getOrDefault(need, Long.MAX_VALUE) <= since;
    }

    /** Whether room for such a task has gone, since {@link #forgetServed}, to a graph that was submitted after a time. */
    boolean hasServedLater(Need need, long time) {
        return latestServed.getOrDefault(need, 0L) > time;
    }

    void forgetServed() {
        latestServed.clear();
    }

    @Override
    public String toString() {
        return "worker-" + number + (isRetired ? " (dead or broken) " : " ") + spec + " runs "
                + running.stream().map(row -> row.graphId() + "/" + row.task()).toList();
    }
}
