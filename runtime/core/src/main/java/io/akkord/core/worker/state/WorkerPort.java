package io.akkord.core.worker.state;

import io.akkord.api.Limit;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.WorkerAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The effects of a worker's dataflow: what its shell does for it. Answers come back as calls of {@code WorkerCore}. */
public interface WorkerPort {

    /** Sends on the link to the supervisor of a graph. */
    void toSupervisor(String graph, ToSupervisor message);

    /** Whether a further message to the supervisor would go out at once; if not, completions gather into larger ones. */
    boolean hasRoomToSupervisor(String graph);

    /** Monotonic time, nanoseconds: only to tell how long tasks waited. */
    long nanos();

    /** Whether results fill the memory and cannot be spilled: then one task runs at a time. Asked again on each flush. */
    boolean isPaused();

    /**
     * Whether the coordinator of a graph certainly still counts this worker as alive, so that nobody was given its tasks. Asked
     * before an effect begins; a shell without leases is always counted.
     */
    default boolean isCounted(String graph) {
        return true;
    }

    /** Sends on the link to another worker. */
    void toPeer(String workerId, ToPeer message);

    /** Ids of workers that do not answer this one, though it has something to say to them, or from which it could not fetch. */
    default Set<String> unreachable() {
        return Set.of();
    }

    /** Learns where other workers are. */
    void knowPeers(List<WorkerAddress> peers);

    /**
     * Learns rows of a graph's operation table, anew if a row's code was accepted since.
     *
     * @return fingerprints of the code on this node; 0 where there is none, or it is not known
     */
    long[] defineOperations(String graph, int first, List<OperationSpec> operations);

    /** The lambdas here that could succeed the lambda of a defined row. */
    default List<LambdaCandidate> candidates(String graph, int operation) {
        return List.of();
    }

    /** Bodies that have been running for at least so long, in any order. What waits for a slot does not run. */
    List<RunningBody> running(long leastMicros);

    /** Stops a started task: takes it out of the queue or interrupts it; its end is still reported. */
    void stop(TaskRow row);

    /** Calls {@code WorkerCore.retry} after a pause. */
    void retryLater(TaskRow row, long millis);

    /**
     * Fetches a large result; ends with {@code WorkerCore.arrived}, {@code WorkerCore.partsArrived} or {@code WorkerCore.unavailable}.
     *
     * @param parts only these of it; all of it if there are none
     */
    void fetch(String graph, int task, int[] parts, String workerId);

    /** Fetches parts of several results from one worker, in one request if the shell can. Each result ends as with {@link #fetch}. */
    default void fetchParts(String graph, int[] tasks, int[][] parts, String workerId) {
        for (int i = 0; i < tasks.length; i++) {
            fetch(graph, tasks[i], parts[i], workerId);
        }
    }

    /** Reads a result from the checkpoint store; ends as {@link #fetch}. */
    void readCheckpoint(String graph, int task, int[] parts);

    /** Puts an encoded result that was pushed into the result store. */
    void store(String graph, int task, byte[] value);

    /** Puts the result of a task that ended in a bundle into the result store. */
    void keep(String graph, int task, @Nullable Object result, long size);

    /** The encoded result if it is small enough to be pushed; null if it is larger or gone. */
    byte @Nullable [] smallResult(String graph, int task);

    /** Drops results from the result store. */
    void release(String graph, int[] tasks);

    /** Drops the copy of a part. */
    void releasePart(String graph, int task, int part);

    /** Drops everything of a graph whose name another one has now: its supervisor is linked. */
    void dropGraph(String graph);

    /** Drops everything of a graph. */
    void closeGraph(String graph);

    /** Asks for the places of one try; the dataflow is flushed when it may have them. */
    Permit permit(List<Limit> limits, Precedence precedence);

    /** The graphs for which a thread waits for the checkpoint store, each with the reason. */
    default Map<String, String> storeWaits() {
        return Map.of();
    }
}
