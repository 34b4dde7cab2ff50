package io.akkord.array.internal.tile;

import java.util.EnumMap;
import java.util.Map;

/** Which loop does which operation on complex numbers, whose parts lie in turn: sums are those of twice as many doubles. */
final class ComplexLoops {

    /** A function of a number. */
    private interface Unary {
        void apply(double x, double y, double[] to, int at);
    }

    /** A function of two numbers, {@code a + bi} and {@code c + di}. */
    private interface Binary {
        void apply(double a, double b, double c, double d, double[] to, int at);
    }

    /** Something that is no complex number: of the parts of one, or of two. */
    private interface Test {
        boolean holds(double a, double b, double c, double d);
    }

    private ComplexLoops() {}

    static Map<Op, TileLoop> table() {
        Map<Op, TileLoop> loops = new EnumMap<>(Op.class);
        loops.put(Op.ADD, (a, b, c, out, n) -> DoubleLoops.add(a, b, c, out, 2 * n));
        loops.put(Op.SUBTRACT, (a, b, c, out, n) -> DoubleLoops.subtract(a, b, c, out, 2 * n));
        loops.put(Op.NEGATIVE, (a, b, c, out, n) -> DoubleLoops.negative(a, b, c, out, 2 * n));
        loops.put(Op.MULTIPLY, binary(ComplexMath::multiply));
        loops.put(Op.DIVIDE, binary(ComplexMath::divide));
        loops.put(Op.POWER, binary(ComplexMath::power));
        loops.put(Op.SQUARE, unary((x, y, to, at) -> ComplexMath.multiply(x, y, x, y, to, at)));
        loops.put(Op.RECIPROCAL, unary(ComplexMath::reciprocal));
        functions(loops);
        tests(loops);
        loops.put(Op.ABSOLUTE, (a, b, c, out, n) -> {
            for (int i = 0; i < n; i++) {
                out.doubles[i] = Math.hypot(a.doubles[2 * i], a.doubles[2 * i + 1]);
            }
        });
        loops.put(Op.CONJUGATE, unary(ComplexMath::conjugate));
        loops.put(Op.REAL, part(0));
        loops.put(Op.IMAGINARY, part(1));
        return loops;
    }

    private static void functions(Map<Op, TileLoop> loops) {
        loops.put(Op.EXP, unary(ComplexMath::exp));
        loops.put(Op.LOG, unary(ComplexMath::log));
        loops.put(Op.SQRT, unary(ComplexMath::sqrt));
        loops.put(Op.SIN, unary(ComplexTrigonometry::sin));
        loops.put(Op.COS, unary(ComplexTrigonometry::cos));
        loops.put(Op.TAN, unary(ComplexTrigonometry::tan));
        loops.put(Op.SINH, unary(ComplexTrigonometry::sinh));
        loops.put(Op.COSH, unary(ComplexTrigonometry::cosh));
        loops.put(Op.TANH, unary(ComplexTrigonometry::tanh));
    }

    private static void tests(Map<Op, TileLoop> loops) {
        loops.put(Op.EQUAL, test((a, b, c, d) -> a == c && b == d));
        loops.put(Op.NOT_EQUAL, test((a, b, c, d) -> a != c || b != d));
        loops.put(Op.LOGICAL_NOT, test((a, b, c, d) -> a == 0 && b == 0));
        loops.put(Op.ISNAN, test((a, b, c, d) -> Double.isNaN(a) || Double.isNaN(b)));
        loops.put(Op.ISINF, test((a, b, c, d) -> Double.isInfinite(a) || Double.isInfinite(b)));
        loops.put(Op.ISFINITE, test((a, b, c, d) -> Double.isFinite(a) && Double.isFinite(b)));
    }

    private static TileLoop unary(Unary function) {
        return (a, b, c, out, n) -> {
            for (int i = 0; i < 2 * n; i += 2) {
                function.apply(a.doubles[i], a.doubles[i + 1], out.doubles, i);
            }
        };
    }

    private static TileLoop binary(Binary function) {
        return (a, b, c, out, n) -> {
            double[] x = a.doubles;
            double[] y = b.doubles;
            for (int i = 0; i < 2 * n; i += 2) {
                int p = i;
                int q = i;
                function.apply(x[p], x[p + 1], y[q], y[q + 1], out.doubles, i);
            }
        };
    }

    private static TileLoop test(Test test) {
        return (a, b, c, out, n) -> {
            double[] x = a.doubles;
            double[] y = b.doubles;
            for (int i = 0; i < n; i++) {
                int p = 2 * i;
                int q = 2 * i;
                out.longs[i] = test.holds(x[p], x[p + 1], y[q], y[q + 1]) ? 1 : 0;
            }
        };
    }

    private static TileLoop part(int which) {
        return (a, b, c, out, n) -> {
            for (int i = 0; i < n; i++) {
                out.doubles[i] = a.doubles[2 * i + which];
            }
        };
    }

    /** Of two arrays of doubles. */
    static void join(Tile a, Tile b, Tile c, Tile out, int n) {
        for (int i = 0; i < n; i++) {
            out.doubles[2 * i] = a.doubles[i];
            out.doubles[2 * i + 1] = b.doubles[i];
        }
    }

    static void copy(Tile a, Tile b, Tile c, Tile out, int n) {
        System.arraycopy(a.doubles, 0, out.doubles, 0, 2 * n);
    }

    /** Of doubles. */
    static void widen(Tile a, Tile b, Tile c, Tile out, int n) {
        for (int i = 0; i < n; i++) {
            out.doubles[2 * i] = a.doubles[i];
            out.doubles[2 * i + 1] = 0;
        }
    }

    static void toBooleans(Tile a, Tile b, Tile c, Tile out, int n) {
        for (int i = 0; i < n; i++) {
            out.longs[i] = a.doubles[2 * i] != 0 || a.doubles[2 * i + 1] != 0 ? 1 : 0;
        }
    }

    static void where(Tile a, Tile b, Tile c, Tile out, int n) {
        for (int i = 0; i < n; i++) {
            Tile from = a.longs[i] != 0 ? b : c;
            out.doubles[2 * i] = from.doubles[2 * i];
            out.doubles[2 * i + 1] = from.doubles[2 * i + 1];
        }
    }
}
