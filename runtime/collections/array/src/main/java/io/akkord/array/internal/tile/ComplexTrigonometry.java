package io.akkord.array.internal.tile;

/**
 * Trigonometric and hyperbolic functions of complex numbers, with the values that C99 gives at zeros and at infinity. Each writes
 * its parts as {@link ComplexMath} does.
 */
final class ComplexTrigonometry {

    /** From here on the hyperbolic tangent is 1 but for what no double tells. */
    private static final double FLAT = 22;

    private ComplexTrigonometry() {}

    /** The hyperbolic sine of x times a part that is at most 1: where the sine is too large, the product may not be. */
    private static double sineTimes(double x, double part) {
        if (x == 0) {
            return Double.isNaN(part) ? x : x * part;
        }
        if (part == 0) {
            return x < 0 ? -part : part;
        }
        return Math.abs(x) < ComplexMath.LARGE ? Math.sinh(x) * part : grown(x, x < 0 ? -part : part);
    }

    private static double cosineTimes(double x, double part) {
        if (part == 0) {
            return part;
        }
        return Math.abs(x) < ComplexMath.LARGE ? Math.cosh(x) * part : grown(x, part);
    }

    private static double grown(double x, double part) {
        double half = Math.exp(Math.abs(x) / 2);
        return half * part / 2 * half;
    }

    static void sinh(double x, double y, double[] to, int at) {
        boolean endless = Double.isInfinite(x) && !Double.isFinite(y);
        ComplexMath.put(endless ? Math.abs(x) : sineTimes(x, Math.cos(y)), cosineTimes(x, Math.sin(y)), to, at);
    }

    static void cosh(double x, double y, double[] to, int at) {
        boolean endless = Double.isInfinite(x) && !Double.isFinite(y);
        ComplexMath.put(endless ? Math.abs(x) : cosineTimes(x, Math.cos(y)), sineTimes(x, Math.sin(y)), to, at);
    }

    /** By Kahan's formula (1987). */
    static void tanh(double x, double y, double[] to, int at) {
        if (Double.isInfinite(x)) {
            ComplexMath.put(Math.copySign(1, x), Math.copySign(0, Double.isFinite(y) ? Math.sin(2 * y) : y), to, at);
            return;
        }
        if (Math.abs(x) > FLAT && Double.isFinite(y)) {
            ComplexMath.put(Math.copySign(1, x), 4 * Math.sin(y) * Math.cos(y) * Math.exp(-2 * Math.abs(x)), to, at);
            return;
        }
        double tangent = Math.tan(y);
        double beta = 1 + tangent * tangent;
        double sine = Math.sinh(x);
        double below = 1 + beta * sine * sine;
        double real = beta * Math.sqrt(1 + sine * sine) * sine / below;
        ComplexMath.put(x == 0 ? x : real, y == 0 ? y : tangent / below, to, at);
    }

    /** With the parts exchanged: sin(x + iy) is i sinh(y + ix), conjugated. */
    static void sin(double x, double y, double[] to, int at) {
        sinh(y, x, to, at);
        ComplexMath.put(to[at + 1], to[at], to, at);
    }

    static void cos(double x, double y, double[] to, int at) {
        cosh(-y, x, to, at);
    }

    /** As {@link #sin}. */
    static void tan(double x, double y, double[] to, int at) {
        tanh(y, x, to, at);
        ComplexMath.put(to[at + 1], to[at], to, at);
    }
}
