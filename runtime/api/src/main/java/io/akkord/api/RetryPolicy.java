package io.akkord.api;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How often a task that throws is tried, and how long the worker waits in between.
 *
 * @param maxTries tries in all, the first included; at least 1
 * @param firstBackoff pause before the second try
 * @param factor each further pause is this many times the one before; at least 1
 * @param maxBackoff no pause is longer than this
 * @param onlyTypes class names of the exceptions after which it is tried again; empty for all
 * @param exceptTypes class names of those after which it never is
 */
public record RetryPolicy(
        int maxTries,
        Duration firstBackoff,
        double factor,
        Duration maxBackoff,
        List<String> onlyTypes,
        List<String> exceptTypes) {

    public static final RetryPolicy NONE = new RetryPolicy(1, Duration.ZERO, 1.0, Duration.ZERO);

    public RetryPolicy {
        if (maxTries < 1) {
            throw new IllegalArgumentException("maxTries is " + maxTries + "; give at least 1 (1 means no retry)");
        }
        if (!(factor >= 1.0) || factor > 1000) {
            throw new IllegalArgumentException("factor is " + factor + "; give a number from 1 to 1000");
        }
        if (firstBackoff.isNegative() || maxBackoff.isNegative()) {
            throw new IllegalArgumentException("a back-off is negative: " + firstBackoff + ", " + maxBackoff);
        }
        onlyTypes = List.copyOf(new TreeSet<>(onlyTypes));
        exceptTypes = List.copyOf(new TreeSet<>(exceptTypes));
    }

    /** Tries again whatever was thrown. */
    public RetryPolicy(int maxTries, Duration firstBackoff, double factor, Duration maxBackoff) {
        this(maxTries, firstBackoff, factor, maxBackoff, List.of(), List.of());
    }

    /** {@code maxTries} tries with pauses of 100 ms, 200 ms, 400 ms … up to ten seconds. */
    public static RetryPolicy tries(int maxTries) {
        return new RetryPolicy(maxTries, Duration.ofMillis(100), 2.0, Duration.ofSeconds(10));
    }

    /**
     * Tries again only after this exception, and after those of other calls of this method. As in a {@code catch}, subclasses count
     * and causes do not. A deadline that passes is a {@link java.util.concurrent.TimeoutException}.
     */
    public RetryPolicy on(Class<? extends Throwable> type) {
        return new RetryPolicy(maxTries, firstBackoff, factor, maxBackoff, with(onlyTypes, type), exceptTypes);
    }

    /** Never tries again after this exception or a subclass, whatever {@link #on} says. */
    public RetryPolicy except(Class<? extends Throwable> type) {
        return new RetryPolicy(maxTries, firstBackoff, factor, maxBackoff, onlyTypes, with(exceptTypes, type));
    }

    private static List<String> with(List<String> names, Class<?> type) {
        return Stream.concat(names.stream(), Stream.of(type.getName())).toList();
    }

    /** Whether it is tried again after such an exception, as long as tries are left. */
    public boolean covers(Class<? extends Throwable> thrown) {
        return (onlyTypes.isEmpty() || isAmong(thrown, onlyTypes)) && !isAmong(thrown, exceptTypes);
    }

    private static boolean isAmong(Class<?> thrown, List<String> names) {
        for (Class<?> type = thrown; type != null; type = type.getSuperclass()) {
            if (names.contains(type.getName())) {
                return true;
            }
        }
        return false;
    }

    /** The pause after {@code failedTries} failed tries (1 after the first). */
    public Duration backoffAfter(int failedTries) {
        double nanos = firstBackoff.isZero() ? 0 : nanos(firstBackoff) * Math.pow(factor, Math.max(0, failedTries - 1));
        return nanos < nanos(maxBackoff) ? Duration.ofNanos((long) nanos) : maxBackoff;
    }

    private static double nanos(Duration duration) {
        return duration.getSeconds() * 1e9 + duration.getNano();
    }
}
