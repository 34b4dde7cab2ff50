package io.akkord.array;

import static io.akkord.array.ArrayOperand.nodeOf;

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
        return Chunked.of(Expressions.cast(nodeOf(this), type));
    }

    /**
     * Returns the elements of {@code then} where this array is true, and the elements of {@code otherwise} elsewhere,
     * like {@code np.where(this, then, otherwise)}.
     *
     * @throws IllegalArgumentException if this array is not boolean
     */
    default Chunked where(Chunked then, Chunked otherwise) {
        return Chunked.of(Expressions.where(nodeOf(this), then.node(), otherwise.node()));
    }

    /** Returns the elements of {@code then} where this array is true, and the scalar {@code otherwise} elsewhere. */
    default Chunked where(Chunked then, double otherwise) {
        return Chunked.of(Expressions.where(
                nodeOf(this),
                then.node(),
                Expressions.scalar(otherwise, then.node().chunks(), then.node().dtype())));
    }

    /** Returns the real part of each element. */
    default Chunked real() {
        return Chunked.of(isComplex() ? Expressions.unary(Op.REAL, nodeOf(this)) : nodeOf(this));
    }

    /** Returns the imaginary part of each element, which is 0 for a real array. */
    default Chunked imaginary() {
        return Chunked.of(
                isComplex()
                        ? Expressions.unary(Op.IMAGINARY, nodeOf(this))
                        : Expressions.constant(
                                nodeOf(this).dtype(), nodeOf(this).chunks(), 0));
    }

    private boolean isComplex() {
        return nodeOf(this).dtype() == DType.COMPLEX;
    }

    /** Returns the complex conjugate of each element. A real array is unchanged. */
    default Chunked conjugate() {
        return Chunked.of(isComplex() ? Expressions.unary(Op.CONJUGATE, nodeOf(this)) : nodeOf(this));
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
        return Rounding.round(Chunked.of(nodeOf(this)), decimals);
    }

    /** Returns the negation of each element. */
    default Chunked negative() {
        return Chunked.of(Expressions.unary(Op.NEGATIVE, nodeOf(this)));
    }

    /** Returns the absolute value of each element. */
    default Chunked abs() {
        return Chunked.of(Expressions.unary(Op.ABSOLUTE, nodeOf(this)));
    }

    /** Returns the square of each element. */
    default Chunked square() {
        return Chunked.of(Expressions.unary(Op.SQUARE, nodeOf(this)));
    }

    /** Returns the square root of each element. */
    default Chunked sqrt() {
        return Chunked.of(Expressions.unary(Op.SQRT, nodeOf(this)));
    }

    /** Returns the cube root of each element. */
    default Chunked cbrt() {
        return Chunked.of(Expressions.unary(Op.CBRT, nodeOf(this)));
    }

    /** Returns the exponential of each element. */
    default Chunked exp() {
        return Chunked.of(Expressions.unary(Op.EXP, nodeOf(this)));
    }

    /** Returns {@code exp(x) - 1} for each element {@code x}. */
    default Chunked expm1() {
        return Chunked.of(Expressions.unary(Op.EXPM1, nodeOf(this)));
    }

    /** Returns the natural logarithm of each element. */
    default Chunked log() {
        return Chunked.of(Expressions.unary(Op.LOG, nodeOf(this)));
    }

    /** Returns {@code log(1 + x)} for each element {@code x}. */
    default Chunked log1p() {
        return Chunked.of(Expressions.unary(Op.LOG1P, nodeOf(this)));
    }

    /** Returns the base-2 logarithm of each element. */
    default Chunked log2() {
        return Chunked.of(Expressions.unary(Op.LOG2, nodeOf(this)));
    }

    /** Returns the base-10 logarithm of each element. */
    default Chunked log10() {
        return Chunked.of(Expressions.unary(Op.LOG10, nodeOf(this)));
    }

    /** Returns the sine of each angle in radians. */
    default Chunked sin() {
        return Chunked.of(Expressions.unary(Op.SIN, nodeOf(this)));
    }

    /** Returns the cosine of each angle in radians. */
    default Chunked cos() {
        return Chunked.of(Expressions.unary(Op.COS, nodeOf(this)));
    }

    /** Returns the tangent of each angle in radians. */
    default Chunked tan() {
        return Chunked.of(Expressions.unary(Op.TAN, nodeOf(this)));
    }

    /** Returns the inverse sine, in radians, of each element. */
    default Chunked arcsin() {
        return Chunked.of(Expressions.unary(Op.ARCSIN, nodeOf(this)));
    }

    /** Returns the inverse cosine, in radians, of each element. */
    default Chunked arccos() {
        return Chunked.of(Expressions.unary(Op.ARCCOS, nodeOf(this)));
    }

    /** Returns the inverse tangent, in radians, of each element. */
    default Chunked arctan() {
        return Chunked.of(Expressions.unary(Op.ARCTAN, nodeOf(this)));
    }

    /** Returns the hyperbolic sine of each element. */
    default Chunked sinh() {
        return Chunked.of(Expressions.unary(Op.SINH, nodeOf(this)));
    }

    /** Returns the hyperbolic cosine of each element. */
    default Chunked cosh() {
        return Chunked.of(Expressions.unary(Op.COSH, nodeOf(this)));
    }

    /** Returns the hyperbolic tangent of each element. */
    default Chunked tanh() {
        return Chunked.of(Expressions.unary(Op.TANH, nodeOf(this)));
    }

    /** Returns each element rounded down to an integer value. */
    default Chunked floor() {
        return Chunked.of(Expressions.unary(Op.FLOOR, nodeOf(this)));
    }

    /** Returns each element rounded up to an integer value. */
    default Chunked ceil() {
        return Chunked.of(Expressions.unary(Op.CEIL, nodeOf(this)));
    }

    /** Returns each element rounded to the nearest integer value, with ties rounded to even. */
    default Chunked rint() {
        return Chunked.of(Expressions.unary(Op.RINT, nodeOf(this)));
    }

    /** Returns each element rounded toward zero. */
    default Chunked trunc() {
        return Chunked.of(Expressions.unary(Op.TRUNC, nodeOf(this)));
    }

    /** Returns the sign of each element. */
    default Chunked sign() {
        return Chunked.of(Expressions.unary(Op.SIGN, nodeOf(this)));
    }

    /** Returns the reciprocal of each element. */
    default Chunked reciprocal() {
        return Chunked.of(Expressions.unary(Op.RECIPROCAL, nodeOf(this)));
    }

    /** Returns a boolean array that is true where an element is NaN. */
    default Chunked isNaN() {
        return Chunked.of(Expressions.unary(Op.ISNAN, nodeOf(this)));
    }

    /** Returns a boolean array that is true where an element is infinite. */
    default Chunked isInfinite() {
        return Chunked.of(Expressions.unary(Op.ISINF, nodeOf(this)));
    }

    /** Returns a boolean array that is true where an element is neither infinite nor NaN. */
    default Chunked isFinite() {
        return Chunked.of(Expressions.unary(Op.ISFINITE, nodeOf(this)));
    }

    /** Returns the logical negation of each element. */
    default Chunked not() {
        return Chunked.of(Expressions.unary(Op.LOGICAL_NOT, nodeOf(this)));
    }

    /** Returns the bitwise complement of each element. */
    default Chunked invert() {
        return Chunked.of(Expressions.unary(Op.INVERT, nodeOf(this)));
    }
}
