package io.akkord.array;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Provides utilities for array shapes, including NumPy's notation and broadcasting rules. */
public final class Shapes {

    private Shapes() {}

    /**
     * Returns the number of elements in an array of the given shape.
     *
     * @throws IllegalArgumentException if a length is negative
     */
    public static long size(int... shape) {
        long size = 1;
        for (int length : shape) {
            requireLength(length);
            size = Math.multiplyExact(size, (long) length);
        }
        return size;
    }

    /**
     * Returns the number of elements in an array of the given shape.
     *
     * @throws IllegalArgumentException if a length is negative
     */
    public static long size(long... shape) {
        long size = 1;
        for (long length : shape) {
            requireLength(length);
            size = Math.multiplyExact(size, length);
        }
        return size;
    }

    private static void requireLength(long length) {
        if (length < 0) {
            throw new IllegalArgumentException("negative dimensions are not allowed: " + length);
        }
    }

    /** Formats a shape as NumPy does, such as {@code (3, 4)}, {@code (3,)} or {@code ()}. */
    public static String text(long... shape) {
        String inner = Arrays.stream(shape).mapToObj(Long::toString).collect(Collectors.joining(", "));
        return shape.length == 1 ? "(" + inner + ",)" : "(" + inner + ")";
    }

    /** Formats a shape as NumPy does, such as {@code (3, 4)}, {@code (3,)} or {@code ()}. */
    public static String text(int... shape) {
        return text(toLongs(shape));
    }

    /** Converts the lengths of a shape to longs. */
    public static long[] toLongs(int... shape) {
        return Arrays.stream(shape).asLongStream().toArray();
    }

    /** Returns the row-major stride of each axis, measured in elements. */
    public static long[] strides(long... shape) {
        long[] strides = new long[shape.length];
        long step = 1;
        for (int axis = shape.length - 1; axis >= 0; axis--) {
            strides[axis] = step;
            step *= shape[axis];
        }
        return strides;
    }

    /** Returns the row-major stride of each axis, measured in elements. */
    public static int[] strides(int... shape) {
        return Arrays.stream(strides(toLongs(shape))).mapToInt(Math::toIntExact).toArray();
    }

    /**
     * Returns the shape to which two shapes broadcast. The shapes are aligned at their last axis, and axes of length 1
     * are expanded.
     *
     * @throws IllegalArgumentException if the shapes are incompatible
     */
    public static long[] broadcast(long[] a, long[] b) {
        long[] shape = new long[Math.max(a.length, b.length)];
        for (int back = 1; back <= shape.length; back++) {
            long x = back <= a.length ? a[a.length - back] : 1;
            long y = back <= b.length ? b[b.length - back] : 1;
            if (x != y && x != 1 && y != 1) {
                throw new IllegalArgumentException(
                        "operands could not be broadcast together with shapes " + text(a) + " " + text(b));
            }
            shape[shape.length - back] = x == 1 ? y : x;
        }
        return shape;
    }

    /**
     * Converts an axis to a non-negative index, counting a negative axis from the end.
     *
     * @throws IllegalArgumentException if the axis does not exist
     */
    public static int axis(int axis, int rank) {
        if (axis < -rank || axis >= rank) {
            throw new IllegalArgumentException("axis " + axis + " is out of bounds for array of dimension " + rank);
        }
        return axis < 0 ? axis + rank : axis;
    }

    /**
     * Returns one flag per axis that indicates whether the axis is selected. An empty selection selects all axes.
     *
     * @throws IllegalArgumentException if an axis does not exist or is listed twice
     */
    public static boolean[] axes(int[] axes, int rank) {
        boolean[] chosen = new boolean[rank];
        Arrays.fill(chosen, axes.length == 0);
        for (int axis : axes) {
            if (chosen[axis(axis, rank)]) {
                throw new IllegalArgumentException("duplicate value in 'axis': " + Arrays.toString(axes));
            }
            chosen[axis(axis, rank)] = true;
        }
        return chosen;
    }
}
