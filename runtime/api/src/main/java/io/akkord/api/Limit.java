package io.akkord.api;

import io.akkord.api.internal.UnicodeText;
import java.time.Duration;

/**
 * Defines a cluster-wide semaphore or rate limit, which applies to every attempt of every task that uses its name.
 * Limits with the same name but different periods are counted separately. If tasks declare different sizes for one
 * semaphore, a task starts only within its own size and the sizes of all running tasks.
 *
 * @param name the name of the limit, with 1 to 100 characters
 * @param size the number of attempts that may run concurrently, or start within one period, from 1 to 10,000
 * @param period zero for a semaphore, or the period of a rate limit in whole milliseconds, up to 366 days
 * @see Task#withLimit
 * @see Task#withRate
 */
public record Limit(String name, int size, Duration period) {

    private static final int LONGEST_NAME = 100;
    private static final int LARGEST = 10_000;
    private static final Duration LONGEST_PERIOD = Duration.ofDays(366);

    /**
     * Creates a limit.
     *
     * @throws IllegalArgumentException if the name, size or period is invalid
     */
    public Limit {
        checkName(name);
        if (size < 1 || size > LARGEST) {
            throw new IllegalArgumentException(
                    "the size of limit \"" + name + "\" is " + size + "; it must be from 1 to " + LARGEST);
        }
        if (period.isNegative() || period.compareTo(LONGEST_PERIOD) > 0 || period.toNanos() % 1_000_000 != 0) {
            throw unfit(name, period);
        }
    }

    static Limit rate(String name, int size, Duration period) {
        if (period.isZero()) {
            throw unfit(name, period);
        }
        return new Limit(name, size, period);
    }

    private static IllegalArgumentException unfit(String name, Duration period) {
        return new IllegalArgumentException(
                "the period of rate \"" + name + "\" is " + period + "; use whole milliseconds, from 1 ms to 366 days");
    }

    /** Validates and returns the name of a limit or of a {@link Coordination} object. */
    static String checkName(String name) {
        if (name.isEmpty() || name.length() > LONGEST_NAME || !UnicodeText.isWellFormed(name)) {
            throw new IllegalArgumentException("the name is \"" + name + "\"; it must have 1 to " + LONGEST_NAME
                    + " characters and no unpaired surrogate");
        }
        return name;
    }

    @Override
    public String toString() {
        return period.isZero()
                ? "limit \"" + name + "\" (" + size + " at once)"
                : "rate \"" + name + "\" (" + size + " in " + period + ")";
    }
}
