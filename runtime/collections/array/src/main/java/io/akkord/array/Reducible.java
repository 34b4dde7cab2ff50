package io.akkord.array;

import static io.akkord.array.ArrayOperand.nodeOf;

import io.akkord.array.internal.expr.Expressions;
import io.akkord.array.internal.expr.Joining;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.expr.Reducing;
import io.akkord.array.internal.kernel.Reduction;
import io.akkord.array.internal.tile.Op;

/**
 * Provides lazy reductions over the given axes, or over all axes if none is given. Negative axes count from the end.
 *
 * <p>Each chunk is reduced in the pass that computes it, and partial results are merged in a fixed order. Results
 * therefore do not depend on task placement. Methods that end in {@code Keep} retain the reduced axes with length 1,
 * like NumPy's {@code keepdims=True}.
 */
public sealed interface Reducible extends ArrayOperand permits Chunked {

    /**
     * Returns the sum over the given axes. Integers and booleans are summed as longs.
     *
     * <p>The sum of no elements is 0, and NaN propagates. Sums of longs wrap around on overflow. Floats are accumulated
     * as doubles and rounded at the end. Chunk sizes can affect rounding, but the number of workers cannot.
     *
     * <pre>{@code
     * Chunked matrix = Create.arange(6).reshape(2, 3);
     * long[] columnSums = matrix.sum(0).compute(akkord).longs(); // [3, 5, 7]
     * }</pre>
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     * @see #nansum
     */
    default Chunked sum(int... axes) {
        return Chunked.of(squeezed(kept(Reduction.SUM, axes), axes));
    }

    /**
     * Returns the {@link #sum}, retaining the reduced axes with length 1.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked sumKeep(int... axes) {
        return Chunked.of(kept(Reduction.SUM, axes));
    }

    /**
     * Returns the product over the given axes. Integers and booleans are multiplied as longs.
     *
     * <p>The product of no elements is 1, and products of longs wrap around on overflow.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     * @see #nanprod
     */
    default Chunked prod(int... axes) {
        return Chunked.of(squeezed(kept(Reduction.PROD, axes), axes));
    }

    /**
     * Returns the minimum over the given axes, propagating NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range, repeated or empty, or the elements are complex
     * @see #nanmin
     */
    default Chunked min(int... axes) {
        return Chunked.of(squeezed(kept(Reduction.MIN, axes), axes));
    }

    /**
     * Returns the maximum over the given axes, propagating NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range, repeated or empty, or the elements are complex
     * @see #nanmax
     */
    default Chunked max(int... axes) {
        return Chunked.of(squeezed(kept(Reduction.MAX, axes), axes));
    }

    /**
     * Returns the {@linkplain #max maximum}, retaining the reduced axes with length 1.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range, repeated or empty, or the elements are complex
     */
    default Chunked maxKeep(int... axes) {
        return Chunked.of(kept(Reduction.MAX, axes));
    }

    /**
     * Returns the arithmetic mean over the given axes.
     *
     * <p>The mean is NaN if there are no elements or any element is NaN. Integers and booleans produce doubles, and
     * other element types are preserved.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     * @see #nanmean
     */
    default Chunked mean(int... axes) {
        return Chunked.of(squeezed(meanKeep(axes).node(), axes));
    }

    /**
     * Returns the {@link #mean}, retaining the reduced axes with length 1.
     *
     * <p>The result broadcasts against this array, so {@code x.minus(x.meanKeep(1))} centers each row of a matrix.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked meanKeep(int... axes) {
        DType type = nodeOf(this).dtype().floating();
        // A sum of longs may wrap around where their mean does not.
        Node summands =
                nodeOf(this).dtype() == DType.LONG ? Expressions.cast(nodeOf(this), DType.DOUBLE) : nodeOf(this);
        Chunked sum = Chunked.of(Reducing.reduce(
                summands, Reduction.SUM, chosen(axes), summands.dtype().wide(), 0));
        return sum.astype(type.wide()).dividedBy((double) reducedCount(axes)).astype(type);
    }

    /**
     * Returns the population variance over the given axes.
     *
     * <p>The divisor is the number of elements, as in NumPy. Use {@code variance(1, axes)} for the sample variance.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     * @see #nanvar
     */
    default Chunked var(int... axes) {
        return variance(0, axes);
    }

    /**
     * Returns the variance with the divisor {@code n - ddof}, where {@code n} is the number of reduced elements.
     *
     * <p>The result is NaN if the divisor is not positive.
     *
     * @param ddof the delta degrees of freedom: 0 for the population variance, or 1 for the sample variance
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked variance(double ddof, int... axes) {
        DType type = nodeOf(this).dtype().floating();
        if (type == DType.COMPLEX) {
            Chunked self = Chunked.of(nodeOf(this));
            return self.real().variance(ddof, axes).plus(self.imaginary().variance(ddof, axes));
        }
        return Chunked.of(squeezed(Reducing.reduce(nodeOf(this), Reduction.MOMENTS, chosen(axes), type, ddof), axes));
    }

    /**
     * Returns the population standard deviation over the given axes.
     *
     * <p>The divisor is the number of elements, as in NumPy. Use {@code variance(1, axes).sqrt()} for the sample
     * standard deviation.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     * @see #nanstd
     */
    default Chunked std(int... axes) {
        return var(axes).sqrt();
    }

    /**
     * Returns a boolean array that indicates whether any element along the given axes is nonzero.
     *
     * <p>Reducing an empty axis produces false.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked any(int... axes) {
        Node truth = Expressions.cast(nodeOf(this), DType.BOOLEAN);
        return Chunked.of(squeezed(Reducing.reduce(truth, Reduction.SUM, chosen(axes), DType.BOOLEAN, 0), axes));
    }

    /**
     * Returns a boolean array that indicates whether all elements along the given axes are nonzero.
     *
     * <p>Reducing an empty axis produces true.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked all(int... axes) {
        Node truth = Expressions.cast(nodeOf(this), DType.BOOLEAN);
        return Chunked.of(squeezed(Reducing.reduce(truth, Reduction.PROD, chosen(axes), DType.BOOLEAN, 0), axes));
    }

    /**
     * Returns the number of nonzero elements along the given axes.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked countNonzero(int... axes) {
        return Chunked.of(Expressions.cast(nodeOf(this), DType.BOOLEAN)).sum(axes);
    }

    /**
     * Returns the index of the first minimum along one axis, or in the flattened array if no axis is given.
     *
     * <p>If the elements include NaN, the result is the index of the first NaN, as in NumPy.
     *
     * @param axis at most one axis, counted from the end if negative
     * @return a lazy array of zero-based indices of type long
     * @throws IllegalArgumentException if several axes are given, the axis is out of range or empty, or the elements
     *     are complex
     */
    default Chunked argmin(int... axis) {
        return extremum(Reduction.ARGMIN, axis);
    }

    /**
     * Returns the index of the first maximum along one axis, or in the flattened array if no axis is given.
     *
     * <p>If the elements include NaN, the result is the index of the first NaN, as in NumPy.
     *
     * @param axis at most one axis, counted from the end if negative
     * @return a lazy array of zero-based indices of type long
     * @throws IllegalArgumentException if several axes are given, the axis is out of range or empty, or the elements
     *     are complex
     */
    default Chunked argmax(int... axis) {
        return extremum(Reduction.ARGMAX, axis);
    }

    /**
     * Returns the Euclidean norm over the given axes.
     *
     * <p>Over both axes of a matrix, the result is the Frobenius norm.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked norm(int... axes) {
        Chunked self =
                Chunked.of(Expressions.cast(nodeOf(this), nodeOf(this).dtype().floating()));
        return self.abs().square().sum(axes).sqrt();
    }

    /**
     * Returns the sum over the given axes, ignoring NaN.
     *
     * <p>The sum is 0 if all reduced elements are NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked nansum(int... axes) {
        return Chunked.of(withoutNaN(0)).sum(axes);
    }

    /**
     * Returns the product over the given axes, ignoring NaN.
     *
     * <p>The product is 1 if all reduced elements are NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked nanprod(int... axes) {
        return Chunked.of(withoutNaN(1)).prod(axes);
    }

    /**
     * Returns the mean over the given axes, ignoring NaN.
     *
     * <p>The result is NaN if all reduced elements are NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked nanmean(int... axes) {
        if (nodeOf(this).dtype().isWhole()) {
            return mean(axes);
        }
        return nansum(axes)
                .dividedBy(numbers().sum(axes).astype(nodeOf(this).dtype().floating()));
    }

    /**
     * Returns the minimum over the given axes, ignoring NaN unless all reduced elements are NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range, repeated or empty, or the elements are complex
     */
    default Chunked nanmin(int... axes) {
        if (nodeOf(this).dtype().isWhole()) {
            return min(axes);
        }
        return numbers()
                .any(axes)
                .where(Chunked.of(withoutNaN(Double.POSITIVE_INFINITY)).min(axes), Double.NaN);
    }

    /**
     * Returns the maximum over the given axes, ignoring NaN unless all reduced elements are NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range, repeated or empty, or the elements are complex
     */
    default Chunked nanmax(int... axes) {
        if (nodeOf(this).dtype().isWhole()) {
            return max(axes);
        }
        return numbers()
                .any(axes)
                .where(Chunked.of(withoutNaN(Double.NEGATIVE_INFINITY)).max(axes), Double.NaN);
    }

    /**
     * Returns the population variance over the given axes, ignoring NaN.
     *
     * <p>The result is NaN if all reduced elements are NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked nanvar(int... axes) {
        if (nodeOf(this).dtype().isWhole()) {
            return var(axes);
        }
        Chunked self = Chunked.of(nodeOf(this));
        Chunked count = numbers().sumKeep(axes).astype(DType.DOUBLE);
        Chunked mean = Chunked.of(withoutNaN(0)).sumKeep(axes).dividedBy(count);
        Chunked distances = numbers().where(self.minus(mean).abs().square(), 0);
        return distances
                .sum(axes)
                .dividedBy(numbers().sum(axes).astype(DType.DOUBLE))
                .astype(nodeOf(this).dtype() == DType.FLOAT ? DType.FLOAT : DType.DOUBLE);
    }

    /**
     * Returns the population standard deviation over the given axes, ignoring NaN.
     *
     * <p>The result is NaN if all reduced elements are NaN.
     *
     * @param axes the axes to reduce, or none for all axes; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or repeated
     */
    default Chunked nanstd(int... axes) {
        return nanvar(axes).sqrt();
    }

    private Chunked numbers() {
        return Chunked.of(Expressions.unary(Op.LOGICAL_NOT, Expressions.unary(Op.ISNAN, nodeOf(this))));
    }

    private Node withoutNaN(double instead) {
        if (nodeOf(this).dtype().isWhole()) {
            return nodeOf(this);
        }
        return Expressions.where(
                Expressions.unary(Op.ISNAN, nodeOf(this)),
                Expressions.scalar(instead, nodeOf(this).chunks(), nodeOf(this).dtype()),
                nodeOf(this));
    }

    private boolean[] chosen(int... axes) {
        return Shapes.axes(axes, nodeOf(this).chunks().rank());
    }

    private long reducedCount(int... axes) {
        boolean[] chosen = chosen(axes);
        long count = 1;
        for (int axis = 0; axis < chosen.length; axis++) {
            count *= chosen[axis] ? nodeOf(this).chunks().length(axis) : 1;
        }
        return count;
    }

    private Node kept(Reduction reduction, int... axes) {
        boolean extremum = reduction == Reduction.MIN || reduction == Reduction.MAX;
        if (extremum) {
            Expressions.requireOrder(nodeOf(this), reduction.toString());
            requireSome("reduction operation " + reduction, axes);
        }
        DType type = extremum || !nodeOf(this).dtype().isWhole() ? nodeOf(this).dtype() : DType.LONG;
        return Reducing.reduce(nodeOf(this), reduction, chosen(axes), type, 0);
    }

    private void requireSome(String what, int... axes) {
        if (reducedCount(axes) == 0) {
            throw new IllegalArgumentException("zero-size array to " + what + " which has no identity; its shape is "
                    + Shapes.text(nodeOf(this).chunks().shape()));
        }
    }

    private Chunked extremum(Reduction reduction, int... axis) {
        if (axis.length > 1) {
            throw new IllegalArgumentException(
                    reduction + " works along one axis or on the flattened array; give one axis or none");
        }
        Expressions.requireOrder(nodeOf(this), reduction.toString());
        requireSome(reduction.toString(), axis);
        return Chunked.of(squeezed(Reducing.reduce(nodeOf(this), reduction, chosen(axis), DType.LONG, 0), axis));
    }

    private Node squeezed(Node reduced, int... axes) {
        return Joining.squeeze(reduced, chosen(axes));
    }
}
