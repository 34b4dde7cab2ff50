package io.akkord.array;

import io.akkord.array.internal.expr.Expressions;
import io.akkord.array.internal.expr.Joining;
import io.akkord.array.internal.expr.Mapping;
import io.akkord.array.internal.expr.Node;
import java.util.Arrays;
import java.util.List;

/**
 * Provides lazy discrete Fourier transforms for arrays of any element type.
 *
 * <p>Each transformed axis is merged into a single chunk. Transforms take O(n log n) time for every length, and inverse
 * transforms divide by the length.
 */
public final class Fourier {

    private Fourier() {}

    /** Returns the complex Fourier transform along the given axes, or along all axes if none is given. */
    public static Chunked fft(Chunked array, int... axes) {
        return transform(array, false, axes);
    }

    /** Returns the inverse of {@link #fft} along the given axes, or along all axes if none is given. */
    public static Chunked ifft(Chunked array, int... axes) {
        return transform(array, true, axes);
    }

    private static Chunked transform(Chunked array, boolean inverse, int... axes) {
        boolean[] chosen = Shapes.axes(axes, array.rank());
        Node node = array.rank() == 0 ? Expressions.cast(array.node(), DType.COMPLEX) : array.node();
        for (int axis = chosen.length - 1; axis >= 0; axis--) {
            node = chosen[axis] ? Mapping.fourier(node, axis, inverse) : node;
        }
        return Chunked.of(node);
    }

    /**
     * Returns the {@code n / 2 + 1} non-negative frequency terms of a real array's transform along an axis of length
     * {@code n}.
     */
    public static Chunked rfft(Chunked array, int axis) {
        int along = Shapes.axis(axis, array.rank());
        return part(fft(array, axis), along, Slice.to(array.shape()[along] / 2 + 1));
    }

    /**
     * Returns the real array whose {@link #rfft} is the given spectrum.
     *
     * @param length the output length along the axis, which is required because two lengths produce spectra of the same
     *     size
     */
    public static Chunked irfft(Chunked half, long length, int axis) {
        int along = Shapes.axis(axis, half.rank());
        if (length < 1 || half.shape()[along] != length / 2 + 1) {
            throw new IllegalArgumentException(
                    "the half of a transform of length " + length + " has " + (length / 2 + 1) + " elements along axis "
                            + axis + ", but the array has the shape " + Shapes.text(half.shape()));
        }
        Chunked other =
                part(half, along, Slice.of(1, (length + 1) / 2)).flip(along).conjugate();
        Node whole = Joining.concatenate(List.of(half.node(), other.node()), along);
        return ifft(Chunked.of(whole), along).real();
    }

    private static Chunked part(Chunked array, int axis, Slice slice) {
        Slice[] slices = new Slice[axis + 1];
        Arrays.fill(slices, Slice.all());
        slices[axis] = slice;
        return array.slice(slices);
    }

    /** Moves the zero-frequency term to the center of an axis, like {@code numpy.fft.fftshift}. */
    public static Chunked shift(Chunked array, int axis) {
        return array.roll(array.shape()[Shapes.axis(axis, array.rank())] / 2, axis);
    }

    /**
     * Returns the frequencies of a transform in cycles per unit of the sample spacing, like {@code numpy.fft.fftfreq}.
     */
    public static Chunked frequencies(long length, double spacing) {
        Chunked index = Create.arange(length);
        return index.greater((length - 1) / 2).where(index.minus(length), index).dividedBy(length * spacing);
    }
}
