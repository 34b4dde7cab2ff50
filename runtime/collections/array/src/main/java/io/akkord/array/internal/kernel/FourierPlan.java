package io.akkord.array.internal.kernel;

/**
 * Discrete Fourier transforms of one length: by powers of two (Cooley and Tukey 1965), other lengths as a convolution
 * (Bluestein 1970), in n log n steps whatever the length. What depends on the length alone is computed once. Used by one
 * thread.
 */
final class FourierPlan {

    private final int n;
    /** Of the transforms that are made: the length itself, or the power of two that a convolution needs. */
    private final int size;
    /** The roots of unity of that size, half a turn of them. */
    private final double[] cos;

    private final double[] sin;
    /** Bluestein's chirp, and its transform; empty for powers of two. */
    private final double[] chirpCos;

    private final double[] chirpSin;
    private final double[] chirpReal;
    private final double[] chirpImaginary;

    FourierPlan(int n) {
        this.n = n;
        boolean direct = (n & (n - 1)) == 0;
        this.size = direct ? n : Math.multiplyExact(Integer.highestOneBit(Math.multiplyExact(2, n)), 2);
        this.cos = new double[size / 2];
        this.sin = new double[size / 2];
        for (int i = 0; i < size / 2; i++) {
            cos[i] = Math.cos(2 * Math.PI * i / size);
            sin[i] = Math.sin(2 * Math.PI * i / size);
        }
        int length = direct ? 0 : n;
        this.chirpCos = new double[length];
        this.chirpSin = new double[length];
        this.chirpReal = new double[direct ? 0 : size];
        this.chirpImaginary = new double[direct ? 0 : size];
        for (int i = 0; i < length; i++) {
            double angle = Math.PI * ((long) i * i % (2L * n)) / n;
            chirpCos[i] = Math.cos(angle);
            chirpSin[i] = Math.sin(angle);
            chirpReal[i] = chirpCos[i];
            chirpImaginary[i] = chirpSin[i];
            chirpReal[(size - i) % size] = chirpCos[i];
            chirpImaginary[(size - i) % size] = chirpSin[i];
        }
        if (!direct) {
            powerOfTwo(chirpReal, chirpImaginary);
        }
    }

    /** In place; backwards it is divided by the length. */
    void transform(double[] re, double[] im, boolean inverse) {
        if (!inverse) {
            forwards(re, im);
            return;
        }
        // With the parts exchanged, forwards is backwards.
        forwards(im, re);
        for (int i = 0; i < n; i++) {
            re[i] /= n;
            im[i] /= n;
        }
    }

    private void forwards(double[] re, double[] im) {
        if (size == n) {
            powerOfTwo(re, im);
        } else {
            bluestein(re, im);
        }
    }

    private void powerOfTwo(double[] re, double[] im) {
        int shift = 1 + Integer.numberOfLeadingZeros(size);
        for (int i = 0; size > 1 && i < size; i++) {
            int j = Integer.reverse(i) >>> shift;
            if (j > i) {
                exchange(re, i, j);
                exchange(im, i, j);
            }
        }
        for (int length = 2; length <= size && length > 0; length *= 2) {
            butterflies(re, im, length);
        }
    }

    private void butterflies(double[] re, double[] im, int length) {
        int half = length / 2;
        int step = size / length;
        for (int from = 0; from < size; from += length) {
            for (int j = from, k = 0; j < from + half; j++, k += step) {
                double x = re[j + half] * cos[k] + im[j + half] * sin[k];
                double y = im[j + half] * cos[k] - re[j + half] * sin[k];
                re[j + half] = re[j] - x;
                im[j + half] = im[j] - y;
                re[j] += x;
                im[j] += y;
            }
        }
    }

    private static void exchange(double[] values, int i, int j) {
        double kept = values[i];
        values[i] = values[j];
        values[j] = kept;
    }

    private void bluestein(double[] re, double[] im) {
        double[] x = new double[size];
        double[] y = new double[size];
        for (int i = 0; i < n; i++) {
            x[i] = re[i] * chirpCos[i] + im[i] * chirpSin[i];
            y[i] = im[i] * chirpCos[i] - re[i] * chirpSin[i];
        }
        powerOfTwo(x, y);
        for (int i = 0; i < size; i++) {
            double real = x[i] * chirpReal[i] - y[i] * chirpImaginary[i];
            y[i] = x[i] * chirpImaginary[i] + y[i] * chirpReal[i];
            x[i] = real;
        }
        // Backwards, as above.
        powerOfTwo(y, x);
        for (int i = 0; i < n; i++) {
            re[i] = (x[i] * chirpCos[i] + y[i] * chirpSin[i]) / size;
            im[i] = (y[i] * chirpCos[i] - x[i] * chirpSin[i]) / size;
        }
    }
}
