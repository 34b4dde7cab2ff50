package io.akkord.core.load;

import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.WorkerHealth.Exclusion;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The recent failures of one operation. A worker's streak consists of the tasks that have failed there first, since it last completed
 * one. Either of two findings excludes the worker:
 *
 * <ul>
 *   <li>Other workers have completed three tasks of the streak, and none of them has had a failure meanwhile.
 *   <li>The streak has five rounds. A failure begins a round if the last round is a second old, and a worker without recent failures
 *       has since completed a task that it began during the streak. This also finds several broken workers, and needs no retries.
 * </ul>
 *
 * <p>Bad input and outages make the other workers fail too, so they lead to neither finding.
 */
final class OperationHealth {

    private static final int COMPLETED_ELSEWHERE = 3;
    private static final int ROUNDS = 5;
    private static final long ROUND_NANOS = 1_000_000_000;
    private static final long RECENT_NANOS = 10_000_000_000L;
    private static final long MEMORY_NANOS = Duration.ofMinutes(15).toNanos();
    private static final Duration FIRST_EXCLUSION = Duration.ofMinutes(1);
    private static final int MOST_DOUBLINGS = 3;

    private static final class Suspect {
        final WorkerInfo worker;
        String cause = "";
        long failedNanos;
        long streakNanos;
        long roundNanos;
        long excludedNanos;
        int streak;
        int completedElsewhere;
        int rounds;
        int exclusions;
        boolean isExcluded;

        Suspect(WorkerInfo worker) {
            this.worker = worker;
        }

        Duration length() {
            return FIRST_EXCLUSION.multipliedBy(1L << Math.min(exclusions - 1, MOST_DOUBLINGS));
        }

        boolean hasFailedAround(long sinceNanos) {
            return sinceNanos - failedNanos < RECENT_NANOS;
        }
    }

    private final String operation;
    private final Map<String, Suspect> suspects = new LinkedHashMap<>();

    // The latest start and the latest end of the tasks that workers without recent failures have completed.
    private long witnessStartNanos = Long.MIN_VALUE;
    private long witnessEndNanos = Long.MIN_VALUE;

    OperationHealth(String operation) {
        this.operation = operation;
    }

    Optional<Exclusion> failed(WorkerInfo worker, String cause, long nowNanos) {
        Suspect suspect = noteFailure(worker, nowNanos);
        if (suspect.isExcluded) {
            return Optional.empty();
        }
        suspect.cause = cause;
        if (suspect.streak++ == 0) {
            suspect.streakNanos = nowNanos;
            suspect.roundNanos = nowNanos;
            suspect.completedElsewhere = 0;
            // A worker that has completed nothing since its last exclusion needs only one further round.
            suspect.rounds = suspect.exclusions == 0 ? 1 : ROUNDS - 1;
        } else if (nowNanos - suspect.roundNanos >= ROUND_NANOS
                && witnessStartNanos >= suspect.streakNanos
                && witnessEndNanos > suspect.roundNanos) {
            suspect.roundNanos = nowNanos;
            suspect.rounds++;
        }
        return suspect.rounds < ROUNDS ? Optional.empty() : Optional.of(exclude(suspect, nowNanos));
    }

    void failedAgain(WorkerInfo worker, long nowNanos) {
        noteFailure(worker, nowNanos);
    }

    private Suspect noteFailure(WorkerInfo worker, long nowNanos) {
        Suspect suspect = suspects.computeIfAbsent(worker.workerId(), id -> new Suspect(worker));
        suspect.failedNanos = nowNanos;
        return suspect;
    }

    /** Returns whether this ends an exclusion. */
    boolean completed(String workerId, long startNanos, long nowNanos) {
        Suspect suspect = suspects.get(workerId);
        if (suspect == null || !suspect.hasFailedAround(startNanos)) {
            witnessStartNanos = Math.max(witnessStartNanos, startNanos);
            witnessEndNanos = nowNanos;
        }
        if (suspect == null) {
            return false;
        }
        boolean wasExcluded = suspect.isExcluded;
        suspect.isExcluded = false;
        suspect.exclusions = 0;
        suspect.streak = 0;
        return wasExcluded;
    }

    Optional<Exclusion> completedElsewhere(String workerId, long nowNanos) {
        Suspect suspect = suspects.get(workerId);
        if (suspect == null || suspect.completedElsewhere >= suspect.streak) {
            return Optional.empty();
        }
        suspect.completedElsewhere++;
        return suspect.completedElsewhere >= COMPLETED_ELSEWHERE && failsAlone(suspect)
                ? Optional.of(exclude(suspect, nowNanos))
                : Optional.empty();
    }

    private boolean failsAlone(Suspect suspect) {
        return suspects.values().stream()
                .allMatch(other ->
                        other == suspect || other.exclusions > 0 || !other.hasFailedAround(suspect.streakNanos));
    }

    private Exclusion exclude(Suspect suspect, long nowNanos) {
        suspect.isExcluded = true;
        suspect.excludedNanos = nowNanos;
        suspect.exclusions++;
        suspect.streak = 0;
        return exclusionOf(suspect);
    }

    private Exclusion exclusionOf(Suspect suspect) {
        return new Exclusion(
                operation, suspect.worker.workerId(), suspect.worker.node(), suspect.cause, suspect.length());
    }

    void expire(long nowNanos) {
        for (Suspect suspect : suspects.values()) {
            suspect.isExcluded = suspect.isExcluded
                    && nowNanos - suspect.excludedNanos < suspect.length().toNanos();
        }
        suspects.values().removeIf(suspect -> !suspect.isExcluded && nowNanos - suspect.failedNanos > MEMORY_NANOS);
    }

    boolean isEmpty() {
        return suspects.isEmpty();
    }

    Stream<Exclusion> exclusions() {
        return suspects.values().stream().filter(suspect -> suspect.isExcluded).map(this::exclusionOf);
    }
}
