package io.akkord.array;

import static io.akkord.array.ArrayOperand.nodeOf;

import io.akkord.array.internal.expr.Expressions;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.tile.Op;

/**
 * Provides lazy elementwise arithmetic and comparisons with NumPy's broadcasting rules. As in NumPy 2, an integer
 * scalar preserves the type of an int array, and any scalar preserves the type of a float array.
 */
public sealed interface Arithmetic extends ArrayOperand permits Chunked {

    /** Returns the elementwise sum of this array and another array. For boolean arrays, the sum is the logical OR. */
    default Chunked plus(Chunked other) {
        return binary(Op.ADD, other.node());
    }

    /** Returns the elementwise sum of this array and a floating-point scalar. */
    default Chunked plus(double number) {
        return binary(
                Op.ADD,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the elementwise sum of this array and an integer scalar. */
    default Chunked plus(long number) {
        return binary(
                Op.ADD,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the result of subtracting another array from this array elementwise. */
    default Chunked minus(Chunked other) {
        return binary(Op.SUBTRACT, other.node());
    }

    /** Returns the result of subtracting a floating-point scalar from this array elementwise. */
    default Chunked minus(double number) {
        return binary(
                Op.SUBTRACT,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the result of subtracting an integer scalar from this array elementwise. */
    default Chunked minus(long number) {
        return binary(
                Op.SUBTRACT,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /**
     * Returns the elementwise product of this array and another array. For boolean arrays, the product is the logical
     * AND.
     */
    default Chunked times(Chunked other) {
        return binary(Op.MULTIPLY, other.node());
    }

    /** Returns the elementwise product of this array and a floating-point scalar. */
    default Chunked times(double number) {
        return binary(
                Op.MULTIPLY,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the elementwise product of this array and an integer scalar. */
    default Chunked times(long number) {
        return binary(
                Op.MULTIPLY,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the result of dividing this array by another array elementwise, using floating-point division. */
    default Chunked dividedBy(Chunked other) {
        return binary(Op.DIVIDE, other.node());
    }

    /**
     * Returns the result of dividing this array by a floating-point scalar elementwise, using floating-point division.
     */
    default Chunked dividedBy(double number) {
        return binary(
                Op.DIVIDE,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the result of dividing this array by an integer scalar elementwise, using floating-point division. */
    default Chunked dividedBy(long number) {
        return binary(
                Op.DIVIDE,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /**
     * Returns the result of dividing this array by another array elementwise and rounding down. Integer division by 0
     * yields 0.
     */
    default Chunked floorDividedBy(Chunked other) {
        return binary(Op.FLOOR_DIVIDE, other.node());
    }

    /**
     * Returns the result of dividing this array by a floating-point scalar elementwise and rounding down. Integer
     * division by 0 yields 0.
     */
    default Chunked floorDividedBy(double number) {
        return binary(
                Op.FLOOR_DIVIDE,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /**
     * Returns the result of dividing this array by an integer scalar elementwise and rounding down. Integer division by
     * 0 yields 0.
     */
    default Chunked floorDividedBy(long number) {
        return binary(
                Op.FLOOR_DIVIDE,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /**
     * Returns the elementwise remainder of dividing this array by another array. The remainder has the sign of the
     * divisor.
     */
    default Chunked mod(Chunked other) {
        return binary(Op.MOD, other.node());
    }

    /**
     * Returns the elementwise remainder of dividing this array by a floating-point scalar. The remainder has the sign
     * of the divisor.
     */
    default Chunked mod(double number) {
        return binary(
                Op.MOD,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /**
     * Returns the elementwise remainder of dividing this array by an integer scalar. The remainder has the sign of the
     * divisor.
     */
    default Chunked mod(long number) {
        return binary(
                Op.MOD,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns this array raised elementwise to the power of another array. */
    default Chunked power(Chunked other) {
        return binary(Op.POWER, other.node());
    }

    /** Returns this array raised elementwise to the power of a floating-point scalar. */
    default Chunked power(double number) {
        return binary(
                Op.POWER,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns this array raised elementwise to the power of an integer scalar. */
    default Chunked power(long number) {
        return binary(
                Op.POWER,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the elementwise minimum of this array and another array, propagating NaN. */
    default Chunked minimum(Chunked other) {
        return binary(Op.MINIMUM, other.node());
    }

    /** Returns the elementwise minimum of this array and a floating-point scalar, propagating NaN. */
    default Chunked minimum(double number) {
        return binary(
                Op.MINIMUM,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the elementwise minimum of this array and an integer scalar, propagating NaN. */
    default Chunked minimum(long number) {
        return binary(
                Op.MINIMUM,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the elementwise maximum of this array and another array, propagating NaN. */
    default Chunked maximum(Chunked other) {
        return binary(Op.MAXIMUM, other.node());
    }

    /** Returns the elementwise maximum of this array and a floating-point scalar, propagating NaN. */
    default Chunked maximum(double number) {
        return binary(
                Op.MAXIMUM,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the elementwise maximum of this array and an integer scalar, propagating NaN. */
    default Chunked maximum(long number) {
        return binary(
                Op.MAXIMUM,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is less than another array. */
    default Chunked less(Chunked other) {
        return binary(Op.LESS, other.node());
    }

    /** Returns a boolean array that is true where this array is less than a floating-point scalar. */
    default Chunked less(double number) {
        return binary(
                Op.LESS,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is less than an integer scalar. */
    default Chunked less(long number) {
        return binary(
                Op.LESS,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is less than or equal to another array. */
    default Chunked lessEqual(Chunked other) {
        return binary(Op.LESS_EQUAL, other.node());
    }

    /** Returns a boolean array that is true where this array is less than or equal to a floating-point scalar. */
    default Chunked lessEqual(double number) {
        return binary(
                Op.LESS_EQUAL,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is less than or equal to an integer scalar. */
    default Chunked lessEqual(long number) {
        return binary(
                Op.LESS_EQUAL,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is greater than another array. */
    default Chunked greater(Chunked other) {
        return binary(Op.GREATER, other.node());
    }

    /** Returns a boolean array that is true where this array is greater than a floating-point scalar. */
    default Chunked greater(double number) {
        return binary(
                Op.GREATER,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is greater than an integer scalar. */
    default Chunked greater(long number) {
        return binary(
                Op.GREATER,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is greater than or equal to another array. */
    default Chunked greaterEqual(Chunked other) {
        return binary(Op.GREATER_EQUAL, other.node());
    }

    /** Returns a boolean array that is true where this array is greater than or equal to a floating-point scalar. */
    default Chunked greaterEqual(double number) {
        return binary(
                Op.GREATER_EQUAL,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is greater than or equal to an integer scalar. */
    default Chunked greaterEqual(long number) {
        return binary(
                Op.GREATER_EQUAL,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is equal to another array. */
    default Chunked equalTo(Chunked other) {
        return binary(Op.EQUAL, other.node());
    }

    /** Returns a boolean array that is true where this array is equal to a floating-point scalar. */
    default Chunked equalTo(double number) {
        return binary(
                Op.EQUAL,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is equal to an integer scalar. */
    default Chunked equalTo(long number) {
        return binary(
                Op.EQUAL,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is not equal to another array. */
    default Chunked notEqualTo(Chunked other) {
        return binary(Op.NOT_EQUAL, other.node());
    }

    /** Returns a boolean array that is true where this array is not equal to a floating-point scalar. */
    default Chunked notEqualTo(double number) {
        return binary(
                Op.NOT_EQUAL,
                Expressions.scalar(number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns a boolean array that is true where this array is not equal to an integer scalar. */
    default Chunked notEqualTo(long number) {
        return binary(
                Op.NOT_EQUAL,
                Expressions.wholeScalar(
                        number, nodeOf(this).chunks(), nodeOf(this).dtype()));
    }

    /** Returns the elementwise AND, which is bitwise for integers and logical for booleans. */
    default Chunked and(Chunked other) {
        return binary(Op.AND, other.node());
    }

    /** Returns the elementwise OR, which is bitwise for integers and logical for booleans. */
    default Chunked or(Chunked other) {
        return binary(Op.OR, other.node());
    }

    /** Returns the elementwise exclusive OR, which is bitwise for integers and logical for booleans. */
    default Chunked xor(Chunked other) {
        return binary(Op.XOR, other.node());
    }

    /**
     * Returns the angle in radians of each point whose y coordinate is in this array and whose x coordinate is in
     * {@code other}.
     */
    default Chunked arctan2(Chunked other) {
        return binary(Op.ARCTAN2, other.node());
    }

    /** Returns the elementwise square root of the sum of the squares of both arrays. */
    default Chunked hypot(Chunked other) {
        return binary(Op.HYPOT, other.node());
    }

    /** Returns each element shifted left by the corresponding number of bits in {@code other}. */
    default Chunked shiftLeft(Chunked other) {
        return binary(Op.LEFT_SHIFT, other.node());
    }

    /** Returns each element shifted right by the corresponding number of bits in {@code other}, preserving the sign. */
    default Chunked shiftRight(Chunked other) {
        return binary(Op.RIGHT_SHIFT, other.node());
    }

    /** Returns the matrix product of this array and another array, as defined by {@link Products#matmul}. */
    default Chunked matmul(Chunked other) {
        return Products.matmul(Chunked.of(nodeOf(this)), other);
    }

    /** Returns this array with every element clamped to the range from {@code least} to {@code most}. */
    default Chunked clip(double least, double most) {
        return maximum(least).minimum(most);
    }

    private Chunked binary(Op op, Node other) {
        return Chunked.of(Expressions.binary(Expressions.forBooleans(op, nodeOf(this), other), nodeOf(this), other));
    }
}
