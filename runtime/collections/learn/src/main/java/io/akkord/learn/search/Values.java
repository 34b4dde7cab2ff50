package io.akkord.learn.search;

import io.akkord.learn.data.LearnException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.function.DoubleFunction;

/**
 * Defines the possible values of one hyperparameter. Grid search requires a list of values, whereas random search also
 * accepts ranges.
 */
public final class Values<V> {
    /** So that a number that was drawn can be read, and typed into a program as it is. */
    private static final MathContext DIGITS = new MathContext(4);

    private final List<V> listed;
    private final DoubleFunction<V> quantile;

    private Values(List<V> listed, DoubleFunction<V> quantile) {
        this.listed = listed;
        this.quantile = quantile;
    }

    /** Returns a choice among the given values, of which there must be at least one. */
    @SafeVarargs
    @SuppressWarnings("varargs") // they are only copied
    public static <V> Values<V> of(V... values) {
        return of(List.of(values));
    }

    /** Returns a choice among the given values, of which there must be at least one. */
    public static <V> Values<V> of(List<V> values) {
        List<V> listed = List.copyOf(values);
        if (listed.isEmpty()) {
            throw new LearnException("a parameter has no values; give at least one");
        }
        return new Values<>(listed, share -> listed.get((int) (share * listed.size())));
    }

    /** Returns a uniform distribution of integers that includes both bounds. */
    public static Values<Integer> whole(int least, int most) {
        requireRange(least, most);
        return new Values<>(List.of(), share -> (int) (least + (long) (share * (most + 1L - least))));
    }

    /** Returns a uniform distribution between two bounds. Drawn values are rounded to four significant digits. */
    public static Values<Double> uniform(double least, double most) {
        requireRange(least, most);
        return new Values<>(List.of(), share -> rounded(least + share * (most - least), least, most));
    }

    /**
     * Returns a log-uniform distribution between two positive bounds, in which every order of magnitude is equally
     * likely. Drawn values are rounded to four significant digits.
     */
    public static Values<Double> logarithmic(double least, double most) {
        requireRange(least, most);
        if (least <= 0) {
            throw new LearnException("a logarithmic range begins at " + least + "; begin above 0");
        }
        return new Values<>(List.of(), share -> rounded(least * StrictMath.pow(most / least, share), least, most));
    }

    private static void requireRange(double least, double most) {
        if (!(least < most && Double.isFinite(most - least))) {
            throw new LearnException(
                    "a range is from " + least + " to " + most + "; give finite numbers, the smaller one first");
        }
    }

    private static double rounded(double value, double least, double most) {
        return Math.max(least, Math.min(most, new BigDecimal(value, DIGITS).doubleValue()));
    }

    List<V> listed(String parameter) {
        if (listed.isEmpty()) {
            throw new LearnException("\"" + parameter
                    + "\" is a range, and a grid needs its values; give Values.of(...), or take Search.random");
        }
        return listed;
    }

    V draw(long random) {
        return quantile.apply((random >>> 11) * 0x1p-53);
    }
}
