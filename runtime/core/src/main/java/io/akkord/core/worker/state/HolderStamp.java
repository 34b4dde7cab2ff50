package io.akkord.core.worker.state;

import io.akkord.core.message.ToPeer;
import io.akkord.core.message.WorkerAddress;

/**
 * Keeps workers from exchanging results while only one of them knows that the graph has begun anew.
 *
 * <p>Each message between workers names the holder of its results by a stamp, which combines the holder's number with the
 * graph's incarnation. Replaced code changes the former, and a new graph of the same name or a loss of commits changes the latter. The stamp is a
 * negative last entry among the message's tasks. Workers of 0.3 skip such an entry and send none, so their messages pass unchecked.
 */
public final class HolderStamp {
    private HolderStamp() {}

    static int of(WorkerGraph graph, int holder) {
        return mask(graph) ^ holder;
    }

    private static int mask(WorkerGraph graph) {
        return Long.hashCode(graph.life ^ graph.branch) | Integer.MIN_VALUE;
    }

    /** Returns whether the sender means the graph as this worker has it. */
    public static boolean fits(WorkerGraph graph, String sender, ToPeer message) {
        int[] tasks = message.tasks();
        if (tasks.length == 0 || tasks[tasks.length - 1] >= 0) {
            return true;
        }
        int holder = mask(graph) ^ tasks[tasks.length - 1];
        if (message instanceof ToPeer.Subscribe) {
            return holder == graph.number;
        }
        WorkerAddress address = graph.workers.get(holder);
        return address != null && address.workerId().equals(sender);
    }
}
