package io.akkord.array.internal.dense;

import java.util.Arrays;

/**
 * Singular values by one-sided Jacobi rotations (Hestenes 1958): pairs of columns are turned until all are orthogonal;
 * their lengths are the singular values. Columns of no length are replaced by unit vectors that are orthogonal to the others.
 */
final class JacobiSvd {

    private static final int MOST_SWEEPS = 60;
    private static final double ORTHOGONAL = 1e-15;
    /** Squares of what is shorter, beside a greatest element of 1, are no longer exact. */
    private static final double NOTHING = 1e-150;

    private JacobiSvd() {}

    static void svd(double[] a, int m, int n, double[] u, double[] s, double[] vt) {
        if (m < n) {
            double[] turned = transposed(a, m, n);
            double[] v = new double[n * m];
            double[] ut = new double[m * m];
            svd(turned, n, m, v, s, ut);
            System.arraycopy(transposed(ut, m, m), 0, u, 0, m * m);
            System.arraycopy(transposed(v, n, m), 0, vt, 0, m * n);
            return;
        }
        // Columns as rows, so that a rotation runs through memory.
        double[] columns = transposed(a, m, n);
        double scale = scaled(columns);
        double[] turns = new double[n * n];
        for (int i = 0; i < n; i++) {
            turns[i * n + i] = 1;
        }
        int sweep = 0;
        while (sweep(columns, m, n, turns) && sweep < MOST_SWEEPS) {
            sweep++;
        }
        sorted(columns, m, n, turns, u, s, vt);
        for (int j = 0; j < n; j++) {
            s[j] *= scale;
        }
    }

    /** Divides by the greatest element, which is returned, so that no square leaves the range of doubles. */
    private static double scaled(double[] values) {
        double greatest = 0;
        for (double value : values) {
            greatest = Math.max(greatest, Math.abs(value));
        }
        for (int i = 0; greatest > 0 && i < values.length; i++) {
            values[i] /= greatest;
        }
        return greatest;
    }

    private static double[] transposed(double[] a, int m, int n) {
        double[] turned = new double[m * n];
        for (int i = 0; i < m; i++) {
            for (int j = 0; j < n; j++) {
                turned[j * m + i] = a[i * n + j];
            }
        }
        return turned;
    }

    /** Whether any pair was still turned. */
    private static boolean sweep(double[] columns, int m, int n, double[] turns) {
        boolean turned = false;
        for (int p = 0; p < n - 1; p++) {
            for (int q = p + 1; q < n; q++) {
                double alpha = dot(columns, p * m, p * m, m);
                double beta = dot(columns, q * m, q * m, m);
                double gamma = dot(columns, p * m, q * m, m);
                if (Math.abs(gamma) > ORTHOGONAL * Math.sqrt(alpha * beta) && gamma != 0) {
                    turned = true;
                    double zeta = (beta - alpha) / (2 * gamma);
                    double t = (zeta >= 0 ? 1 : -1) / (Math.abs(zeta) + Math.sqrt(1 + zeta * zeta));
                    double c = 1 / Math.sqrt(1 + t * t);
                    rotate(columns, p * m, q * m, m, c, c * t);
                    rotate(turns, p * n, q * n, n, c, c * t);
                }
            }
        }
        return turned;
    }

    private static double dot(double[] a, int x, int y, int n) {
        double sum = 0;
        for (int i = 0; i < n; i++) {
            sum += a[x + i] * a[y + i];
        }
        return sum;
    }

    private static void rotate(double[] a, int x, int y, int n, double c, double s) {
        for (int i = 0; i < n; i++) {
            double kept = a[x + i];
            a[x + i] = c * kept - s * a[y + i];
            a[y + i] = s * kept + c * a[y + i];
        }
    }

    private static void sorted(double[] columns, int m, int n, double[] turns, double[] u, double[] s, double[] vt) {
        double[] lengths = new double[n];
        Integer[] order = new Integer[n];
        for (int j = 0; j < n; j++) {
            lengths[j] = Math.sqrt(dot(columns, j * m, j * m, m));
            order[j] = j;
        }
        Arrays.sort(order, (x, y) -> Double.compare(lengths[y], lengths[x]));
        for (int j = 0; j < n; j++) {
            int from = order[j];
            s[j] = lengths[from] < NOTHING ? 0 : lengths[from];
            for (int i = 0; s[j] > 0 && i < m; i++) {
                u[i * n + j] = columns[from * m + i] / s[j];
            }
            if (s[j] == 0) {
                complete(u, m, n, j);
            }
            System.arraycopy(turns, from * n, vt, j * n, n);
        }
    }

    /** Makes a column orthogonal to those before it: the unit vector that they cover least, less what they have of it. */
    private static void complete(double[] u, int m, int n, int column) {
        int least = 0;
        double covered = Double.POSITIVE_INFINITY;
        for (int i = 0; i < m; i++) {
            double own = 0;
            for (int j = 0; j < column; j++) {
                own += u[i * n + j] * u[i * n + j];
            }
            if (own < covered) {
                least = i;
                covered = own;
            }
        }
        double[] vector = new double[m];
        vector[least] = 1;
        for (int j = 0; j < 2 * column; j++) {
            subtract(vector, u, m, n, j % column);
        }
        double length = Math.sqrt(dot(vector, 0, 0, m));
        for (int i = 0; i < m; i++) {
            u[i * n + column] = vector[i] / length;
        }
    }

    private static void subtract(double[] vector, double[] u, int m, int n, int column) {
        double part = 0;
        for (int i = 0; i < m; i++) {
            part += vector[i] * u[i * n + column];
        }
        for (int i = 0; i < m; i++) {
            vector[i] -= part * u[i * n + column];
        }
    }
}
