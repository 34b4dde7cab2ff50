package io.akkord.array;

import java.lang.reflect.Array;
import java.util.Arrays;

/**
 * Holds a computed chunk or an entire array in memory, as one flat Java array in row-major (C) order.
 *
 * <p>Blocks are equal if their shapes and elements are equal. Arrays are shared rather than copied, so do not modify
 * them.
 *
 * <pre>{@code
 * Block block = Block.of(new double[] {1, 2, 3, 4, 5, 6}, 2, 3);
 * double last = block.at(1, 2);
 * }</pre>
 *
 * @param shape the length of each axis, which is empty for a scalar
 * @param data a {@code double[]}, {@code float[]}, {@code long[]}, {@code int[]}, {@code boolean[]} or
 *     {@link ComplexArray}
 */
public record Block(int[] shape, Object data) {

    /**
     * Creates a block without copying its arrays.
     *
     * @throws IllegalArgumentException if the data has an unsupported type or does not match the shape
     */
    public Block {
        DType.of(data);
        if (Shapes.size(shape) != DType.length(data)) {
            throw new IllegalArgumentException(
                    "cannot reshape array of size " + DType.length(data) + " into shape " + Shapes.text(shape));
        }
    }

    /** Creates a block filled with zeros, or with false for booleans. */
    public static Block zeros(DType dtype, int... shape) {
        return new Block(shape, dtype.allocate(Math.toIntExact(Shapes.size(shape))));
    }

    /** Wraps a flat Java array in a block of the given shape. Without a shape, the block is one-dimensional. */
    public static Block of(Object data, int... shape) {
        return new Block(shape.length == 0 ? new int[] {DType.length(data)} : shape, data);
    }

    /** Creates a zero-dimensional block that holds one double. */
    public static Block scalar(double value) {
        return new Block(new int[0], new double[] {value});
    }

    /** Returns the element type. */
    public DType dtype() {
        return DType.of(data);
    }

    /** Returns the number of axes. */
    public int rank() {
        return shape.length;
    }

    /** Returns the number of elements. */
    public int size() {
        return DType.length(data);
    }

    /** Returns a block that shares these elements and has another shape of the same size. */
    public Block reshape(int... other) {
        return new Block(other, data);
    }

    /**
     * Returns the backing array without copying or converting it.
     *
     * @throws ClassCastException if the block has another element type
     */
    public double[] doubles() {
        return (double[]) data;
    }

    /**
     * Returns the backing array without copying or converting it.
     *
     * @throws ClassCastException if the block has another element type
     */
    public float[] floats() {
        return (float[]) data;
    }

    /**
     * Returns the backing array without copying or converting it.
     *
     * @throws ClassCastException if the block has another element type
     */
    public long[] longs() {
        return (long[]) data;
    }

    /**
     * Returns the backing array without copying or converting it.
     *
     * @throws ClassCastException if the block has another element type
     */
    public int[] ints() {
        return (int[]) data;
    }

    /**
     * Returns the backing array without copying or converting it.
     *
     * @throws ClassCastException if the block has another element type
     */
    public boolean[] booleans() {
        return (boolean[]) data;
    }

    /**
     * Returns the backing array without copying or converting it.
     *
     * @throws ClassCastException if the block has another element type
     */
    public ComplexArray complexes() {
        return (ComplexArray) data;
    }

    /**
     * Returns the element at one zero-based index per axis as a double, with true converted to 1. Use
     * {@link #complexes} for complex elements.
     *
     * @throws IndexOutOfBoundsException if the indices do not match the shape
     */
    public double at(int... index) {
        if (index.length != shape.length) {
            throw new IndexOutOfBoundsException(index.length + " indices for an array of shape " + Shapes.text(shape));
        }
        int flat = 0;
        for (int axis = 0; axis < index.length; axis++) {
            flat = flat * shape[axis] + java.util.Objects.checkIndex(index[axis], shape[axis]);
        }
        return element(flat);
    }

    /** Returns the element at a row-major position as a double, with true converted to 1. */
    public double element(int flat) {
        return data instanceof boolean[] flags ? (flags[flat] ? 1 : 0) : Array.getDouble(data, flat);
    }

    /** Returns the integer or boolean element at a row-major position as a long, without loss of precision. */
    public long wholeElement(int flat) {
        return data instanceof boolean[] flags ? (flags[flat] ? 1 : 0) : Array.getLong(data, flat);
    }

    /** Returns a block with its own copy of the elements. */
    public Block copy() {
        Block copy = zeros(dtype(), shape);
        Object from = data instanceof ComplexArray complex ? complex.parts() : data;
        Object to = copy.data instanceof ComplexArray complex ? complex.parts() : copy.data;
        System.arraycopy(from, 0, to, 0, Array.getLength(from));
        return copy;
    }

    /** Returns the elements converted to doubles. For a block of doubles, the result is the backing array itself. */
    public double[] toDoubles() {
        if (data instanceof double[] values) {
            return values;
        }
        double[] values = new double[size()];
        Arrays.setAll(values, this::element);
        return values;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Block that
                && Arrays.equals(shape, that.shape)
                && Arrays.deepEquals(new Object[] {data}, new Object[] {that.data});
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(shape) + Arrays.deepHashCode(new Object[] {data});
    }

    /** Returns the element type and shape, such as {@code Block[double, (3, 4)]}. */
    @Override
    public String toString() {
        return "Block[" + dtype() + ", " + Shapes.text(shape) + "]";
    }
}
