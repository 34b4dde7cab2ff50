package io.akkord.bag.value;

/**
 * Holds a key with its aggregate, or the two sides of a join. Either value may be null.
 *
 * @param first the key, or the left record of a join
 * @param second the count, aggregate or group, or the right record of a join
 */
public record Pair<A, B>(A first, B second) {
    /** Returns the pair in the form {@code (first, second)}. */
    @Override
    public String toString() {
        return "(" + first + ", " + second + ")";
    }
}
