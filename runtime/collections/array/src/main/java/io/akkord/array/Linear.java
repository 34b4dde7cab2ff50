package io.akkord.array;

import io.akkord.array.internal.expr.Diagonals;
import io.akkord.array.internal.expr.Factoring;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.expr.TallSkinny;
import java.util.Arrays;
import java.util.List;

/**
 * Provides lazy, double-precision linear algebra on real chunked matrices. If a method requires a nonsingular or
 * positive definite matrix, the task that detects a violation fails.
 *
 * <pre>{@code
 * Chunked matrix = Create.of(new double[] {2, 0, 0, 4}, 2, 2);
 * double[] solution = Linear.solve(matrix, Create.ones(2)).compute(akkord).doubles();
 * }</pre>
 */
public final class Linear {

    private static final int OVERSAMPLING = 10;

    private Linear() {}

    /**
     * Holds the lazy factors of a QR decomposition.
     *
     * @param q the factor with orthonormal columns
     * @param r the upper triangular factor
     */
    public record Qr(Chunked q, Chunked r) {}

    /**
     * Holds the lazy factors of a singular value decomposition.
     *
     * @param u the left singular vectors as columns
     * @param s the singular values in descending order
     * @param vt the right singular vectors as rows
     */
    public record Svd(Chunked u, Chunked s, Chunked vt) {}

    /**
     * Holds the lazy factors of an LU decomposition. Row {@code i} of the product of the factors equals row
     * {@code permutation[i]} of the matrix.
     *
     * @param permutation the row indices as longs
     * @param lower the lower triangular factor with a unit diagonal
     * @param upper the upper triangular factor
     */
    public record Lu(Chunked permutation, Chunked lower, Chunked upper) {}

    /**
     * Returns the reduced QR decomposition of a tall or square matrix, using a tree over row chunks. Each task holds
     * one row chunk with all columns.
     *
     * @throws IllegalArgumentException if the matrix has more columns than rows
     */
    public static Qr qr(Chunked matrix) {
        TallSkinny tall = TallSkinny.of(matrix.node());
        return new Qr(Chunked.of(tall.q()), Chunked.of(tall.r()));
    }

    /**
     * Returns the reduced singular value decomposition of a matrix with few columns or few rows. Memory usage is the
     * same as for {@link #qr}.
     */
    public static Svd svd(Chunked matrix) {
        requireMatrix(matrix);
        if (matrix.shape()[0] < matrix.shape()[1]) {
            Svd turned = svd(matrix.transpose());
            return new Svd(turned.vt().transpose(), turned.s(), turned.u().transpose());
        }
        TallSkinny tall = TallSkinny.of(matrix.node());
        List<Node> inner = Factoring.svd(tall.r());
        return new Svd(Chunked.of(tall.times(inner.get(0))), Chunked.of(inner.get(1)), Chunked.of(inner.get(2)));
    }

    /**
     * Approximates the {@code k} largest singular values and their vectors for a matrix of any shape.
     *
     * <p>The algorithm uses a random projection and two power iterations (Halko, Martinsson and Tropp, 2011). The
     * result is exact up to rounding if the rank is at most {@code k}.
     */
    public static Svd svdCompressed(Chunked matrix, int k, long seed) {
        requireMatrix(matrix);
        long[] shape = matrix.shape();
        if (k < 1 || k > Math.min(shape[0], shape[1])) {
            throw new IllegalArgumentException("k is " + k + ", but a matrix of shape " + Shapes.text(shape)
                    + " has 1 to " + Math.min(shape[0], shape[1]) + " singular values");
        }
        int width = (int) Math.min(Math.min(shape[0], shape[1]), k + (long) OVERSAMPLING);
        Chunks chunks = Chunks.of(matrix.chunks().lengths(1), new int[] {width});
        Chunked sample = Products.matmul(matrix, Randoms.seeded(seed).normal(chunks, 0, 1));
        for (int i = 0; i < 2; i++) {
            Chunked back = Products.matmul(matrix.transpose(), qr(sample).q());
            sample = Products.matmul(matrix, qr(back).q());
        }
        Chunked q = qr(sample).q();
        Svd small = svd(Products.matmul(matrix.transpose(), q));
        Slice first = Slice.to(k);
        return new Svd(
                Products.matmul(q, small.vt().transpose()).slice(Slice.all(), first),
                small.s().slice(first),
                small.u().transpose().slice(first));
    }

    /**
     * Returns the lower Cholesky factor of a symmetric positive definite matrix, reading only its lower triangle. Each
     * task holds three square chunks.
     */
    public static Chunked cholesky(Chunked matrix) {
        return Chunked.of(Factoring.cholesky(matrix.node()));
    }

    /**
     * Returns the LU decomposition with partial pivoting. Each task holds two panels, each with all rows and the
     * columns of one chunk.
     */
    public static Lu lu(Chunked matrix) {
        Chunked both = Chunked.of(Factoring.lu(matrix.node()));
        Chunks chunks = both.chunks();
        Chunked unit = Create.eye(chunks, 0);
        return new Lu(
                Chunked.of(Factoring.permutation(matrix.node())), tril(both, -1).plus(unit), triu(both, 0));
    }

    /** Returns the solution {@code x} of the square system {@code matrix * x = right}, using LU decomposition. */
    public static Chunked solve(Chunked matrix, Chunked right) {
        return Chunked.of(Factoring.solve(matrix.node(), right.node()));
    }

    /**
     * Returns the solution of a triangular system. Each task holds the entire matrix and some columns of the right-hand
     * side.
     *
     * @param lower true for a lower triangular matrix, or false for an upper triangular matrix
     */
    public static Chunked solveTriangular(Chunked matrix, Chunked right, boolean lower) {
        return Chunked.of(Factoring.solveTriangular(matrix.node(), right.node(), lower, false));
    }

    /**
     * Returns the inverse of a square matrix, using LU decomposition. Prefer {@link #solve} for solving linear systems.
     */
    public static Chunked inverse(Chunked matrix) {
        requireMatrix(matrix);
        return solve(matrix, Create.eye(matrix.chunks(), 0));
    }

    /** Returns the determinant of a square matrix, using LU decomposition. */
    public static Chunked determinant(Chunked matrix) {
        return Chunked.of(Factoring.determinant(matrix.node()));
    }

    /**
     * Returns the {@code x} that minimizes the norm of {@code matrix * x - right}, using QR decomposition. The matrix
     * must be tall and have full rank.
     */
    public static Chunked leastSquares(Chunked matrix, Chunked right) {
        Qr qr = qr(matrix);
        return solveTriangular(qr.r(), Products.dot(qr.q().transpose(), right), false);
    }

    /** Returns the matrix with all elements above the given diagonal set to 0. Diagonal 0 is the main diagonal. */
    public static Chunked tril(Chunked matrix, long diagonal) {
        return Create.index(matrix.chunks(), -2)
                .plus(diagonal)
                .greaterEqual(Create.index(matrix.chunks(), -1))
                .where(matrix, zeros(matrix));
    }

    /** Returns the matrix with all elements below the given diagonal set to 0. Diagonal 0 is the main diagonal. */
    public static Chunked triu(Chunked matrix, long diagonal) {
        return Create.index(matrix.chunks(), -2)
                .plus(diagonal)
                .lessEqual(Create.index(matrix.chunks(), -1))
                .where(matrix, zeros(matrix));
    }

    private static Chunked zeros(Chunked like) {
        return Create.full(like.chunks(), like.dtype(), 0);
    }

    /** Returns the main diagonal of a matrix as a one-dimensional array. */
    public static Chunked diagonal(Chunked matrix) {
        requireMatrix(matrix);
        long n = Math.min(matrix.shape()[0], matrix.shape()[1]);
        Chunked square = matrix.slice(Slice.to(n), Slice.to(n));
        return Chunked.of(Diagonals.diagonal(square.node(), 0, 1));
    }

    private static void requireMatrix(Chunked matrix) {
        if (matrix.rank() != 2) {
            throw new IllegalArgumentException(
                    matrix.rank() + "-dimensional array given. Array must be two-dimensional;" + " its shape is "
                            + Arrays.toString(matrix.shape()));
        }
    }
}
