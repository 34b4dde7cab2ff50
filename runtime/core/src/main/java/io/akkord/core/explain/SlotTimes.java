package io.akkord.core.explain;

import io.akkord.core.supervisor.event.GraphEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** For how long each worker's slots were there for a graph: from its adoption until it was lost, or the graph ended or rested. */
final class SlotTimes {

    private final Map<Integer, Integer> slots = new HashMap<>();
    private final Map<Integer, Long> sinceMillis = new TreeMap<>();
    private final Map<Integer, Long> slotMillis = new HashMap<>();
    private long lastMillis;

    void accept(long wallMillis, GraphEvent event) {
        if (event instanceof GraphEvent.EpochStarted) {
            // Of the time without a supervisor nothing is known.
            closeAll();
        }
        lastMillis = wallMillis;
        switch (event) {
            case GraphEvent.WorkerAdopted adopted -> {
                close(adopted.worker());
                slots.put(adopted.worker(), adopted.slots());
                sinceMillis.put(adopted.worker(), wallMillis);
            }
            case GraphEvent.WorkerLost(var worker, var _, var _) -> close(worker);
            case GraphEvent.GraphCompleted _, GraphEvent.GraphPassivated _ -> closeAll();
            case GraphEvent.WorkerSeen _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.CancelRequested _,
                    GraphEvent.GraphPaused _,
                    GraphEvent.GraphUnpaused _,
                    GraphEvent.SharingSet _,
                    GraphEvent.GraphResumed _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void closeAll() {
        List.copyOf(sinceMillis.keySet()).forEach(this::close);
    }

    private void close(int worker) {
        slotMillis.put(worker, millis(worker));
        sinceMillis.remove(worker);
    }

    private long millis(int worker) {
        long open = Math.max(0, lastMillis - sinceMillis.getOrDefault(worker, lastMillis));
        return slotMillis.getOrDefault(worker, 0L) + open * slots(worker);
    }

    /** 0 if the events do not say. */
    int slots(int worker) {
        return slots.getOrDefault(worker, 0);
    }

    /** Summed over its slots, up to the last event. */
    long micros(int worker) {
        return millis(worker) * 1000;
    }
}
