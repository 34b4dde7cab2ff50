package io.akkord.learn.network;

/**
 * What an {@link Optimiser} remembers. For workers.
 *
 * @param first for each weight the running mean of its gradient, or its velocity
 * @param second that of the square; none for SGD
 */
record Moments(long steps, float[] first, float[] second) {
    Moments copy() {
        return new Moments(steps, first.clone(), second.clone());
    }
}
