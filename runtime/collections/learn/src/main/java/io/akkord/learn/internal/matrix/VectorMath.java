package io.akkord.learn.internal.matrix;

/** Loops over vectors, in forms that the JIT compiler makes fast. */
public final class VectorMath {

    private VectorMath() {}

    /** Returns the dot product over the length of the first vector. Four partial sums keep the processor busy. */
    public static double dot(double[] a, double[] b) {
        double first = 0;
        double second = 0;
        double third = 0;
        double fourth = 0;
        int whole = a.length & ~3;
        for (int i = 0; i < whole; i += 4) {
            first += a[i] * b[i];
            second += a[i + 1] * b[i + 1];
            third += a[i + 2] * b[i + 2];
            fourth += a[i + 3] * b[i + 3];
        }
        for (int i = whole; i < a.length; i++) {
            first += a[i] * b[i];
        }
        return first + second + third + fourth;
    }

    /** Adds a multiple of a vector to the target, in place. */
    public static void addTo(double[] target, double factor, double[] vector) {
        for (int i = 0; i < vector.length; i++) {
            target[i] += factor * vector[i];
        }
    }

    public static double[] sum(double[] a, double[] b) {
        return plus(a, 1, b);
    }

    public static double[] plus(double[] a, double factor, double[] b) {
        double[] sum = a.clone();
        addTo(sum, factor, b);
        return sum;
    }

    public static double[] times(double factor, double[] vector) {
        double[] product = new double[vector.length];
        addTo(product, factor, vector);
        return product;
    }

    public static double[] pick(double[] vector, int[] indices) {
        double[] picked = new double[indices.length];
        for (int i = 0; i < picked.length; i++) {
            picked[i] = vector[indices[i]];
        }
        return picked;
    }
}
