package io.akkord.array;

import static io.akkord.array.ArrayOperand.nodeOf;

import io.akkord.array.internal.expr.Joining;
import io.akkord.array.internal.expr.Reshaping;
import io.akkord.array.internal.expr.TransposeNode;
import java.util.Arrays;

/** Provides lazy operations that change the shape or the axis order of an array. */
public sealed interface Shapeable extends ArrayOperand permits Chunked {

    /**
     * Returns this array with permuted axes, so that axis {@code i} of the result is {@code axes[i]}. Without
     * arguments, the axis order is reversed.
     *
     * <p>Each chunk is transposed separately, so no rechunking is required.
     *
     * @param axes every axis exactly once, or none; negative axes count from the end
     * @throws IllegalArgumentException if the axes are not a permutation of this array's axes
     */
    default Chunked transpose(int... axes) {
        int rank = nodeOf(this).chunks().rank();
        int[] permutation = new int[rank];
        if (axes.length == 0) {
            Arrays.setAll(permutation, axis -> rank - 1 - axis);
        } else {
            if (axes.length != rank) {
                throw new IllegalArgumentException("axes don't match array: " + Arrays.toString(axes) + " for shape "
                        + Shapes.text(nodeOf(this).chunks().shape()));
            }
            Shapes.axes(axes, rank);
            Arrays.setAll(permutation, axis -> Shapes.axis(axes[axis], rank));
        }
        boolean same = true;
        for (int axis = 0; axis < rank; axis++) {
            same &= permutation[axis] == axis;
        }
        return Chunked.of(same ? nodeOf(this) : new TransposeNode(nodeOf(this), permutation));
    }

    /** Returns this array with two axes exchanged. */
    default Chunked swapAxes(int a, int b) {
        int rank = nodeOf(this).chunks().rank();
        int[] axes = new int[rank];
        Arrays.setAll(axes, axis -> axis);
        axes[Shapes.axis(a, rank)] = Shapes.axis(b, rank);
        axes[Shapes.axis(b, rank)] = Shapes.axis(a, rank);
        return transpose(axes);
    }

    /**
     * Returns the same elements in another shape, preserving row-major order. One length may be -1, in which case it is
     * inferred.
     *
     * <p>Unlike a NumPy view, reshaping can move data. The array is rechunked first if its chunk boundaries do not fit
     * the new shape.
     *
     * <pre>{@code
     * Chunked matrix = Create.arange(12).reshape(-1, 4); // 3 rows and 4 columns
     * }</pre>
     *
     * @param shape the new length of each axis
     * @throws IllegalArgumentException if the number of elements would change or more than one length is -1
     */
    default Chunked reshape(long... shape) {
        long[] full = shape.clone();
        int unknown = -1;
        long known = 1;
        for (int axis = 0; axis < full.length; axis++) {
            if (full[axis] == -1 && unknown >= 0) {
                throw new IllegalArgumentException("can only specify one unknown dimension: " + Shapes.text(shape));
            }
            if (full[axis] == -1) {
                unknown = axis;
            } else {
                known *= full[axis];
            }
        }
        if (unknown >= 0) {
            long size = nodeOf(this).chunks().size();
            if (known == 0 || size % known != 0) {
                throw new IllegalArgumentException(
                        "cannot reshape array of size " + size + " into shape " + Shapes.text(shape));
            }
            full[unknown] = size / known;
        }
        return Chunked.of(Reshaping.reshape(nodeOf(this), full));
    }

    /** Returns all elements as a one-dimensional array in row-major order. */
    default Chunked flatten() {
        return reshape(-1);
    }

    /**
     * Returns this array with a new axis of length 1 at the given position.
     *
     * @param axis the position of the new axis in the result, where 0 prepends an axis and -1 appends an axis
     * @throws IllegalArgumentException if the position is out of range
     */
    default Chunked expandDims(int axis) {
        return Chunked.of(Joining.expand(
                nodeOf(this), Shapes.axis(axis, nodeOf(this).chunks().rank() + 1)));
    }

    /**
     * Returns this array without the given axes, which must have length 1. Without arguments, all axes of length 1 are
     * removed.
     *
     * @param axes the axes to remove; negative axes count from the end
     * @throws IllegalArgumentException if an axis is out of range or its length is not 1
     */
    default Chunked squeeze(int... axes) {
        int rank = nodeOf(this).chunks().rank();
        boolean[] dropped = new boolean[rank];
        for (int axis = 0; axis < rank; axis++) {
            dropped[axis] = axes.length == 0 && nodeOf(this).chunks().length(axis) == 1;
        }
        for (int axis : axes) {
            dropped[Shapes.axis(axis, rank)] = true;
        }
        return Chunked.of(Joining.squeeze(nodeOf(this), dropped));
    }

    /**
     * Returns this array broadcast to the given shape by NumPy's rules.
     *
     * @param shape the target shape, which may add leading axes and expand axes of length 1
     * @throws IllegalArgumentException if this array cannot be broadcast to the shape
     */
    default Chunked broadcastTo(long... shape) {
        return Create.broadcast(Chunked.of(nodeOf(this)), shape);
    }
}
