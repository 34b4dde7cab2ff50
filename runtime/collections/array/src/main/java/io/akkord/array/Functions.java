package io.akkord.array;

import io.akkord.array.internal.expr.Expressions;
import io.akkord.array.internal.tile.Op;

/**
 * Provides lazy elementwise functions. Integers are converted to doubles for functions whose results can be fractional.
 */
public sealed interface Functions extends ArrayOperand permits Chunked {

    /**
     * Returns this array converted to another element type. Conversion to an integer type truncates, and conversion to
     * boolean maps nonzero values to true.
     */
    default Chunked astype(DType type) {
        return Chunked.of(Expressions.cast(node(), type));
    }

    /**
     * Returns the elements of {@code then} where this array is true, and the elements of {@code otherwise} elsewhere.
     */
    default Chunked where(Chunked then, Chunked otherwise) {
        return Chunked.of(Expressions.where(node(), then.node(), otherwise.node()));
    }

    /** Returns the elements of {@code then} where this array is true, and the scalar {@code otherwise} elsewhere. */
    default Chunked where(Chunked then, double otherwise) {
        return Chunked.of(Expressions.where(
                node(),
                then.node(),
                Expressions.scalar(otherwise, then.node().chunks(), then.node().dtype())));
    }

    /** Returns the real part of each element. */
    default Chunked real() {
        return Chunked.of(isComplex() ? Expressions.unary(Op.REAL, node()) : node());
    }

    /** Returns the imaginary part of each element, which is 0 for a real array. */
    default Chunked imaginary() {
        return Chunked.of(
                isComplex()
                        ? Expressions.unary(Op.IMAGINARY, node())
                        : Expressions.constant(node().dtype(), node().chunks(), 0));
    }

    private boolean isComplex() {
        return node().dtype() == DType.COMPLEX;
    }

    /** Returns the complex conjugate of each element. A real array is unchanged. */
    default Chunked conjugate() {
        return Chunked.of(isComplex() ? Expressions.unary(Op.CONJUGATE, node()) : node());
    }

    /** Returns the phase angle of each element in radians, from -π to π. */
    default Chunked angle() {
        return imaginary().arctan2(real());
    }

    /**
     * Returns each element rounded to the given number of decimal places, with ties rounded to even. Integers keep
     * their type.
     */
    default Chunked round(int decimals) {
        return Rounding.round(Chunked.of(node()), decimals);
    }

    /** Returns the negation of each element. */
    default Chunked negative() {
        return Chunked.of(Expressions.unary(Op.NEGATIVE, node()));
    }

    /** Returns the absolute value of each element. */
    default Chunked abs() {
        return Chunked.of(Expressions.unary(Op.ABSOLUTE, node()));
    }

    /** Returns the square of each element. */
    default Chunked square() {
        return Chunked.of(Expressions.unary(Op.SQUARE, node()));
    }

    /** Returns the square root of each element. */
    default Chunked sqrt() {
        return Chunked.of(Expressions.unary(Op.SQRT, node()));
    }

    /** Returns the cube root of each element. */
    default Chunked cbrt() {
        return Chunked.of(Expressions.unary(Op.CBRT, node()));
    }

    /** Returns the exponential of each element. */
    default Chunked exp() {
        return Chunked.of(Expressions.unary(Op.EXP, node()));
    }

    /** Returns {@code exp(x) - 1} for each element {@code x}. */
    default Chunked expm1() {
        return Chunked.of(Expressions.unary(Op.EXPM1, node()));
    }

    /** Returns the natural logarithm of each element. */
    default Chunked log() {
        return Chunked.of(Expressions.unary(Op.LOG, node()));
    }

    /** Returns {@code log(1 + x)} for each element {@code x}. */
    default Chunked log1p() {
        return Chunked.of(Expressions.unary(Op.LOG1P, node()));
    }

    /** Returns the base-2 logarithm of each element. */
    default Chunked log2() {
        return Chunked.of(Expressions.unary(Op.LOG2, node()));
    }

    /** Returns the base-10 logarithm of each element. */
    default Chunked log10() {
        return Chunked.of(Expressions.unary(Op.LOG10, node()));
    }

    /** Returns the sine of each angle in radians. */
    default Chunked sin() {
        return Chunked.of(Expressions.unary(Op.SIN, node()));
    }

    /** Returns the cosine of each angle in radians. */
    default Chunked cos() {
        return Chunked.of(Expressions.unary(Op.COS, node()));
    }

    /** Returns the tangent of each angle in radians. */
    default Chunked tan() {
        return Chunked.of(Expressions.unary(Op.TAN, node()));
    }

    /** Returns the inverse sine, in radians, of each element. */
    default Chunked arcsin() {
        return Chunked.of(Expressions.unary(Op.ARCSIN, node()));
    }

    /** Returns the inverse cosine, in radians, of each element. */
    default Chunked arccos() {
        return Chunked.of(Expressions.unary(Op.ARCCOS, node()));
    }

    /** Returns the inverse tangent, in radians, of each element. */
    default Chunked arctan() {
        return Chunked.of(Expressions.unary(Op.ARCTAN, node()));
    }

    /** Returns the hyperbolic sine of each element. */
    default Chunked sinh() {
        return Chunked.of(Expressions.unary(Op.SINH, node()));
    }

    /** Returns the hyperbolic cosine of each element. */
    default Chunked cosh() {
        return Chunked.of(Expressions.unary(Op.COSH, node()));
    }

    /** Returns the hyperbolic tangent of each element. */
    default Chunked tanh() {
        return Chunked.of(Expressions.unary(Op.TANH, node()));
    }

    /** Returns each element rounded down to an integer value. */
    default Chunked floor() {
        return Chunked.of(Expressions.unary(Op.FLOOR, node()));
    }

    /** Returns each element rounded up to an integer value. */
    default Chunked ceil() {
        return Chunked.of(Expressions.unary(Op.CEIL, node()));
    }

    /** Returns each element rounded to the nearest integer value, with ties rounded to even. */
    default Chunked rint() {
        return Chunked.of(Expressions.unary(Op.RINT, node()));
    }

    /** Returns each element rounded toward zero. */
    default Chunked trunc() {
        return Chunked.of(Expressions.unary(Op.TRUNC, node()));
    }

    /** Returns the sign of each element. */
    default Chunked sign() {
        return Chunked.of(Expressions.unary(Op.SIGN, node()));
    }

    /** Returns the reciprocal of each element. */
    default Chunked reciprocal() {
        return Chunked.of(Expressions.unary(Op.RECIPROCAL, node()));
    }

    /** Returns a boolean array that is true where an element is NaN. */
    default Chunked isNaN() {
        return Chunked.of(Expressions.unary(Op.ISNAN, node()));
    }

    /** Returns a boolean array that is true where an element is infinite. */
    default Chunked isInfinite() {
        return Chunked.of(Expressions.unary(Op.ISINF, node()));
    }

    /** Returns a boolean array that is true where an element is neither infinite nor NaN. */
    default Chunked isFinite() {
        return Chunked.of(Expressions.unary(Op.ISFINITE, node()));
    }

    /** Returns the logical negation of each element. */
    default Chunked not() {
        return Chunked.of(Expressions.unary(Op.LOGICAL_NOT, node()));
    }

    /** Returns the bitwise complement of each element. */
    default Chunked invert() {
        return Chunked.of(Expressions.unary(Op.INVERT, node()));
    }
}
