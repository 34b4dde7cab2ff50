package io.akkord.array.internal.dense;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.array.ComplexArray;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The operations keep the equations that define them. */
class DenseTest {

    private static final double CLOSE = 1e-11;
    private static final int[][] SIZES = {{1, 1}, {3, 3}, {5, 2}, {2, 5}, {40, 7}, {33, 33}, {70, 65}};

    private final Dense dense = Dense.load();

    private static double[] random(int size, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double[] values = new double[size];
        Arrays.setAll(values, i -> random.nextDouble() * 2 - 1);
        return values;
    }

    private static double[] product(Dense dense, double[] a, boolean at, double[] b, boolean bt, int m, int k, int n) {
        Dense.Product<double[]> product = dense.product(m, n);
        product.add(a, 0, at, b, 0, bt, k);
        double[] result = new double[m * n];
        product.get(result, 0);
        return result;
    }

    private static double[] naive(double[] a, boolean at, double[] b, boolean bt, int m, int k, int n) {
        double[] c = new double[m * n];
        for (int i = 0; i < m; i++) {
            for (int j = 0; j < n; j++) {
                for (int l = 0; l < k; l++) {
                    c[i * n + j] += (at ? a[l * m + i] : a[i * k + l]) * (bt ? b[j * k + l] : b[l * n + j]);
                }
            }
        }
        return c;
    }

    private static void assertClose(double[] found, double[] expected) {
        assertThat(found).containsExactly(expected, within(CLOSE));
    }

    /** The last two are added up in several passes. */
    @Test
    void productsAreSumsOfProducts() {
        for (int[] size :
                new int[][] {{1, 1, 1}, {3, 5, 2}, {17, 70, 13}, {64, 9, 65}, {3, 700, 1030}, {1030, 700, 3}}) {
            for (boolean at : new boolean[] {false, true}) {
                for (boolean bt : new boolean[] {false, true}) {
                    double[] a = random(size[0] * size[1], 1);
                    double[] b = random(size[1] * size[2], 2);
                    assertClose(
                            product(dense, a, at, b, bt, size[0], size[1], size[2]),
                            naive(a, at, b, bt, size[0], size[1], size[2]));
                }
            }
        }
    }

    @Test
    void complexProductsAreThoseOfTheirParts() {
        int m = 5;
        int k = 300;
        int n = 1030;
        double[][] a = {random(m * k, 1), random(m * k, 2)};
        double[][] b = {random(k * n, 3), random(k * n, 4)};
        for (boolean at : new boolean[] {false, true}) {
            for (boolean bt : new boolean[] {false, true}) {
                Dense.Product<ComplexArray> product = dense.complexProduct(m, n);
                for (int time = 0; time < 2; time++) {
                    product.add(ComplexArray.of(a[0], a[1]), 0, at, ComplexArray.of(b[0], b[1]), 0, bt, k);
                }
                ComplexArray found = new ComplexArray(new double[2 * (m * n + 1)]);
                product.get(found, 1);
                double[][] parts = new double[4][];
                for (int i = 0; i < 4; i++) {
                    parts[i] = naive(a[i / 2], at, b[i % 2], bt, m, k, n);
                }
                for (int i = 0; i < m * n; i++) {
                    assertThat(found.real(i + 1)).isCloseTo(2 * (parts[0][i] - parts[3][i]), within(CLOSE));
                    assertThat(found.imaginary(i + 1)).isCloseTo(2 * (parts[1][i] + parts[2][i]), within(CLOSE));
                }
            }
        }
    }

    @Test
    void qIsOrthonormalAndTimesRGivesTheMatrix() {
        for (int[] size : SIZES) {
            int m = size[0];
            int n = size[1];
            int k = Math.min(m, n);
            double[] a = random(m * n, m);
            double[] q = new double[m * k];
            double[] r = new double[k * n];
            dense.qr(a, m, n, q, r);
            assertClose(naive(q, false, r, false, m, k, n), a);
            assertClose(naive(q, true, q, false, k, m, k), identity(k));
        }
    }

    private static double[] identity(int n) {
        double[] one = new double[n * n];
        for (int i = 0; i < n; i++) {
            one[i * n + i] = 1;
        }
        return one;
    }

    @Test
    void singularValuesFallAndGiveTheMatrixBack() {
        for (int[] size : SIZES) {
            int m = size[0];
            int n = size[1];
            int k = Math.min(m, n);
            double[] a = random(m * n, n);
            double[] u = new double[m * k];
            double[] s = new double[k];
            double[] vt = new double[k * n];
            dense.svd(a, m, n, u, s, vt);
            double[] scaled = u.clone();
            for (int i = 0; i < scaled.length; i++) {
                scaled[i] *= s[i % k];
            }
            assertClose(naive(scaled, false, vt, false, m, k, n), a);
            assertClose(naive(u, true, u, false, k, m, k), identity(k));
            for (int i = 1; i < k; i++) {
                assertThat(s[i]).isBetween(0.0, s[i - 1]);
            }
        }
    }

    @Test
    void singularVectorsAreOfLengthOneWhateverTheRank() {
        double[] tiny = random(12, 5);
        Arrays.setAll(tiny, i -> tiny[i] * 1e-200);
        for (double[] a : new double[][] {new double[12], filled(12, 1), filled(12, 1e200), tiny}) {
            double[] u = new double[12];
            double[] s = new double[3];
            double[] vt = new double[9];
            dense.svd(a, 4, 3, u, s, vt);
            assertClose(naive(u, true, u, false, 3, 4, 3), identity(3));
            double scale = Math.max(
                    Double.MIN_NORMAL, Arrays.stream(a).map(Math::abs).max().orElse(0));
            double[] back = new double[12];
            for (int i = 0; i < back.length; i++) {
                back[i] = u[i] * (s[i % 3] / scale);
            }
            assertClose(
                    naive(back, false, vt, false, 4, 3, 3),
                    Arrays.stream(a).map(x -> x / scale).toArray());
        }
    }

    private static double[] filled(int size, double value) {
        double[] values = new double[size];
        Arrays.fill(values, value);
        return values;
    }

    @Test
    void whatDependsOnANaNIsNaN() {
        double[] q = new double[6];
        double[] r = new double[4];
        dense.qr(new double[] {1, 2, Double.NaN, 4, 5, 6}, 3, 2, q, r);
        assertThat(q).containsOnly(Double.NaN);
        assertThat(r).containsExactly(Double.NaN, Double.NaN, 0, Double.NaN);
        double[] factor = {4, 0, Double.NaN, 9};
        assertThat(dense.cholesky(factor, 2)).isTrue();
        assertThat(factor).containsExactly(2, 0, Double.NaN, Double.NaN);
        for (double odd : new double[] {Double.NaN, Double.NEGATIVE_INFINITY}) {
            assertThatThrownBy(() -> dense.svd(new double[] {odd}, 1, 1, new double[1], new double[1], new double[1]))
                    .isInstanceOf(ArithmeticException.class)
                    .hasMessageContainingAll("SVD did not converge", Double.toString(odd));
        }
    }

    @Test
    void theCholeskyFactorTimesItsTransposeGivesTheMatrix() {
        for (int n : new int[] {1, 4, 50}) {
            double[] half = random(n * n, n);
            double[] a = naive(half, false, half, true, n, n, n);
            for (int i = 0; i < n; i++) {
                a[i * n + i] += 1;
            }
            double[] factor = a.clone();
            assertThat(dense.cholesky(factor, n)).isTrue();
            assertClose(naive(factor, false, factor, true, n, n, n), a);
            a[0] = -1;
            assertThat(dense.cholesky(a, n)).isFalse();
        }
    }

    @Test
    void luFactorsGiveTheExchangedMatrix() {
        for (int[] size : new int[][] {{1, 1}, {6, 6}, {30, 8}}) {
            int m = size[0];
            int n = size[1];
            double[] a = random(m * n, 7);
            double[] both = a.clone();
            int[] pivots = new int[n];
            assertThat(dense.lu(both, m, n, pivots)).isTrue();
            double[] lower = new double[m * n];
            double[] upper = new double[n * n];
            for (int i = 0; i < m; i++) {
                for (int j = 0; j < n; j++) {
                    if (i > j) {
                        lower[i * n + j] = both[i * n + j];
                    } else {
                        upper[i * n + j] = both[i * n + j];
                        lower[i * n + j] = i == j ? 1 : 0;
                    }
                }
            }
            for (int i = 0; i < n; i++) {
                for (int j = 0; j < n; j++) {
                    double kept = a[i * n + j];
                    a[i * n + j] = a[pivots[i] * n + j];
                    a[pivots[i] * n + j] = kept;
                }
            }
            assertClose(naive(lower, false, upper, false, m, n, n), a);
        }
        assertThat(dense.lu(new double[4], 2, 2, new int[2])).isFalse();
    }

    @Test
    void triangularSystemsAreSolved() {
        int n = 9;
        double[] t = random(n * n, 3);
        for (int i = 0; i < n; i++) {
            t[i * n + i] += 4;
        }
        for (int choice = 0; choice < 8; choice++) {
            boolean lower = (choice & 1) != 0;
            boolean unit = (choice & 2) != 0;
            boolean transposed = (choice & 4) != 0;
            double[] meant = t.clone();
            for (int i = 0; i < n; i++) {
                for (int j = 0; j < n; j++) {
                    boolean counts = lower ? j <= i : j >= i;
                    meant[i * n + j] = i == j && unit ? 1 : counts ? t[i * n + j] : 0;
                }
            }
            double[] b = random(n * 2, choice);
            double[] x = b.clone();
            dense.solveTriangular(t, n, lower, unit, transposed, x, 2);
            assertThat(naive(meant, transposed, x, false, n, n, 2)).containsExactly(b, within(1e-6));
        }
    }
}
