package io.akkord.array.internal.kernel;

import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.array.internal.tile.Runs;
import io.akkord.array.internal.tile.Tile;
import io.akkord.array.internal.tile.TileMachine;
import java.util.Arrays;

/** Sum, product, minimum or maximum of doubles. A run is summed in four parts, so that adds need not wait for each other. */
final class DoubleFold extends Accumulator {

    private final Reduction reduction;
    private final double[] state;
    /** Of whole arrays, the extreme of each place of a tile; else empty. */
    private final double[] places;

    DoubleFold(Reduction reduction, Region region, boolean[] axes) {
        super(region, axes, 1);
        this.reduction = reduction;
        this.state = new double[results()];
        Arrays.fill(state, identity(reduction));
        boolean extreme = reduction == Reduction.MIN || reduction == Reduction.MAX;
        this.places = new double[extreme && isWhole() ? TileMachine.LENGTH : 0];
        Arrays.fill(places, identity(reduction));
    }

    static double identity(Reduction reduction) {
        return switch (reduction) {
            case PROD -> 1;
            case MIN -> Double.POSITIVE_INFINITY;
            case MAX -> Double.NEGATIVE_INFINITY;
            default -> 0;
        };
    }

    /** Takes as many values into as many results. */
    static void into(Reduction reduction, double[] to, int at, double[] from, int first, int n) {
        switch (reduction) {
            case PROD -> {
                for (int i = 0; i < n; i++) {
                    to[at + i] *= from[first + i];
                }
            }
            case MIN -> {
                for (int i = 0; i < n; i++) {
                    to[at + i] = Math.min(to[at + i], from[first + i]);
                }
            }
            case MAX -> {
                for (int i = 0; i < n; i++) {
                    to[at + i] = Math.max(to[at + i], from[first + i]);
                }
            }
            default -> {
                for (int i = 0; i < n; i++) {
                    to[at + i] += from[first + i];
                }
            }
        }
    }

    @Override
    int layers() {
        return 1;
    }

    @Override
    void whole(Tile values, int from, int n, int result, Runs place) {
        double[] x = values.doubles();
        switch (reduction) {
            case SUM -> state[result] += sum(x, from, n);
            case PROD -> state[result] = product(state[result], x, from, n);
            default -> {
                if (places.length > 0) {
                    extremes(x, n);
                } else {
                    state[result] = extreme(state[result], x, from, n);
                }
            }
        }
    }

    static double sum(double[] x, int from, int n) {
        double a = 0;
        double b = 0;
        double c = 0;
        double d = 0;
        int i = from;
        for (int end = from + (n & ~3); i < end; i += 4) {
            a += x[i];
            b += x[i + 1];
            c += x[i + 2];
            d += x[i + 3];
        }
        for (; i < from + n; i++) {
            a += x[i];
        }
        return (a + b) + (c + d);
    }

    private static double product(double state, double[] x, int from, int n) {
        double product = state;
        for (int i = from; i < from + n; i++) {
            product *= x[i];
        }
        return product;
    }

    private double extreme(double state, double[] x, int from, int n) {
        double extreme = state;
        for (int i = from; i < from + n; i++) {
            extreme = reduction == Reduction.MIN ? Math.min(extreme, x[i]) : Math.max(extreme, x[i]);
        }
        return extreme;
    }

    /** Each place by itself: vector instructions, as one comparison need not wait for the one before it. */
    private void extremes(double[] x, int n) {
        double[] z = places;
        if (reduction == Reduction.MIN) {
            for (int i = 0; i < n; i++) {
                z[i] = Math.min(z[i], x[i]);
            }
        } else {
            for (int i = 0; i < n; i++) {
                z[i] = Math.max(z[i], x[i]);
            }
        }
    }

    @Override
    void each(Tile values, int from, int n, int firstResult, Runs place) {
        into(reduction, state, firstResult, values.doubles(), from, n);
    }

    @Override
    Block toBlock() {
        if (places.length > 0) {
            state[0] = extreme(state[0], places, 0, places.length);
        }
        return new Block(stateShape(), state);
    }
}
