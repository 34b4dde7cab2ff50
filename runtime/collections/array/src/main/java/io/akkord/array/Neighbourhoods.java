package io.akkord.array;

import static io.akkord.array.ArrayOperand.nodeOf;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.array.internal.expr.Joining;
import io.akkord.array.internal.expr.Mapping;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.expr.Taking;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Applies custom operations to chunks, optionally with overlap, and pads arrays. Operations are sent to workers like
 * the operations of a {@code Task}, and must not modify their input blocks.
 */
public sealed interface Neighbourhoods extends ArrayOperand permits Chunked {

    /**
     * Returns a lazy array that applies a shape-preserving operation to each chunk, like Dask's {@code map_blocks}.
     *
     * @param type the element type of the blocks that the operation returns
     */
    default Chunked mapBlocks(Operation1<Block, Block> operation, DType type) {
        return Chunked.of(
                Mapping.map(nodeOf(this), operation, type, nodeOf(this).chunks()));
    }

    /**
     * Returns a lazy array that applies a shape-changing operation to each chunk.
     *
     * @param chunks the chunks of the result, which correspond one to one to the input chunks in row-major order
     */
    default Chunked mapBlocks(Operation1<Block, Block> operation, DType type, Chunks chunks) {
        if (chunks.count() != nodeOf(this).chunks().count()) {
            throw new IllegalArgumentException("mapBlocks gives "
                    + nodeOf(this).chunks().count() + " chunks, but " + chunks.count() + " were declared: " + chunks);
        }
        return Chunked.of(Mapping.map(nodeOf(this), operation, type, chunks));
    }

    /** Returns a lazy array that applies an operation to corresponding chunks of two arrays of the same shape. */
    default Chunked mapBlocks(Operation2<Block, Block, Block> operation, DType type, Chunked other) {
        return Chunked.of(Mapping.map(nodeOf(this), other.node(), operation, type));
    }

    /**
     * Returns a lazy array that applies an operation to each chunk together with its surrounding elements, like Dask's
     * {@code map_overlap}. The operation must preserve the shape of its input, and the overlap is trimmed afterward.
     *
     * @param depth the number of overlapping elements on each side, per axis
     * @param boundary the padding at the array's edges, which is 0 for {@link Boundary#CONSTANT}
     */
    default Chunked mapOverlap(Operation1<Block, Block> operation, DType type, int[] depth, Boundary boundary) {
        requireDepth(depth);
        int[][] widths = new int[depth.length][];
        Arrays.setAll(widths, axis -> new int[] {depth[axis], depth[axis]});
        Node padded = pad(boundary, 0, widths).node();
        return Chunked.of(Mapping.overlap(padded, nodeOf(this).chunks(), depth, depth, operation, type));
    }

    /**
     * Returns a lazy array that applies an operation to overlapping chunks, without padding at the array's edges.
     *
     * @param depth the number of overlapping elements on each side, per axis
     */
    default Chunked mapOverlap(Operation1<Block, Block> operation, DType type, int... depth) {
        requireDepth(depth);
        return Chunked.of(
                Mapping.overlap(nodeOf(this), nodeOf(this).chunks(), depth, new int[depth.length], operation, type));
    }

    private void requireDepth(int... depth) {
        if (depth.length != nodeOf(this).chunks().rank() || Arrays.stream(depth).anyMatch(one -> one < 0)) {
            throw new IllegalArgumentException("the depth is " + Arrays.toString(depth)
                    + "; give a number that is not negative for each axis of "
                    + Shapes.text(nodeOf(this).chunks().shape()));
        }
    }

    /**
     * Returns this array with padding around its edges.
     *
     * @param number the fill value for {@link Boundary#CONSTANT}
     * @param widths for each axis, the number of elements to add before and after the array
     */
    default Chunked pad(Boundary boundary, double number, int[]... widths) {
        int rank = nodeOf(this).chunks().rank();
        if (widths.length != rank) {
            throw new IllegalArgumentException("pad has widths for " + widths.length + " axes, but the array has shape "
                    + Shapes.text(nodeOf(this).chunks().shape()));
        }
        Node padded = nodeOf(this);
        for (int axis = 0; axis < rank; axis++) {
            padded = padded(padded, boundary, number, axis, widths[axis]);
        }
        return Chunked.of(padded);
    }

    private static Node padded(Node input, Boundary boundary, double number, int axis, int... widths) {
        if (widths.length != 2 || widths[0] < 0 || widths[1] < 0) {
            throw new IllegalArgumentException("pad widths of axis " + axis + " are " + Arrays.toString(widths)
                    + "; give two numbers that are not negative");
        }
        long length = input.chunks().length(axis);
        if (length == 0 && boundary != Boundary.CONSTANT && widths[0] + widths[1] > 0) {
            throw new IllegalArgumentException(
                    "can't extend empty axis " + axis + " using modes other than 'constant'");
        }
        List<Node> parts = new ArrayList<>();
        part(parts, input, boundary, number, axis, -widths[0], widths[0]);
        parts.add(input);
        part(parts, input, boundary, number, axis, length, widths[1]);
        return parts.size() == 1 ? input : Joining.concatenate(parts, axis);
    }

    private static void part(
            List<Node> parts, Node input, Boundary boundary, double number, int axis, long from, int count) {
        if (count == 0) {
            return;
        }
        if (boundary == Boundary.CONSTANT) {
            parts.add(Create.full(input.chunks().with(axis, count), input.dtype(), number)
                    .node());
            return;
        }
        long[] sources = new long[count];
        Arrays.setAll(sources, i -> boundary.source(from + i, input.chunks().length(axis)));
        parts.add(Taking.take(input, sources, axis));
    }
}
