package io.akkord.simulation.engine;

import java.util.List;
import java.util.SplittableRandom;

/** The seeded source of random numbers in a simulation. */
public final class SimRandom {

    public static final long MICRO = 1_000L;
    public static final long MILLI = 1_000_000L;
    public static final long SECOND = 1_000_000_000L;

    private final SplittableRandom random;

    public SimRandom(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Dice of their own, so that one part's throws do not shift another's. */
    public SimRandom split() {
        return new SimRandom(random.nextLong());
    }

    public boolean chance(double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }

    /** From {@code least} to {@code most}, both included. */
    public int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    /** A time with many short and few long ones. */
    public long nanos(long mean) {
        return (long) (-mean * Math.log(1 - random.nextDouble()));
    }

    /** Returns a factor whose logarithm is normal with this deviation, and whose mean is 1. */
    public double logNormal(double deviation) {
        return StrictMath.exp(deviation * random.nextGaussian() - deviation * deviation / 2);
    }

    public <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    @SafeVarargs
    public final <T> T oneOf(T... all) {
        return all[random.nextInt(all.length)];
    }

    public long bits() {
        return random.nextLong();
    }
}
