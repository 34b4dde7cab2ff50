package io.akkord.cluster.scaling.slurm;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps a controller that has failed from being asked again at once. The pause doubles with each failure in a row. */
final class Backoff {
    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofMinutes(2);

    interface Call<T> {
        T make() throws IOException;
    }

    private final LongSupplier nanoTime;
    private @Nullable IOException failure;
    private long failedNanos;
    private long pauseNanos;

    Backoff(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Makes the call, or repeats the last failure during a pause. */
    <T> T call(Call<T> call) throws IOException {
        if (failure != null && nanoTime.getAsLong() - failedNanos < pauseNanos) {
            throw failure;
        }
        try {
            T result = call.make();
            failure = null;
            return result;
        } catch (IOException e) {
            pauseNanos = failure == null ? FIRST.toNanos() : Math.min(2 * pauseNanos, LONGEST.toNanos());
            failedNanos = nanoTime.getAsLong();
            failure = e;
            throw e;
        }
    }
}
