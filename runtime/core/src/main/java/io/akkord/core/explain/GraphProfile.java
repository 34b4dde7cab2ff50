package io.akkord.core.explain;

import io.akkord.api.GraphStatus;
import java.util.List;

/**
 * Where the time of a graph went. A task counts with the run that was recorded first: not with tries that failed, nor while it
 * runs. Durations are microseconds.
 *
 * @param wallMicros from its submission to its end, or to its last event
 * @param operations those that took longest first
 * @param notes what the reader should know of these figures
 */
public record GraphProfile(
        GraphStatus status,
        long wallMicros,
        Path criticalPath,
        List<Operation> operations,
        List<Worker> workers,
        List<String> notes) {

    /**
     * The chain of dependent tasks that ran longest: no number of slots makes the graph faster than that.
     *
     * @param longest some of its tasks, those that ran longest, in the order of the chain
     */
    public record Path(int tasks, long runMicros, List<Step> longest) {}

    public record Step(String key, String operation, String worker, long runMicros) {}

    /**
     * The tasks of one operation.
     *
     * @param queuedMicros how long they were ready before they began
     * @param resultBytes of their encoded results
     */
    public record Operation(
            String name, int tasks, long runMicros, long longestMicros, long queuedMicros, long resultBytes) {}

    /**
     * What one worker did for the graph.
     *
     * @param slots 0 if the journal does not say
     * @param idleMicros of its slots, while the graph could have used them; other graphs may have
     * @param receivedBytes of inputs that were made elsewhere
     */
    public record Worker(
            String id, String node, int slots, int tasks, long runMicros, long idleMicros, long receivedBytes) {}

    public long runMicros() {
        return workers.stream().mapToLong(Worker::runMicros).sum();
    }

    public long idleMicros() {
        return workers.stream().mapToLong(Worker::idleMicros).sum();
    }

    public long movedBytes() {
        return workers.stream().mapToLong(Worker::receivedBytes).sum();
    }
}
