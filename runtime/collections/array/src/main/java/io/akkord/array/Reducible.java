package io.akkord.array;

import io.akkord.array.expr.Expressions;
import io.akkord.array.expr.Joining;
import io.akkord.array.expr.Node;
import io.akkord.array.expr.Reducing;
import io.akkord.array.kernel.Reduction;
import io.akkord.array.tile.Op;

/**
 * Provides lazy reductions over the given axes, or over all axes if none is given. Negative axes count from the end.
 *
 * <p>Each chunk is reduced in the pass that computes it, and partial results are merged in a fixed order. Results
 * therefore do not depend on task placement. Methods that end in {@code Keep} retain the reduced axes with length 1,
 * like NumPy's {@code keepdims=True}.
 */
public sealed interface Reducible extends ArrayOperand permits Chunked {

    /** Returns the sum over the given axes. Integers and booleans are summed as longs. */
    default Chunked sum(int... axes) {
        return Chunked.of(squeezed(kept(Reduction.SUM, axes), axes));
    }

    /** Returns the {@link #sum}, retaining the reduced axes with length 1. */
    default Chunked sumKeep(int... axes) {
        return Chunked.of(kept(Reduction.SUM, axes));
    }

    /** Returns the product over the given axes. Integers and booleans are multiplied as longs. */
    default Chunked prod(int... axes) {
        return Chunked.of(squeezed(kept(Reduction.PROD, axes), axes));
    }

    /** Returns the minimum over the given axes, propagating NaN. */
    default Chunked min(int... axes) {
        return Chunked.of(squeezed(kept(Reduction.MIN, axes), axes));
    }

    /** Returns the maximum over the given axes, propagating NaN. */
    default Chunked max(int... axes) {
        return Chunked.of(squeezed(kept(Reduction.MAX, axes), axes));
    }

    /** Returns the {@linkplain #max maximum}, retaining the reduced axes with length 1. */
    default Chunked maxKeep(int... axes) {
        return Chunked.of(kept(Reduction.MAX, axes));
    }

    /** Returns the arithmetic mean over the given axes. */
    default Chunked mean(int... axes) {
        return Chunked.of(squeezed(meanKeep(axes).node(), axes));
    }

    /** Returns the {@link #mean}, retaining the reduced axes with length 1. */
    default Chunked meanKeep(int... axes) {
        DType type = node().dtype().floating();
        // A sum of longs may wrap around where their mean does not.
        Node summands = node().dtype() == DType.LONG ? Expressions.cast(node(), DType.DOUBLE) : node();
        Chunked sum = Chunked.of(Reducing.reduce(
                summands, Reduction.SUM, chosen(axes), summands.dtype().wide(), 0));
        return sum.astype(type.wide()).dividedBy((double) reducedCount(axes)).astype(type);
    }

    /** Returns the population variance over the given axes. */
    default Chunked var(int... axes) {
        return variance(0, axes);
    }

    /** Returns the variance with the divisor {@code n - ddof}, where {@code n} is the number of reduced elements. */
    default Chunked variance(double ddof, int... axes) {
        DType type = node().dtype().floating();
        if (type == DType.COMPLEX) {
            Chunked self = Chunked.of(node());
            return self.real().variance(ddof, axes).plus(self.imaginary().variance(ddof, axes));
        }
        return Chunked.of(squeezed(Reducing.reduce(node(), Reduction.MOMENTS, chosen(axes), type, ddof), axes));
    }

    /** Returns the population standard deviation over the given axes. */
    default Chunked std(int... axes) {
        return var(axes).sqrt();
    }

    /** Returns a boolean array that indicates whether any element along the given axes is nonzero. */
    default Chunked any(int... axes) {
        Node truth = Expressions.cast(node(), DType.BOOLEAN);
        return Chunked.of(squeezed(Reducing.reduce(truth, Reduction.SUM, chosen(axes), DType.BOOLEAN, 0), axes));
    }

    /** Returns a boolean array that indicates whether all elements along the given axes are nonzero. */
    default Chunked all(int... axes) {
        Node truth = Expressions.cast(node(), DType.BOOLEAN);
        return Chunked.of(squeezed(Reducing.reduce(truth, Reduction.PROD, chosen(axes), DType.BOOLEAN, 0), axes));
    }

    /** Returns the number of nonzero elements along the given axes. */
    default Chunked countNonzero(int... axes) {
        return Chunked.of(Expressions.cast(node(), DType.BOOLEAN)).sum(axes);
    }

    /** Returns the index of the first minimum along one axis, or in the flattened array if no axis is given. */
    default Chunked argmin(int... axis) {
        return extremum(Reduction.ARGMIN, axis);
    }

    /** Returns the index of the first maximum along one axis, or in the flattened array if no axis is given. */
    default Chunked argmax(int... axis) {
        return extremum(Reduction.ARGMAX, axis);
    }

    /** Returns the Euclidean norm over the given axes. */
    default Chunked norm(int... axes) {
        Chunked self = Chunked.of(Expressions.cast(node(), node().dtype().floating()));
        return self.abs().square().sum(axes).sqrt();
    }

    /** Returns the sum over the given axes, ignoring NaN. */
    default Chunked nansum(int... axes) {
        return Chunked.of(withoutNaN(0)).sum(axes);
    }

    /** Returns the product over the given axes, ignoring NaN. */
    default Chunked nanprod(int... axes) {
        return Chunked.of(withoutNaN(1)).prod(axes);
    }

    /** Returns the mean over the given axes, ignoring NaN. */
    default Chunked nanmean(int... axes) {
        if (node().dtype().isWhole()) {
            return mean(axes);
        }
        return nansum(axes).dividedBy(numbers().sum(axes).astype(node().dtype().floating()));
    }

    /** Returns the minimum over the given axes, ignoring NaN unless all reduced elements are NaN. */
    default Chunked nanmin(int... axes) {
        if (node().dtype().isWhole()) {
            return min(axes);
        }
        return numbers()
                .any(axes)
                .where(Chunked.of(withoutNaN(Double.POSITIVE_INFINITY)).min(axes), Double.NaN);
    }

    /** Returns the maximum over the given axes, ignoring NaN unless all reduced elements are NaN. */
    default Chunked nanmax(int... axes) {
        if (node().dtype().isWhole()) {
            return max(axes);
        }
        return numbers()
                .any(axes)
                .where(Chunked.of(withoutNaN(Double.NEGATIVE_INFINITY)).max(axes), Double.NaN);
    }

    /** Returns the population variance over the given axes, ignoring NaN. */
    default Chunked nanvar(int... axes) {
        if (node().dtype().isWhole()) {
            return var(axes);
        }
        Chunked self = Chunked.of(node());
        Chunked count = numbers().sumKeep(axes).astype(DType.DOUBLE);
        Chunked mean = Chunked.of(withoutNaN(0)).sumKeep(axes).dividedBy(count);
        Chunked distances = numbers().where(self.minus(mean).abs().square(), 0);
        return distances
                .sum(axes)
                .dividedBy(numbers().sum(axes).astype(DType.DOUBLE))
                .astype(node().dtype() == DType.FLOAT ? DType.FLOAT : DType.DOUBLE);
    }

    /** Returns the population standard deviation over the given axes, ignoring NaN. */
    default Chunked nanstd(int... axes) {
        return nanvar(axes).sqrt();
    }

    private Chunked numbers() {
        return Chunked.of(Expressions.unary(Op.LOGICAL_NOT, Expressions.unary(Op.ISNAN, node())));
    }

    private Node withoutNaN(double instead) {
        if (node().dtype().isWhole()) {
            return node();
        }
        return Expressions.where(
                Expressions.unary(Op.ISNAN, node()),
                Expressions.scalar(instead, node().chunks(), node().dtype()),
                node());
    }

    private boolean[] chosen(int... axes) {
        return Shapes.axes(axes, node().chunks().rank());
    }

    private long reducedCount(int... axes) {
        boolean[] chosen = chosen(axes);
        long count = 1;
        for (int axis = 0; axis < chosen.length; axis++) {
            count *= chosen[axis] ? node().chunks().length(axis) : 1;
        }
        return count;
    }

    private Node kept(Reduction reduction, int... axes) {
        boolean extremum = reduction == Reduction.MIN || reduction == Reduction.MAX;
        if (extremum) {
            Expressions.requireOrder(node(), reduction.toString());
            requireSome("reduction operation " + reduction, axes);
        }
        DType type = extremum || !node().dtype().isWhole() ? node().dtype() : DType.LONG;
        return Reducing.reduce(node(), reduction, chosen(axes), type, 0);
    }

    private void requireSome(String what, int... axes) {
        if (reducedCount(axes) == 0) {
            throw new IllegalArgumentException("zero-size array to " + what + " which has no identity; its shape is "
                    + Shapes.text(node().chunks().shape()));
        }
    }

    private Chunked extremum(Reduction reduction, int... axis) {
        if (axis.length > 1) {
            throw new IllegalArgumentException(
                    reduction + " works along one axis or on the flattened array; give one axis or none");
        }
        Expressions.requireOrder(node(), reduction.toString());
        requireSome(reduction.toString(), axis);
        return Chunked.of(squeezed(Reducing.reduce(node(), reduction, chosen(axis), DType.LONG, 0), axis));
    }

    private Node squeezed(Node reduced, int... axes) {
        return Joining.squeeze(reduced, chosen(axes));
    }
}
