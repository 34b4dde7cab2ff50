package io.akkord.api;

import io.akkord.api.internal.UnicodeText;
import java.util.Optional;

/**
 * Chooses the pool, the priority and the weight with which graphs compete for slots. A value that is not set is inherited or stays as it is. Instances are immutable.
 *
 * @param pool the pool, as in {@link GraphOptions#withPool}
 * @param priority the priority, as in {@link GraphOptions#withPriority}
 * @param weight the weight, as in {@link GraphOptions#withWeight}
 */
@Experimental
public record Sharing(Optional<String> pool, Optional<Integer> priority, Optional<Integer> weight) {
    /** Sets no value. */
    public static final Sharing NONE = new Sharing(Optional.empty(), Optional.empty(), Optional.empty());

    private static final int LONGEST_POOL = 64;

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if the pool's name is invalid, or a number is out of range
     */
    public Sharing {
        pool.ifPresent(Sharing::checkPool);
        priority.ifPresent(Sharing::checkPriority);
        weight.ifPresent(Sharing::checkWeight);
    }

    static void checkPool(String pool) {
        UnicodeText.requireWellFormed("the pool", pool);
        if (pool.isBlank() || pool.length() > LONGEST_POOL || pool.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the pool is \"" + pool.replaceAll("\\p{Cc}", "?")
                    + "\"; its name must have 1 to " + LONGEST_POOL + " printable characters");
        }
    }

    static void checkPriority(int priority) {
        checkRange("priority", priority, -GraphOptions.MOST_PRIORITY, GraphOptions.MOST_PRIORITY);
    }

    static void checkWeight(int weight) {
        checkRange("weight", weight, 1, GraphOptions.MOST_WEIGHT);
    }

    private static void checkRange(String name, int value, int low, int high) {
        if (value < low || value > high) {
            throw new IllegalArgumentException(
                    "the " + name + " is " + value + "; it must be from " + low + " to " + high);
        }
    }

    /** Returns the values that these options set. The default weight of 1 counts as not set. */
    public static Sharing of(GraphOptions options) {
        return new Sharing(
                options.pool(),
                options.priority(),
                Optional.of(options.weight()).filter(weight -> weight != 1));
    }

    /** Returns the values that are set for a graph. */
    public static Sharing of(GraphStatus status) {
        return new Sharing(
                status.attribute(GraphStatus.POOL),
                status.attribute(GraphStatus.PRIORITY),
                status.attribute(GraphStatus.WEIGHT));
    }

    /** Returns a copy that sets the pool. */
    public Sharing withPool(String value) {
        return new Sharing(Optional.of(value), priority, weight);
    }

    /** Returns a copy that sets the priority. */
    public Sharing withPriority(int value) {
        return new Sharing(pool, Optional.of(value), weight);
    }

    /** Returns a copy that sets the weight. */
    public Sharing withWeight(int value) {
        return new Sharing(pool, priority, Optional.of(value));
    }

    /** Returns a copy in which the values that are not set come from another instance. */
    public Sharing orElse(Sharing other) {
        return new Sharing(pool.or(other::pool), priority.or(other::priority), weight.or(other::weight));
    }
}
