package io.akkord.array;

import static io.akkord.array.ArrayOperand.nodeOf;

import io.akkord.api.Session;
import io.akkord.array.internal.expr.Joining;
import io.akkord.array.internal.expr.Masking;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.expr.Slicing;
import io.akkord.array.internal.expr.Taking;
import io.akkord.array.internal.kernel.Masks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Provides slicing and indexing of arrays. Negative indices count from the end of an axis. */
public sealed interface Indexable extends ArrayOperand permits Chunked {

    /** Returns the part selected by one slice for each leading axis. The remaining axes are kept entirely. */
    default Chunked slice(Slice... slices) {
        if (slices.length > nodeOf(this).chunks().rank()) {
            throw new IndexOutOfBoundsException("too many indices for array: array is "
                    + nodeOf(this).chunks().rank() + "-dimensional, but " + slices.length + " were indexed");
        }
        return Chunked.of(Slicing.slice(nodeOf(this), List.of(slices)));
    }

    /**
     * Returns the part selected by Python slice syntax, such as {@code "1:-1, ::2"}. A single integer selects one index
     * and removes its axis.
     */
    default Chunked slice(String text) {
        String[] parts = text.isBlank() ? new String[0] : text.split(",", -1);
        Slice[] slices = new Slice[parts.length];
        boolean[] dropped = new boolean[nodeOf(this).chunks().rank()];
        for (int axis = 0; axis < parts.length; axis++) {
            boolean single = !parts[axis].contains(":");
            if (axis < dropped.length) {
                dropped[axis] = single;
            }
            slices[axis] = single && axis < dropped.length
                    ? one(number(parts[axis]), axis)
                    : single ? Slice.all() : Slice.parse(parts[axis]);
        }
        return Chunked.of(Joining.squeeze(slice(slices).node(), dropped));
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "\"" + text.strip() + "\" is not an index; use an integer or a slice such as \"1:-1\"", e);
        }
    }

    private Slice one(long index, int axis) {
        long length = nodeOf(this).chunks().length(axis);
        if (index < -length || index >= length) {
            throw new IndexOutOfBoundsException(
                    "index " + index + " is out of bounds for axis " + axis + " with size " + length);
        }
        long place = index < 0 ? index + length : index;
        return Slice.of(place, place + 1);
    }

    /** Returns the subarray at one index along an axis, with that axis removed. */
    default Chunked at(long index, int axis) {
        int along = Shapes.axis(axis, nodeOf(this).chunks().rank());
        Slice[] slices = new Slice[along + 1];
        Arrays.fill(slices, Slice.all());
        slices[along] = one(index, along);
        boolean[] dropped = new boolean[nodeOf(this).chunks().rank()];
        dropped[along] = true;
        return Chunked.of(Joining.squeeze(slice(slices).node(), dropped));
    }

    /** Returns the elements at the given indices along an axis. Indices may repeat and appear in any order. */
    default Chunked take(long[] indices, int axis) {
        return Chunked.of(Taking.take(
                nodeOf(this), indices, Shapes.axis(axis, nodeOf(this).chunks().rank())));
    }

    /** Returns the elements along an axis whose flags are true. There must be one flag per index. */
    default Chunked take(boolean[] flags, int axis) {
        int along = Shapes.axis(axis, nodeOf(this).chunks().rank());
        if (flags.length != nodeOf(this).chunks().length(along)) {
            throw new IndexOutOfBoundsException("boolean index did not match indexed array along axis " + along
                    + "; size of axis is " + nodeOf(this).chunks().length(along) + " but size of boolean axis is "
                    + flags.length);
        }
        return take(
                IntStream.range(0, flags.length)
                        .filter(i -> flags[i])
                        .asLongStream()
                        .toArray(),
                along);
    }

    /**
     * Returns a one-dimensional array of the elements where a mask is true, in row-major order.
     *
     * <p>Every array must have a known shape, so this method blocks while a separate graph counts the true values. The
     * selected elements are computed lazily.
     *
     * @param mask a boolean array with the shape of this array
     */
    default Chunked select(Session session, Chunked mask) {
        requireFlags(mask);
        if (!Arrays.equals(mask.shape(), nodeOf(this).chunks().shape())) {
            throw new IndexOutOfBoundsException("boolean index did not match indexed array; its shape is "
                    + Shapes.text(mask.shape()) + " but the array's is "
                    + Shapes.text(nodeOf(this).chunks().shape()));
        }
        return Chunked.of(nodeOf(this)).flatten().select(session, mask.flatten(), 0);
    }

    /**
     * Returns the elements along an axis where a mask is true. This method blocks like
     * {@link #select(Session, Chunked)}.
     *
     * @param mask a one-dimensional boolean array with the length of the axis
     */
    default Chunked select(Session session, Chunked mask, int axis) {
        requireFlags(mask);
        int along = Shapes.axis(axis, nodeOf(this).chunks().rank());
        if (mask.rank() != 1 || mask.size() != nodeOf(this).chunks().length(along)) {
            throw new IndexOutOfBoundsException("boolean index did not match indexed array along axis " + along
                    + "; size of axis is " + nodeOf(this).chunks().length(along) + " but shape of boolean index is "
                    + Shapes.text(mask.shape()));
        }
        int[] lengths = nodeOf(this).chunks().lengths(along);
        Chunked flags = mask.rechunk(Chunks.of(lengths));
        int[] ones = new int[lengths.length];
        Arrays.fill(ones, 1);
        long[] counts = flags.mapBlocks(Masks::count, DType.LONG, Chunks.of(ones))
                .compute(session)
                .longs();
        return Chunked.of(Masking.select(nodeOf(this), flags.node(), along, counts));
    }

    private static void requireFlags(Chunked mask) {
        if (mask.dtype() != DType.BOOLEAN) {
            throw new IllegalArgumentException("a mask must be boolean, but has type " + mask.dtype()
                    + "; compare it with something, or give indices to take");
        }
    }

    /** Returns this array reversed along the given axes, or along all axes if none is given. */
    default Chunked flip(int... axes) {
        boolean[] chosen = Shapes.axes(axes, nodeOf(this).chunks().rank());
        List<Slice> slices = new ArrayList<>();
        for (boolean flipped : chosen) {
            slices.add(flipped ? Slice.step(-1) : Slice.all());
        }
        return Chunked.of(Slicing.slice(nodeOf(this), slices));
    }

    /**
     * Returns this array shifted cyclically along an axis, so that elements that pass the end reappear at the start.
     */
    default Chunked roll(long shift, int axis) {
        int along = Shapes.axis(axis, nodeOf(this).chunks().rank());
        long length = nodeOf(this).chunks().length(along);
        long cut = length == 0 ? 0 : Math.floorMod(-shift, length);
        if (cut == 0) {
            return Chunked.of(nodeOf(this));
        }
        Node end = part(along, Slice.from(cut));
        return Chunked.of(Joining.concatenate(List.of(end, part(along, Slice.to(cut))), along));
    }

    private Node part(int axis, Slice slice) {
        Slice[] slices = new Slice[axis + 1];
        Arrays.fill(slices, Slice.all());
        slices[axis] = slice;
        return Slicing.slice(nodeOf(this), List.of(slices));
    }
}
