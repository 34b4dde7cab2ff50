package io.akkord.array.programs;

import io.akkord.array.Chunked;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.array.Fourier;
import io.akkord.array.Linear;
import io.akkord.array.Products;
import java.util.List;
import java.util.function.Predicate;

final class LinearOperations {

    private static final Predicate<Chunked> SQUARE =
            x -> x.rank() == 2 && x.shape()[0] == x.shape()[1] && x.shape()[0] > 0 && x.dtype() != DType.COMPLEX;
    private static final Predicate<Chunked> TALL =
            x -> x.rank() == 2 && x.shape()[0] >= x.shape()[1] && x.shape()[1] > 0 && x.dtype() != DType.COMPLEX;
    private static final Predicate<Chunked> FILLED = x -> x.rank() > 0 && x.size() > 0;

    private LinearOperations() {}

    static void addTo(Catalogue all) {
        products(all);
        systems(all);
        decompositions(all);
        transforms(all);
    }

    private static void products(Catalogue all) {
        String off = "dotted(x, y, %s)";
        all.add(new Operation(
                "matmul",
                "x @ y",
                off.formatted("np.matmul"),
                Catalogue.AXES,
                List.of(Drawn::factor),
                Drawn::nothing,
                (arrays, p) -> arrays.get(0).matmul(arrays.get(1))));
        all.add(new Operation(
                "dot",
                "np.matmul(x, y)",
                off.formatted("np.matmul"),
                Catalogue.AXES,
                List.of(Drawn::factor),
                Drawn::nothing,
                (arrays, p) -> Products.dot(arrays.get(0), arrays.get(1))));
        all.add(new Operation(
                "outer",
                "np.outer(x, y)",
                off.formatted("np.outer"),
                x -> x.size() < 50,
                List.of(Drawn::same),
                Drawn::nothing,
                (arrays, p) -> Products.outer(arrays.get(0), arrays.get(1))));
        String letters = "lambda a, b: np.einsum('%s', a, b)";
        for (String sum : List.of("ij,ij->j", "ij,ij->", "ij,ij->ij", "ij,ij->ji", "ij,ik->kj", "ij,kj->i")) {
            all.add(new Operation(
                    "einsum." + sum.replace(",", ".").replace("->", "."),
                    "np.einsum('" + sum + "', x, y)",
                    off.formatted(letters.formatted(sum) + (sum.endsWith("kj->i") ? ", True" : "")),
                    Catalogue.MATRIX,
                    List.of(Drawn::same),
                    Drawn::nothing,
                    (arrays, p) -> Products.einsum(sum, arrays.get(0), arrays.get(1))));
        }
        all.add(new Operation(
                "tensordot",
                "np.tensordot(x, y, ([0, -1], [0, -1]))",
                off.formatted("lambda a, b: np.tensordot(a, b, ([0, -1], [0, -1]))"),
                x -> x.rank() >= 2,
                List.of(Drawn::same),
                Drawn::nothing,
                (arrays, p) -> Products.tensordot(arrays.get(0), new int[] {0, -1}, arrays.get(1), new int[] {0, -1})));
    }

    private static void systems(Catalogue all) {
        all.add(new Operation(
                "solve",
                "solved(x, y)",
                "systems(x, y, r)",
                SQUARE,
                List.of(Drawn::rightHandSide),
                Drawn::nothing,
                (arrays, p) -> Linear.solve(arrays.get(0), arrays.get(1).real())));
        all.unary("inverse", "solved(x, np.eye(len(x)))", "systems(x, 1, r)", SQUARE, Linear::inverse);
        all.add(new Operation(
                "solve_triangular",
                "solved(triangle(x), y)",
                "systems(triangle(x), y, r)",
                SQUARE,
                List.of(Drawn::rightHandSide),
                Drawn::nothing,
                (arrays, p) -> {
                    Chunked x = arrays.get(0);
                    Chunked triangle =
                            Linear.tril(x, -1).plus(Create.eye(x.shape()[0]).times(9));
                    return Linear.solveTriangular(triangle, arrays.get(1).real(), true);
                }));
        all.unary("determinant", "np.linalg.det(f8(x))", "determinants(x)", SQUARE, Linear::determinant);
        all.add(new Operation(
                "least_squares",
                "least(x, y)",
                "systems(x, y, r, 2)",
                TALL,
                List.of(Drawn::rightHandSide),
                Drawn::nothing,
                (arrays, p) -> Linear.leastSquares(arrays.get(0), arrays.get(1).real())));
    }

    private static void decompositions(Catalogue all) {
        all.unary("qr", "f8(x)", "norms(x)", TALL, x -> {
            Linear.Qr qr = Linear.qr(x);
            return qr.q().matmul(qr.r());
        });
        all.unary("lu", "f8(x)", "norms(x)", SQUARE, x -> {
            Linear.Lu lu = Linear.lu(x);
            Chunked order = lu.permutation().expandDims(1).equalTo(Create.arange(x.shape()[0]));
            return order.astype(DType.DOUBLE).transpose().matmul(lu.lower().matmul(lu.upper()));
        });
        all.unary("svd", "finite(x)", "norms(x)", x -> TALL.test(x) || TALL.test(x.transpose()), x -> {
            Linear.Svd svd = Linear.svd(x);
            return svd.u().times(svd.s()).matmul(svd.vt());
        });
        all.unary(
                "singular",
                "np.linalg.svd(finite(x), compute_uv=False)",
                "norms(x)",
                TALL,
                x -> Linear.svd(x).s());
        all.unary(
                "singular.compressed",
                "np.linalg.svd(finite(x), compute_uv=False)",
                "norms(x) * 10",
                TALL,
                x -> Linear.svdCompressed(x, (int) x.shape()[1], 1).s());
        all.unary(
                "cholesky",
                "np.linalg.cholesky(positive(x))",
                "systems(positive(x), positive(x), r)",
                SQUARE,
                x -> Linear.cholesky(x.astype(DType.DOUBLE)
                        .matmul(x.astype(DType.DOUBLE).transpose())
                        .plus(Create.eye(x.shape()[0]))));
    }

    private static void transforms(Catalogue all) {
        all.numbered(
                "fft",
                "np.fft.fft(wide(x), axis=p[0])",
                "waves(x)",
                FILLED,
                Drawn::axis,
                (x, p) -> Fourier.fft(x, p.small(0)));
        all.unary("fftn", "np.fft.fftn(wide(x)).astype('c16')", "waves(x)", x -> x.size() > 0, Fourier::fft);
        all.numbered(
                "ifft",
                "np.fft.ifft(wide(x), axis=p[0])",
                "waves(x)",
                FILLED,
                Drawn::axis,
                (x, p) -> Fourier.ifft(x, p.small(0)));
        all.numbered(
                "rfft",
                "np.fft.rfft(wide(x), axis=p[0])",
                "waves(x)",
                x -> FILLED.test(x) && Catalogue.REAL.test(x),
                Drawn::axis,
                (x, p) -> Fourier.rfft(x, p.small(0)));
        all.numbered(
                "irfft",
                "np.fft.irfft(wide(x), 2 * x.shape[p[0]] - 1, axis=p[0])",
                "waves(x) * 2",
                FILLED,
                Drawn::axis,
                (x, p) -> {
                    int axis = Math.floorMod(p.small(0), x.rank());
                    return Fourier.irfft(x, 2 * x.shape()[axis] - 1, axis);
                });
        all.numbered(
                "shift",
                "np.fft.fftshift(x, axes=p[0])",
                "exact",
                Catalogue.AXES,
                Drawn::axis,
                (x, p) -> Fourier.shift(x, p.small(0)));
        all.numbered(
                "frequencies",
                "np.fft.fftfreq(p[0], p[1])",
                "near(mag(r))",
                Catalogue.ANY,
                (random, x) -> List.of(random.nextInt(1, 12), random.nextDouble(0.1, 3)),
                (x, p) -> Fourier.frequencies(p.whole(0), p.real(1)));
    }
}
