package io.akkord.learn.internal.matrix;

import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * The exponential and the logarithm for inner loops. They have the same bits on every processor, like those of {@link StrictMath},
 * but need only a table and a short series. The last two bits may be wrong.
 */
public final class FastMath {

    private static final int TABLE_BITS = 10;
    private static final int TABLE_SIZE = 1 << TABLE_BITS;
    private static final int FRACTION_BITS = 52;
    private static final long BITS_OF_ONE = Double.doubleToRawLongBits(1);
    private static final double LEAST_EXPONENT = -700;

    /** The logarithm of 2 in two parts, of which the first is so short that its multiples are exact. */
    private static final double LN2_HIGH = 0x1.62e42feep-1;

    private static final double LN2_LOW = 0x1.a39ef35793c76p-33;
    private static final double LN2 = LN2_HIGH + LN2_LOW;

    /** Adding this rounds a number to an integer, which then stands in the low bits of the sum. */
    private static final double ROUNDER = 0x1.8p52;

    private static final double[] POWERS = table(fraction -> StrictMath.pow(2, fraction));
    private static final double[] LOGARITHMS = table(StrictMath::log1p);
    private static final double[] INVERSES = table(fraction -> 1 / (1 + fraction));

    private FastMath() {}

    private static double[] table(DoubleUnaryOperator function) {
        return IntStream.range(0, TABLE_SIZE)
                .mapToDouble(i -> function.applyAsDouble((double) i / TABLE_SIZE))
                .toArray();
    }

    /** Returns the exponential of a number that is not positive. */
    public static double exp(double x) {
        if (x < LEAST_EXPONENT) {
            return 0;
        }
        double rounded = x * (TABLE_SIZE / LN2) + ROUNDER;
        long bits = Double.doubleToRawLongBits(rounded);
        double steps = rounded - ROUNDER;
        double rest = x - steps * (LN2_HIGH / TABLE_SIZE) - steps * (LN2_LOW / TABLE_SIZE);
        double power = POWERS[(int) bits & (TABLE_SIZE - 1)]
                * Double.longBitsToDouble(BITS_OF_ONE + ((bits >> TABLE_BITS) << FRACTION_BITS));
        double square = rest * rest;
        return power * (1 + rest + square * (0.5 + rest * (1.0 / 6) + square * (1.0 / 24)));
    }

    /** Returns the natural logarithm of a finite number that is at least 1. */
    public static double log(double x) {
        long bits = Double.doubleToRawLongBits(x);
        int index = (int) (bits >> (FRACTION_BITS - TABLE_BITS)) & (TABLE_SIZE - 1);
        long lowBits = bits & ((1L << (FRACTION_BITS - TABLE_BITS)) - 1);
        double rest = (Double.longBitsToDouble(BITS_OF_ONE | lowBits) - 1) * INVERSES[index];
        double square = rest * rest;
        double series = rest + square * (rest * (1.0 / 3) - 0.5 + square * (rest * 0.2 - 0.25));
        return Math.getExponent(x) * LN2 + LOGARITHMS[index] + series;
    }
}
