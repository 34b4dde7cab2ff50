package io.akkord.array.internal.tile;

/**
 * Loops over doubles that the compiler turns into vector instructions; each stands by itself for its sake. It does so only where all
 * arrays are indexed alike, since two of them might be the same one: so tiles begin at 0.
 */
final class DoubleLoops {

    private DoubleLoops() {}

    static void negative(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = -x[i];
        }
    }

    static void absolute(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = Math.abs(x[i]);
        }
    }

    static void square(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] * x[i];
        }
    }

    static void sqrt(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = Math.sqrt(x[i]);
        }
    }

    static void add(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] y = b.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] + y[i];
        }
    }

    static void subtract(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] y = b.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] - y[i];
        }
    }

    static void multiply(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] y = b.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] * y[i];
        }
    }

    static void divide(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] y = b.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] / y[i];
        }
    }

    static void minimum(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] y = b.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = Math.min(x[i], y[i]);
        }
    }

    static void maximum(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        double[] y = b.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = Math.max(x[i], y[i]);
        }
    }

    static void where(Tile a, Tile b, Tile c, Tile out, int n) {
        long[] condition = a.longs;
        double[] x = b.doubles;
        double[] y = c.doubles;
        double[] z = out.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = condition[i] != 0 ? x[i] : y[i];
        }
    }

    static void toLongs(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = (long) x[i];
        }
    }

    static void toBooleans(Tile a, Tile b, Tile c, Tile out, int n) {
        double[] x = a.doubles;
        long[] z = out.longs;
        for (int i = 0; i < n; i++) {
            z[i] = x[i] != 0 ? 1 : 0;
        }
    }

    /** To the nearest float, in place. */
    static void roundToFloat(Tile tile, int n) {
        double[] z = tile.doubles;
        for (int i = 0; i < n; i++) {
            z[i] = (float) z[i];
        }
    }
}
