package io.akkord.api;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Specifies how often a failing task is attempted, which exceptions are retried, and the exponential backoff between
 * attempts. Policies are immutable.
 *
 * <pre>{@code
 * RetryPolicy policy = RetryPolicy.tries(5).on(IOException.class).except(NoSuchFileException.class);
 * Task<String> text = Task.call(Files::readString, Path.of("prices.txt")).withRetry(policy);
 * }</pre>
 *
 * @param maxTries the maximum number of attempts including the first attempt, at least 1
 * @param firstBackoff the delay before the second attempt
 * @param factor the multiplier for each subsequent delay, from 1 to 1,000
 * @param maxBackoff the maximum delay between attempts
 * @param onlyTypes the class names of the exceptions to retry, or an empty list to retry all exceptions
 * @param exceptTypes the class names of the exceptions that are never retried
 */
public record RetryPolicy(
        int maxTries,
        Duration firstBackoff,
        double factor,
        Duration maxBackoff,
        List<String> onlyTypes,
        List<String> exceptTypes) {

    /** The default policy, which makes a single attempt. */
    public static final RetryPolicy NONE = new RetryPolicy(1, Duration.ZERO, 1.0, Duration.ZERO);

    /**
     * Creates a policy from all components.
     *
     * @throws IllegalArgumentException if a number is out of range or a backoff is negative
     */
    public RetryPolicy {
        if (maxTries < 1) {
            throw new IllegalArgumentException(
                    "maxTries is " + maxTries + "; it must be at least 1 (1 means no retry)");
        }
        if (!(factor >= 1.0) || factor > 1000) {
            throw new IllegalArgumentException("factor is " + factor + "; it must be from 1 to 1000");
        }
        if (firstBackoff.isNegative() || maxBackoff.isNegative()) {
            throw new IllegalArgumentException("a backoff is negative: " + firstBackoff + ", " + maxBackoff);
        }
        onlyTypes = List.copyOf(new TreeSet<>(onlyTypes));
        exceptTypes = List.copyOf(new TreeSet<>(exceptTypes));
    }

    /**
     * Creates a policy with a custom backoff that retries every exception.
     *
     * <pre>{@code
     * // Waits 2, 4, 8 and 10 seconds between the five attempts.
     * RetryPolicy policy = new RetryPolicy(5, Duration.ofSeconds(2), 2, Duration.ofSeconds(10));
     * }</pre>
     *
     * @param maxTries the maximum number of attempts including the first attempt, at least 1
     * @param firstBackoff the delay before the second attempt, which may be zero
     * @param factor the multiplier for each subsequent delay, from 1 (a constant delay) to 1,000
     * @param maxBackoff the upper bound of every delay, including the first delay
     * @throws IllegalArgumentException if a number is out of range or a backoff is negative
     */
    public RetryPolicy(int maxTries, Duration firstBackoff, double factor, Duration maxBackoff) {
        this(maxTries, firstBackoff, factor, maxBackoff, List.of(), List.of());
    }

    /**
     * Returns a policy with at most {@code maxTries} attempts in total. The backoff starts at 100 ms and doubles after
     * each attempt, up to ten seconds.
     *
     * <p>The policy retries every exception unless you restrict it with {@link #on} or {@link #except}.
     *
     * @param maxTries the number of attempts including the first attempt, so 1 disables retries
     * @throws IllegalArgumentException if the number is less than 1
     * @see Task#withRetry
     */
    public static RetryPolicy tries(int maxTries) {
        return new RetryPolicy(maxTries, Duration.ofMillis(100), 2.0, Duration.ofSeconds(10));
    }

    /**
     * Returns a copy that retries only the given exception type and the types from other calls of this method. As in a
     * {@code catch} clause, subclasses match and causes are ignored. An exceeded deadline counts as a
     * {@link java.util.concurrent.TimeoutException}.
     *
     * @param type an exception that indicates a temporary failure, such as {@code IOException.class}
     */
    public RetryPolicy on(Class<? extends Throwable> type) {
        return new RetryPolicy(maxTries, firstBackoff, factor, maxBackoff, with(onlyTypes, type), exceptTypes);
    }

    /**
     * Returns a copy that never retries the given exception type or its subclasses. Exclusions take precedence over
     * {@link #on}.
     *
     * @param type an exception that indicates a permanent failure; the causes of a thrown exception are not inspected
     */
    public RetryPolicy except(Class<? extends Throwable> type) {
        return new RetryPolicy(maxTries, firstBackoff, factor, maxBackoff, onlyTypes, with(exceptTypes, type));
    }

    private static List<String> with(List<String> names, Class<?> type) {
        return Stream.concat(names.stream(), Stream.of(type.getName())).toList();
    }

    /** Returns whether this policy retries the given exception type while attempts remain. */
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

    /**
     * Returns the delay before the next attempt.
     *
     * @param failedTries the number of attempts that have failed so far, starting at 1
     * @return the first backoff, multiplied by the factor for each failure after the first, and capped at the maximum
     *     backoff
     */
    public Duration backoffAfter(int failedTries) {
        double nanos = firstBackoff.isZero() ? 0 : nanos(firstBackoff) * Math.pow(factor, Math.max(0, failedTries - 1));
        return nanos < nanos(maxBackoff) ? Duration.ofNanos((long) nanos) : maxBackoff;
    }

    private static double nanos(Duration duration) {
        return duration.getSeconds() * 1e9 + duration.getNano();
    }
}
