package io.akkord.array;

import io.akkord.api.Operation1;
import io.akkord.api.Task;
import io.akkord.array.internal.expr.Broadcasting;
import io.akkord.array.internal.expr.ElementwiseNode;
import io.akkord.array.internal.expr.Expressions;
import io.akkord.array.internal.expr.Joining;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.kernel.Rearrangement;
import io.akkord.array.internal.tile.Op;
import java.util.Arrays;
import java.util.List;

/**
 * Creates lazy arrays from constants, ranges, Java arrays and tasks. New arrays use {@link Chunks#auto} unless you
 * specify their chunks.
 *
 * <pre>{@code
 * Chunked matrix = Create.of(new double[] {1, 2, 3, 4, 5, 6}, 2, 3);
 * Block shifted = matrix.plus(Create.arange(3)).compute(akkord);
 * }</pre>
 */
public final class Create {

    private Create() {}

    /**
     * Returns an array of doubles filled with zeros.
     *
     * <p>Unlike {@code numpy.zeros}, this method allocates no elements until the array is computed. Chunks hold about
     * 32 MiB each.
     *
     * @param shape the non-negative length of each axis
     * @see #full
     */
    public static Chunked zeros(long... shape) {
        return full(Chunks.auto(shape, DType.DOUBLE), DType.DOUBLE, 0);
    }

    /**
     * Returns an array of doubles filled with ones.
     *
     * <p>Unlike {@code numpy.ones}, this method allocates no elements until the array is computed. Chunks hold about 32
     * MiB each.
     *
     * @param shape the non-negative length of each axis
     * @see #full
     */
    public static Chunked ones(long... shape) {
        return full(Chunks.auto(shape, DType.DOUBLE), DType.DOUBLE, 1);
    }

    /** Returns an array of the given type filled with one value. */
    public static Chunked full(Chunks chunks, DType type, double value) {
        return Chunked.of(Expressions.constant(type, chunks, value));
    }

    /** Returns the longs from 0 (inclusive) to {@code end} (exclusive). */
    public static Chunked arange(long end) {
        return Chunked.of(ElementwiseNode.index(Chunks.auto(new long[] {end}, DType.LONG), 0));
    }

    /**
     * Returns the longs from {@code start} (inclusive) to {@code end} (exclusive), with a nonzero step.
     *
     * @param start the first element
     * @param end the exclusive bound
     * @param step the difference between consecutive elements, which is negative for a descending range
     * @return a one-dimensional array, which is empty if the bounds are equal or the step leads away from {@code end}
     * @throws IllegalArgumentException if the step is 0 or the number of elements exceeds the range of a long
     */
    public static Chunked arange(long start, long end, long step) {
        if (step == 0) {
            throw new IllegalArgumentException("the step of arange is 0; give another");
        }
        if (step > 0 ? start >= end : start <= end) {
            return arange(0);
        }
        // Distances may be greater than a long, but not than an unsigned one.
        long distance = step > 0 ? end - start : start - end;
        long count = 1 + Long.divideUnsigned(distance - 1, Math.abs(step));
        if (count <= 0) {
            throw tooMany(start, end, step);
        }
        return arange(count).times(step).plus(start);
    }

    private static IllegalArgumentException tooMany(Number start, Number end, Number step) {
        return new IllegalArgumentException("arange from " + start + " to " + end + " by " + step
                + " has more elements than an array can have, or an undefined number of elements");
    }

    /**
     * Returns the doubles from {@code start} (inclusive) to {@code end} (exclusive), with a nonzero step.
     *
     * <p>The length is {@code ceil((end - start) / step)}, so rounding can add an element at the bound. Use
     * {@link #linspace} if you need an exact length.
     *
     * @param start the first element
     * @param end the exclusive bound
     * @param step the difference between consecutive elements, which is negative for a descending range
     * @return a one-dimensional array, which is empty if the bounds are equal or the step leads away from {@code end}
     * @throws IllegalArgumentException if the step is 0, an argument is NaN, or the number of elements exceeds the
     *     range of a long
     */
    public static Chunked arange(double start, double end, double step) {
        if (step == 0 || Double.isNaN(step)) {
            throw new IllegalArgumentException("the step of arange is " + step + "; give another");
        }
        double count = Math.ceil((end - start) / step);
        if (!(count < Long.MAX_VALUE)) {
            throw tooMany(start, end, step);
        }
        return arange((long) Math.max(0, count)).times(step).plus(start);
    }

    /**
     * Returns {@code count} evenly spaced doubles from {@code start} to {@code end}, including both bounds.
     *
     * @param start the first element
     * @param end the exact last element, which may be less than {@code start}
     * @param count the number of elements; 1 produces only {@code start}, and 0 produces an empty array
     */
    public static Chunked linspace(double start, double end, long count) {
        if (count <= 1) {
            return full(Chunks.auto(new long[] {count}, DType.DOUBLE), DType.DOUBLE, start);
        }
        double step = (end - start) / (count - 1);
        Chunked index = arange(count);
        return index.equalTo(count - 1)
                .where(
                        full(index.chunks(), DType.DOUBLE, end),
                        index.times(step).plus(start));
    }

    /**
     * Returns a matrix with ones on a diagonal and zeros elsewhere. Diagonal 0 is the main diagonal, and positive
     * diagonals lie above it.
     */
    public static Chunked eye(Chunks chunks, long diagonal) {
        if (chunks.rank() != 2) {
            throw new IllegalArgumentException("eye has two axes, but the chunks are " + chunks);
        }
        return index(chunks, 0).plus(diagonal).equalTo(index(chunks, 1)).astype(DType.DOUBLE);
    }

    /** Returns the identity matrix with {@code n} rows and columns. */
    public static Chunked eye(long n) {
        return eye(Chunks.auto(new long[] {n, n}, DType.DOUBLE), 0);
    }

    /**
     * Returns an array in which each element is its own index along an axis. Combine such arrays to compute any
     * function of the indices.
     */
    public static Chunked index(Chunks chunks, int axis) {
        return Chunked.of(ElementwiseNode.index(chunks, Shapes.axis(axis, chunks.rank())));
    }

    /**
     * Returns an array with the elements of a flat Java array in row-major order. Without a shape, the result is
     * one-dimensional. The elements are sent with the graph.
     *
     * <p>This method does not copy the Java array, so do not modify the array while the result is in use. For large
     * inputs, prefer {@link NumpyFiles} or {@link #fromRegions}, which produce the chunks on the workers.
     *
     * @param data a {@code double[]}, {@code float[]}, {@code long[]}, {@code int[]}, {@code boolean[]} or
     *     {@link ComplexArray}
     * @param shape the length of each axis; the product of the lengths must equal the number of elements
     * @throws IllegalArgumentException if {@code data} has another type, such as {@code double[][]}
     */
    public static Chunked of(Object data, int... shape) {
        Block block = Block.of(data, shape);
        return of(block, Chunks.auto(Shapes.toLongs(block.shape()), block.dtype()));
    }

    /** Returns an array that divides a block into the given chunks. The elements are sent with the graph. */
    public static Chunked of(Block block, Chunks chunks) {
        if (!Arrays.equals(Shapes.toLongs(block.shape()), chunks.shape())) {
            throw new IllegalArgumentException("the chunks are of shape " + Shapes.text(chunks.shape())
                    + ", but the data has shape " + Shapes.text(block.shape()));
        }
        int[] steps = new int[block.rank()];
        Arrays.fill(steps, 1);
        return Chunked.of(new Node("given", block.dtype(), chunks, List.of(), (chunk, lowering) -> {
            Region region = chunks.region(chunk);
            int[] from = Arrays.stream(region.from()).mapToInt(Math::toIntExact).toArray();
            return Task.literal(Rearrangement.cut(new Rearrangement.Cut(from, region.shape(), steps), block));
        }));
    }

    /**
     * Returns an array whose chunks are generated by a custom operation on the workers.
     *
     * @param operation an operation that receives a region and returns a block with that region's shape and the
     *     declared type
     */
    public static Chunked fromRegions(Chunks chunks, DType type, Operation1<Region, Block> operation) {
        return Chunked.of(new Node(
                "from-regions",
                type,
                chunks,
                List.of(),
                (chunk, lowering) -> Task.call(operation, chunks.region(chunk))));
    }

    /**
     * Returns an array whose chunks are the results of the given tasks, in row-major order.
     *
     * @throws IllegalArgumentException unless there is exactly one task per chunk
     */
    public static Chunked fromTasks(Chunks chunks, DType type, List<Task<Block>> tasks) {
        if (tasks.size() != chunks.count()) {
            throw new IllegalArgumentException(tasks.size() + " tasks for " + chunks.count() + " chunks");
        }
        List<Task<Block>> all = List.copyOf(tasks);
        return Chunked.of(new Node("tasks", type, chunks, List.of(), (chunk, lowering) -> all.get(chunk)));
    }

    /** Returns a complex array with the given real and imaginary parts. */
    public static Chunked complex(Chunked real, Chunked imaginary) {
        return Chunked.of(Expressions.binary(Op.COMPLEX, real.node(), imaginary.node()));
    }

    /** Returns a zero-dimensional complex array, which broadcasts against any array. */
    public static Chunked complex(double real, double imaginary) {
        return of(new Block(new int[0], new ComplexArray(new double[] {real, imaginary})), Chunks.of());
    }

    /**
     * Joins arrays along an existing axis. All other axes must have equal lengths.
     *
     * <p>As in {@code numpy.concatenate}, mixed element types are promoted. Along the other axes, all arrays are
     * rechunked to match the first array.
     *
     * @param axis the axis of the result along which the arrays are joined, counted from the end if negative
     * @param arrays the arrays in result order
     * @throws IllegalArgumentException if no array is given, the axis is out of range, or the shapes do not match
     */
    public static Chunked concatenate(int axis, Chunked... arrays) {
        List<Node> nodes = Arrays.stream(arrays).map(Chunked::node).toList();
        int rank = nodes.isEmpty() ? 0 : arrays[0].rank();
        return Chunked.of(Joining.concatenate(nodes, nodes.isEmpty() ? 0 : Shapes.axis(axis, rank)));
    }

    /**
     * Joins arrays of the same shape along a new axis.
     *
     * <p>As in {@code numpy.stack}, mixed element types are promoted. Along the other axes, all arrays are rechunked to
     * match the first array.
     *
     * @param axis the axis of the result along which the arrays are joined, counted from the end if negative
     * @param arrays the arrays in result order
     * @throws IllegalArgumentException if no array is given, the axis is out of range, or the shapes do not match
     */
    public static Chunked stack(int axis, Chunked... arrays) {
        for (Chunked array : arrays) {
            if (!Arrays.equals(array.shape(), arrays[0].shape())) {
                throw new IllegalArgumentException("all input arrays must have the same shape, but they have "
                        + Shapes.text(arrays[0].shape()) + " and " + Shapes.text(array.shape()));
            }
        }
        return concatenate(
                axis, Arrays.stream(arrays).map(array -> array.expandDims(axis)).toArray(Chunked[]::new));
    }

    static Chunked broadcast(Chunked array, long... shape) {
        if (!Arrays.equals(Shapes.broadcast(array.shape(), shape), shape)) {
            throw new IllegalArgumentException("cannot broadcast an array of shape " + Shapes.text(array.shape())
                    + " to shape " + Shapes.text(shape));
        }
        Node like = full(Chunks.auto(shape, array.dtype()), array.dtype(), 0).node();
        Broadcasting.Aligned aligned = Broadcasting.align(List.of(array.node(), like));
        return Chunked.of(ElementwiseNode.of(
                Op.CAST,
                array.dtype(),
                aligned.chunks(),
                List.of(aligned.nodes().getFirst())));
    }
}
