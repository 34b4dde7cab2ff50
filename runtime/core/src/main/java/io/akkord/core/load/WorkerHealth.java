package io.akkord.core.load;

import io.akkord.core.liveness.WorkerInfo;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Excludes workers from the operations that only they fail, for all graphs of one coordinator. {@link OperationHealth} has the
 * rules. Operations are named as by {@link RunTimes#key}. Any thread may use it.
 */
public final class WorkerHealth {

    private static final int MOST_OPERATIONS = 4096;
    private static final long REVIEW_NANOS = 1_000_000_000;

    /** @param cause the class of the last exception, whose message may concern another user's graph */
    public record Exclusion(String operation, String workerId, String node, String cause, Duration length) {}

    private final Map<String, OperationHealth> operations = new LinkedHashMap<>();
    private volatile boolean hasFailures;
    private volatile List<Exclusion> exclusions = List.of();
    private volatile long reviewedNanos;

    /** Completions need not be reported unless this holds. */
    public boolean hasFailures() {
        return hasFailures;
    }

    /** A task has failed for the first time. Returns the exclusion that this causes. */
    public synchronized Optional<Exclusion> failed(String operation, WorkerInfo worker, String cause, long nowNanos) {
        return publish(of(operation, nowNanos).failed(worker, cause, nowNanos), nowNanos);
    }

    /** A task has failed once more, which speaks against the task. */
    public synchronized void failedAgain(String operation, WorkerInfo worker, long nowNanos) {
        of(operation, nowNanos).failedAgain(worker, nowNanos);
    }

    public synchronized void completed(String operation, String workerId, long startNanos, long nowNanos) {
        OperationHealth known = operations.get(operation);
        if (known != null && known.completed(workerId, startNanos, nowNanos)) {
            review(nowNanos);
        }
    }

    /** Another worker has completed a task that had failed on this one. Returns the exclusion that this causes. */
    public synchronized Optional<Exclusion> completedElsewhere(String operation, String workerId, long nowNanos) {
        return publish(of(operation, nowNanos).completedElsewhere(workerId, nowNanos), nowNanos);
    }

    /** Returns the present exclusions, which may include workers that have left. */
    public List<Exclusion> exclusions(long nowNanos) {
        if (hasFailures && nowNanos - reviewedNanos >= REVIEW_NANOS) {
            review(nowNanos);
        }
        return exclusions;
    }

    private OperationHealth of(String operation, long nowNanos) {
        if (!hasFailures) {
            reviewedNanos = nowNanos;
            hasFailures = true;
        }
        if (operations.size() > MOST_OPERATIONS) {
            operations.remove(operations.keySet().iterator().next());
        }
        return operations.computeIfAbsent(operation, OperationHealth::new);
    }

    private Optional<Exclusion> publish(Optional<Exclusion> begun, long nowNanos) {
        begun.ifPresent(any -> review(nowNanos));
        return begun;
    }

    private synchronized void review(long nowNanos) {
        operations.values().forEach(operation -> operation.expire(nowNanos));
        operations.values().removeIf(OperationHealth::isEmpty);
        exclusions = operations.values().stream()
                .flatMap(OperationHealth::exclusions)
                .toList();
        hasFailures = !operations.isEmpty();
        reviewedNanos = nowNanos;
    }
}
