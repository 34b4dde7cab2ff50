package io.akkord.array;

import io.akkord.array.internal.expr.ElementwiseNode;
import io.akkord.array.internal.expr.Expressions;
import io.akkord.array.internal.tile.Op;

/**
 * Generates reproducible lazy arrays of random numbers.
 *
 * <p>Each element depends only on the seed, the number of arrays generated earlier, and the element's index. Chunking,
 * task placement and crashes therefore do not affect the values. The same calls in the same order produce the same
 * arrays. A generator is not thread-safe.
 *
 * <pre>{@code
 * Randoms random = Randoms.seeded(42);
 * Chunked noisy = random.uniform(1000, 1000).plus(random.normal(1000, 1000));
 * }</pre>
 */
public final class Randoms {

    private static final long STREAM = 0xD1342543DE82EF95L;

    private final long seed;
    private long made;

    private Randoms(long seed) {
        this.seed = seed;
    }

    /** Creates a generator with the given seed. */
    public static Randoms seeded(long seed) {
        return new Randoms(seed);
    }

    private long key() {
        long key = io.akkord.api.StableHash.mix(seed + STREAM) ^ io.akkord.api.StableHash.mix(++made * STREAM);
        return io.akkord.api.StableHash.mix(key);
    }

    private static Chunks auto(long... shape) {
        return Chunks.auto(shape, DType.DOUBLE);
    }

    private Chunked doubles(Op op, Chunks chunks, double x, double y) {
        return Chunked.of(ElementwiseNode.random(op, DType.DOUBLE, chunks, x, y, key()));
    }

    /** Returns normally distributed doubles with mean 0 and standard deviation 1. */
    public Chunked normal(long... shape) {
        return normal(auto(shape), 0, 1);
    }

    /** Returns normally distributed doubles with the given mean and non-negative standard deviation. */
    public Chunked normal(Chunks chunks, double mean, double deviation) {
        if (!(deviation >= 0)) {
            throw new IllegalArgumentException("the standard deviation is " + deviation + "; give 0 or more");
        }
        return doubles(Op.NORMAL, chunks, mean, deviation);
    }

    /** Returns uniformly distributed doubles from 0 (inclusive) to 1 (exclusive). */
    public Chunked uniform(long... shape) {
        return uniform(auto(shape), 0, 1);
    }

    /** Returns uniformly distributed doubles from {@code low} (inclusive) to {@code high} (exclusive). */
    public Chunked uniform(Chunks chunks, double low, double high) {
        return doubles(Op.UNIFORM, chunks, low, high);
    }

    /** Returns exponentially distributed doubles with the given non-negative mean. */
    public Chunked exponential(Chunks chunks, double mean) {
        if (!(mean >= 0)) {
            throw new IllegalArgumentException("the mean is " + mean + "; give 0 or more");
        }
        return doubles(Op.EXPONENTIAL, chunks, mean, 0);
    }

    /**
     * Returns log-normally distributed doubles. The mean and standard deviation describe the underlying normal
     * distribution.
     */
    public Chunked lognormal(Chunks chunks, double mean, double deviation) {
        return normal(chunks, mean, deviation).exp();
    }

    /**
     * Returns uniformly distributed longs from {@code low} (inclusive) to {@code high} (exclusive). Neither bound may
     * exceed 2^53 in magnitude.
     */
    public Chunked integers(Chunks chunks, long low, long high) {
        if (low >= high || Math.abs(low) > 1L << 53 || Math.abs(high) > 1L << 53) {
            throw new IllegalArgumentException(
                    "integers from " + low + " to below " + high + "; give low < high, both within 2^53 of 0");
        }
        return Chunked.of(ElementwiseNode.random(Op.INTEGERS, DType.LONG, chunks, (double) low, (double) high, key()));
    }

    /** Returns booleans that are each true with the given probability. */
    public Chunked bernoulli(Chunks chunks, double probability) {
        return Chunked.of(
                Expressions.cast(uniform(chunks, 0, 1).less(probability).node(), DType.BOOLEAN));
    }
}
