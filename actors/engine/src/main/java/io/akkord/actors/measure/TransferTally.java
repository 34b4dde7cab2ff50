package io.akkord.actors.measure;

import io.akkord.actors.measure.Measurement.Transfer;
import io.akkord.execution.fetch.TransferListener;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/** What a worker has moved since its last sample: all bytes, and the longest transfers singly. Safe for use by several threads. */
public final class TransferTally implements TransferListener {

    private static final int KEPT = 100;

    /** As in {@link Measurement.Sample}; the transfers have no node yet. */
    record Taken(List<Transfer> transfers, Map<String, Long> received, Set<String> unreachable) {}

    private final PriorityQueue<Transfer> longest = new PriorityQueue<>(Comparator.comparingLong(Transfer::micros));
    private final Map<String, Long> received = new HashMap<>();
    private final Set<String> unreachable = new HashSet<>();

    /** One that ends now. */
    @Override
    public synchronized void add(Way way, String graph, int task, long beganNanos, long bytes) {
        long micros = (System.nanoTime() - beganNanos) / 1000;
        longest.add(new Transfer("", System.currentTimeMillis(), way, graph, task, micros, bytes));
        if (longest.size() > KEPT) {
            longest.remove();
        }
    }

    @Override
    public synchronized void received(String worker, long bytes) {
        received.merge(worker, bytes, Long::sum);
    }

    @Override
    public synchronized void notReached(String worker) {
        unreachable.add(worker);
    }

    synchronized Taken take() {
        Taken taken = new Taken(new ArrayList<>(longest), Map.copyOf(received), Set.copyOf(unreachable));
        longest.clear();
        received.clear();
        unreachable.clear();
        return taken;
    }
}
