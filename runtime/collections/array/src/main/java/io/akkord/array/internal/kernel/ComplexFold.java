package io.akkord.array.internal.kernel;

import io.akkord.array.Block;
import io.akkord.array.ComplexArray;
import io.akkord.array.Region;
import io.akkord.array.internal.tile.Runs;
import io.akkord.array.internal.tile.Tile;

/** Sum or product of complex numbers. */
final class ComplexFold extends Accumulator {

    private final Reduction reduction;
    private final ComplexArray state;

    ComplexFold(Reduction reduction, Region region, boolean[] axes) {
        super(region, axes, 1);
        this.reduction = reduction;
        this.state = new ComplexArray(new double[2 * results()]);
        for (int i = 0; reduction == Reduction.PROD && i < state.parts().length; i += 2) {
            state.parts()[i] = 1;
        }
    }

    /** Takes as many values into as many results. */
    static void into(Reduction reduction, ComplexArray to, int at, ComplexArray from, int first, int n) {
        into(reduction, to.parts(), 2 * at, from.parts(), 2 * first, n);
    }

    private static void into(Reduction reduction, double[] to, int at, double[] from, int first, int n) {
        if (reduction == Reduction.SUM) {
            DoubleFold.into(reduction, to, at, from, first, 2 * n);
            return;
        }
        for (int i = 0; i < 2 * n; i += 2) {
            take(to, at + i, from, first + i);
        }
    }

    private static void take(double[] to, int at, double[] from, int first) {
        double real = to[at];
        double imaginary = to[at + 1];
        to[at] = real * from[first] - imaginary * from[first + 1];
        to[at + 1] = real * from[first + 1] + imaginary * from[first];
    }

    @Override
    int layers() {
        return 1;
    }

    @Override
    void whole(Tile values, int from, int n, int result, Runs place) {
        double[] x = values.doubles();
        double[] to = state.parts();
        if (reduction == Reduction.PROD) {
            for (int i = 0; i < 2 * n; i += 2) {
                take(to, 2 * result, x, from + i);
            }
            return;
        }
        double real = 0;
        double imaginary = 0;
        for (int i = from; i < from + 2 * n; i += 2) {
            real += x[i];
            imaginary += x[i + 1];
        }
        to[2 * result] += real;
        to[2 * result + 1] += imaginary;
    }

    @Override
    void each(Tile values, int from, int n, int firstResult, Runs place) {
        into(reduction, state.parts(), 2 * firstResult, values.doubles(), from, n);
    }

    @Override
    Block toBlock() {
        return new Block(stateShape(), state);
    }
}
