package io.akkord.array.internal.tile;

/** Loops over longs that the compiler turns into vector instructions. */
final class LongLoops {

    private LongLoops() {}

    static void add(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] x = a.longs;
        long[] y = b.longs;
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] + y[i];
        }
    }

    static void subtract(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] x = a.longs;
        long[] y = b.longs;
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] - y[i];
        }
    }

    static void multiply(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] x = a.longs;
        long[] y = b.longs;
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] * y[i];
        }
    }

    static void and(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] x = a.longs;
        long[] y = b.longs;
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] & y[i];
        }
    }

    static void or(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] x = a.longs;
        long[] y = b.longs;
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] | y[i];
        }
    }

    static void xor(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] x = a.longs;
        long[] y = b.longs;
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] ^ y[i];
        }
    }

    static void where(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = a.longs[i] != 0 ? b.longs[i] : c.longs[i];
        }
    }

    static void toDoubles(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] x = a.longs;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = x[i];
        }
    }

    static void toBooleans(Tile a, Tile b, Tile c, Tile out, int n) {
        for (int i = 0; i < n; i++) {
            out.longs[i] = a.longs[i] != 0 ? 1 : 0;
        }
    }

    /** Wraps around to 32 bits, in place. */
    static void wrapToInt(Tile tile, int n) {
        long[] z = tile.longs;
        for (int i = 0; i < n; i++) {
            z[i] = (int) z[i];
        }
    }
}
