package io.akkord.array.internal.tile;

/**
 * Functions of complex numbers, with the branch cuts of C99 and NumPy. Each writes its real part to a place and its imaginary
 * part behind it, which may be where an argument lies.
 */
final class ComplexMath {

    /** Whole exponents below this are worked out by products. */
    private static final int MOST_FACTORS = 100;
    /** Near here e to the power of a number leaves the range of doubles. */
    static final double LARGE = 700;
    /** Exponents beyond which squares leave the range of doubles, or their sums lose digits. */
    private static final int FAR = 500;

    private ComplexMath() {}

    static void put(double real, double imaginary, double[] to, int at) {
        to[at] = real;
        to[at + 1] = imaginary;
    }

    static void conjugate(double x, double y, double[] to, int at) {
        put(x, -y, to, at);
    }

    static void multiply(double a, double b, double c, double d, double[] to, int at) {
        put(a * c - b * d, a * d + b * c, to, at);
    }

    /** Scaled by the greater part of the divisor (Smith 1962), so that nothing overflows on the way. */
    static void divide(double a, double b, double c, double d, double[] to, int at) {
        if (c == 0 && d == 0) {
            put(a / Math.abs(c), b / Math.abs(c), to, at);
        } else if (Math.abs(c) >= Math.abs(d)) {
            double ratio = d / c;
            double scale = 1 / (c + d * ratio);
            put((a + b * ratio) * scale, (b - a * ratio) * scale, to, at);
        } else {
            double ratio = c / d;
            double scale = 1 / (d + c * ratio);
            put((a * ratio + b) * scale, (b * ratio - a) * scale, to, at);
        }
    }

    static void reciprocal(double x, double y, double[] to, int at) {
        boolean nothing = x == 0 && y == 0;
        divide(nothing ? Double.NaN : 1, 0, x, y, to, at);
    }

    /** Small whole exponents by products, which are exact where they can be; 0 to a power of positive real part is 0. */
    static void power(double a, double b, double c, double d, double[] to, int at) {
        if (a == 0 && b == 0 && !(c == 0 && d == 0)) {
            double nothing = c > 0 ? 0 : Double.NaN;
            put(nothing, nothing, to, at);
        } else if (d == 0 && c == Math.rint(c) && Math.abs(c) < MOST_FACTORS) {
            products(a, b, (int) c, to, at);
        } else {
            log(a, b, to, at);
            multiply(to[at], to[at + 1], c, d, to, at);
            exp(to[at], to[at + 1], to, at);
        }
    }

    private static void products(double a, double b, int exponent, double[] to, int at) {
        double[] result = {1, 0};
        double[] square = {a, b};
        boolean begun = false;
        for (int rest = Math.abs(exponent); rest > 0; rest >>= 1) {
            if ((rest & 1) == 1 && begun) {
                multiply(result[0], result[1], square[0], square[1], result, 0);
            } else if ((rest & 1) == 1) {
                // Not by way of 1 + 0i, which makes NaN of what is infinite.
                put(square[0], square[1], result, 0);
                begun = true;
            }
            multiply(square[0], square[1], square[0], square[1], square, 0);
        }
        if (exponent < 0) {
            divide(1, 0, result[0], result[1], result, 0);
        }
        put(result[0], result[1], to, at);
    }

    static void exp(double x, double y, double[] to, int at) {
        if (Double.isInfinite(x) && !Double.isFinite(y)) {
            put(x > 0 ? x : 0, x > 0 ? Double.NaN : 0, to, at);
        } else {
            // In two steps, as the whole may be in range where e to the power of x is not.
            double half = Math.exp(x / 2);
            boolean large = x > LARGE;
            double size = large ? half : Math.exp(x);
            double rest = large ? half : 1;
            put(size * Math.cos(y) * rest, y == 0 ? y : size * Math.sin(y) * rest, to, at);
        }
    }

    static void log(double x, double y, double[] to, int at) {
        put(
                logOfSize(Math.max(Math.abs(x), Math.abs(y)), Math.min(Math.abs(x), Math.abs(y))),
                Math.atan2(y, x),
                to,
                at);
    }

    private static double logOfSize(double large, double small) {
        double size = Math.hypot(large, small);
        if (size > 0.5 && size < 2) {
            // Near the unit circle the size has lost what the logarithm is made of.
            double first = large * large;
            double second = small * small;
            double lost = Math.fma(large, large, -first) + Math.fma(small, small, -second);
            return 0.5 * Math.log1p((first - 1) + second + lost);
        }
        int exponent = large > 0 && large < Double.POSITIVE_INFINITY ? Math.getExponent(large) : 0;
        return Math.abs(exponent) < FAR
                ? Math.log(size)
                : Math.log(Math.hypot(Math.scalb(large, -exponent), Math.scalb(small, -exponent)))
                        + exponent * Math.log(2);
    }

    static void sqrt(double x, double y, double[] to, int at) {
        double large = Math.max(Math.abs(x), Math.abs(y));
        if (large == 0 || Double.isInfinite(y)) {
            put(Math.abs(y), y, to, at);
            return;
        }
        int exponent = Double.isFinite(large) ? Math.getExponent(large) : 0;
        int half = Math.abs(exponent) < FAR ? 0 : exponent / 2;
        double real = Math.scalb(x, -2 * half);
        double imaginary = Math.scalb(y, -2 * half);
        double root = Math.sqrt((Math.abs(real) + Math.hypot(real, imaginary)) / 2);
        double other = Math.abs(imaginary) / (2 * root);
        put(Math.scalb(x >= 0 ? root : other, half), Math.copySign(Math.scalb(x >= 0 ? other : root, half), y), to, at);
    }
}
