package io.akkord.core.scaling;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What is to be done with a pool, in this order.
 *
 * @param pool as it is taken to be: those that were drained are leaving, whatever is seen of them
 * @param stop workers that have not joined, and are to be ended
 * @param drain workers that have, and are to leave in good order
 * @param start how many more are to be started
 * @param backOff present if workers have failed to join: none is started for this long
 */
public record ScalingDecision(
        List<PoolWorker> pool, List<String> stop, List<String> drain, int start, Optional<Duration> backOff) {

    public ScalingDecision {
        pool = List.copyOf(pool);
        stop = List.copyOf(stop);
        drain = List.copyOf(drain);
    }

    public boolean changesNothing() {
        return stop.isEmpty() && drain.isEmpty() && start == 0;
    }
}
