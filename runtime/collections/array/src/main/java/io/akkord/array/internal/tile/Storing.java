package io.akkord.array.internal.tile;

import io.akkord.array.ComplexArray;

/** Writes tiles to where blocks keep their elements. */
final class Storing {

    private Storing() {}

    static void store(Tile from, Object to, int start, int n) {
        switch (to) {
            case double[] values -> System.arraycopy(from.doubles, 0, values, start, n);
            case ComplexArray values -> System.arraycopy(from.doubles, 0, values.parts(), 2 * start, 2 * n);
            case long[] values -> System.arraycopy(from.longs, 0, values, start, n);
            case float[] values -> {
                for (int i = 0; i < n; i++) {
                    values[start + i] = (float) from.doubles[i];
                }
            }
            case int[] values -> {
                for (int i = 0; i < n; i++) {
                    values[start + i] = (int) from.longs[i];
                }
            }
            default -> {
                boolean[] values = (boolean[]) to;
                for (int i = 0; i < n; i++) {
                    values[start + i] = from.longs[i] != 0;
                }
            }
        }
    }
}
