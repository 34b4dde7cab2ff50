package io.akkord.array.internal.tile;

import io.akkord.array.Block;
import io.akkord.array.ComplexArray;
import java.util.Arrays;

/**
 * Brings an operand's elements into a tile. One of the region's own shape is read as it lies; one element is spread once;
 * everything else is gathered by runs, with stride 0 along stretched axes.
 */
final class Loader {

    private final Block block;
    private final Tile tile;
    private final boolean full;
    private final boolean single;
    private final long[] strides;
    private final Runs runs;

    Loader(Block block, int[] shape, Tile tile) {
        this.block = block;
        this.tile = tile;
        this.full = Arrays.equals(block.shape(), shape);
        this.single = block.size() == 1;
        this.strides = strides(block, shape);
        this.runs = new Runs(shape);
        if (single) {
            fill(0, 0, TileMachine.LENGTH, 0);
        }
    }

    private static long[] strides(Block block, int[] shape) {
        int[] own = block.shape();
        long[] dense = io.akkord.array.Shapes.strides(io.akkord.array.Shapes.toLongs(own));
        long[] strides = new long[shape.length];
        for (int back = 1; back <= own.length; back++) {
            int from = own.length - back;
            int to = shape.length - back;
            if (own[from] != 1) {
                if (own[from] != shape[to]) {
                    throw new IllegalArgumentException("operands could not be broadcast together with shapes "
                            + io.akkord.array.Shapes.text(own) + " " + io.akkord.array.Shapes.text(shape));
                }
                strides[to] = dense[from];
            }
        }
        return strides;
    }

    void load(int start, int n) {
        if (single) {
            return;
        }
        if (full) {
            fill(0, start, n, 1);
        } else {
            gather(start, n);
        }
    }

    private void gather(int start, int n) {
        int step = strides.length == 0 ? 0 : (int) strides[strides.length - 1];
        runs.seek(start);
        for (int done = 0; done < n; ) {
            int run = runs.length(n - done);
            fill(done, (int) runs.dot(strides), run, step);
            runs.advance(run);
            done += run;
        }
    }

    /** Elements that lie as in a tile. */
    private void copy(int to, int from, int n) {
        if (block.data() instanceof double[] values) {
            System.arraycopy(values, from, tile.doubles, to, n);
        } else if (block.data() instanceof long[] values) {
            System.arraycopy(values, from, tile.longs, to, n);
        } else {
            System.arraycopy(block.complexes().parts(), 2 * from, tile.doubles, 2 * to, 2 * n);
        }
    }

    private void fill(int to, int from, int n, int step) {
        Object data = block.data();
        if (step == 1 && block.dtype().wide() == block.dtype()) {
            copy(to, from, n);
        } else if (data instanceof double[] values) {
            for (int i = 0; i < n; i++) {
                tile.doubles[to + i] = values[from + i * step];
            }
        } else if (data instanceof ComplexArray values) {
            for (int i = 0; i < n; i++) {
                tile.doubles[2 * (to + i)] = values.real(from + i * step);
                tile.doubles[2 * (to + i) + 1] = values.imaginary(from + i * step);
            }
        } else if (data instanceof float[] values) {
            floats(values, to, from, n, step);
        } else if (data instanceof long[] values) {
            for (int i = 0; i < n; i++) {
                tile.longs[to + i] = values[from + i * step];
            }
        } else if (data instanceof int[] values) {
            for (int i = 0; i < n; i++) {
                tile.longs[to + i] = values[from + i * step];
            }
        } else {
            boolean[] values = block.booleans();
            for (int i = 0; i < n; i++) {
                tile.longs[to + i] = values[from + i * step] ? 1 : 0;
            }
        }
    }

    private void floats(float[] values, int to, int from, int n, int step) {
        double[] z = tile.doubles;
        if (step == 1) {
            for (int i = 0; i < n; i++) {
                z[to + i] = values[from + i];
            }
        } else {
            for (int i = 0; i < n; i++) {
                z[to + i] = values[from + i * step];
            }
        }
    }
}
