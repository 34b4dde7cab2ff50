package io.akkord.core.scaling;

import io.akkord.core.scaling.PoolWorker.State;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Watches whether the workers that were started join, and holds further starts back while they do not. Failures are found by
 * counting, since a process may end before anybody has seen it.
 */
final class Arrivals {
    static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    private final Duration startTimeout;
    private Map<String, Long> startingSince = new HashMap<>();
    private Set<String> joined = Set.of();
    private long awaited;
    private Duration pause = FIRST_PAUSE;
    private boolean failed;
    private long failedNanos;

    Arrivals(Duration startTimeout) {
        this.startTimeout = startTimeout;
    }

    /** Takes note of the pool as it is now. Present, with the pause before the next start, if a worker has failed to join. */
    Optional<Duration> see(List<PoolWorker> pool, long nowNanos) {
        Set<String> before = joined;
        joined = pool.stream()
                .filter(worker -> worker.state().hasJoined() || before.contains(worker.name()))
                .map(PoolWorker::name)
                .collect(Collectors.toSet());
        long arrived = joined.stream().filter(name -> !before.contains(name)).count();
        if (arrived > 0) {
            pause = FIRST_PAUSE;
        }
        timeStarts(pool, nowNanos);
        if (coming(pool) + arrived >= awaited && pool.stream().noneMatch(worker -> isOverdue(worker, nowNanos))) {
            return Optional.empty();
        }
        failed = true;
        failedNanos = nowNanos;
        return Optional.of(pause);
    }

    /** Leaves a time without looks out of the start timeout, because there may have been no cluster to join. */
    void excuse(long nanos) {
        startingSince.replaceAll((name, since) -> since + nanos);
    }

    private void timeStarts(List<PoolWorker> pool, long nowNanos) {
        Map<String, Long> since = new HashMap<>();
        for (PoolWorker worker : pool) {
            if (worker.state() == State.STARTING) {
                since.put(worker.name(), startingSince.getOrDefault(worker.name(), nowNanos));
            }
        }
        startingSince = since;
    }

    /** Whether it had joined and is not registered now, as when its coordinator has started again: it may well hold results. */
    boolean isAway(PoolWorker worker) {
        return worker.state().isComing() && joined.contains(worker.name());
    }

    /** Time in a queue does not count: that may be hours, and a new job would begin at its end. */
    boolean isOverdue(PoolWorker worker, long nowNanos) {
        return nowNanos - startingSince.getOrDefault(worker.name(), nowNanos) > startTimeout.toNanos();
    }

    /** How many of the missing workers may be started now. The pause doubles with each try, not with each worker that fails. */
    int admit(int missing, long nowNanos) {
        if (missing <= 0 || (failed && nowNanos - failedNanos < pause.toNanos())) {
            return 0;
        }
        if (failed) {
            failed = false;
            pause = Duration.ofNanos(Math.min(2 * pause.toNanos(), LONGEST_PAUSE.toNanos()));
        }
        return missing;
    }

    /** After a decision: those that are left of the pool, and how many are started. */
    void await(List<PoolWorker> left, int started) {
        awaited = coming(left) + started;
    }

    private long coming(List<PoolWorker> pool) {
        return pool.stream().filter(worker -> !joined.contains(worker.name())).count();
    }
}
