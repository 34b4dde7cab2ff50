package io.akkord.learn.data;

import ai.onnxruntime.platform.Fp16Conversions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Holds an input or output of a neural network, with its elements in row-major order. Tensors are equal if their types,
 * shapes and elements are equal. The array is shared rather than copied, so do not modify it.
 *
 * @param type the type of the elements
 * @param shape the length of each axis; a scalar has no axis
 * @param bytes the elements in little-endian order, or nothing for strings
 * @param strings the elements of a tensor of strings, or nothing for numbers
 */
public record Tensor(Type type, List<Integer> shape, byte[] bytes, List<String> strings) {

    /** A larger integer may be rounded when it becomes a double. */
    private static final double LARGEST_EXACT = 0x1p53;

    private static final double LARGEST_FLOAT16 = 65_504;

    /** Lists the element types, which are named as in ONNX. */
    public enum Type {
        /** Represents IEEE floats of 16 bits. */
        FLOAT16(2),
        /** Represents the upper 16 bits of floats. */
        BFLOAT16(2),
        /** Represents floats of 32 bits. */
        FLOAT(4),
        /** Represents floats of 64 bits. */
        DOUBLE(8),
        /** Represents unsigned bytes. */
        UINT8(1),
        /** Represents signed bytes. */
        INT8(1),
        /** Represents signed integers of 16 bits. */
        INT16(2),
        /** Represents signed integers of 32 bits. */
        INT32(4),
        /** Represents signed integers of 64 bits. */
        INT64(8),
        /** Represents booleans as 0 and 1. */
        BOOL(1),
        /** Represents strings. */
        STRING(0);

        private final int size;

        Type(int size) {
            this.size = size;
        }

        /** Returns whether the elements are floating-point numbers. */
        public boolean isFloating() {
            return this == FLOAT16 || this == BFLOAT16 || this == FLOAT || this == DOUBLE;
        }

        /** Returns whether a number is within the range of this type, and is whole unless the type is floating. */
        public boolean holds(double number) {
            return switch (this) {
                case FLOAT16 -> !Double.isFinite(number) || Math.abs(number) <= LARGEST_FLOAT16;
                case BFLOAT16, FLOAT -> !Double.isFinite(number) || Float.isFinite((float) number);
                case DOUBLE -> true;
                case UINT8 -> number == ((int) number & 0xff);
                case INT8 -> number == (byte) (int) number;
                case BOOL -> number == 0 || number == 1;
                case INT16 -> number == (short) (int) number;
                case INT32 -> number == (int) number;
                case INT64 -> number == Math.rint(number) && Math.abs(number) < LARGEST_EXACT;
                case STRING -> false;
            };
        }
    }

    /**
     * Describes an input or output that a network declares.
     *
     * @param name the name in the network's file
     * @param type the type of the elements
     * @param shape the length of each axis, which is -1 for a dynamic axis
     */
    public record Spec(String name, Type type, List<Integer> shape) {
        @Override
        public String toString() {
            return name + ": " + type + shape;
        }
    }

    /** Creates a tensor, requiring as many elements as the shape has. */
    public Tensor {
        shape = List.copyOf(shape);
        strings = List.copyOf(strings);
        double size = shape.stream()
                .mapToDouble(length -> length < 0 ? Double.NaN : length)
                .reduce(1, (a, b) -> a * b);
        if (bytes.length != size * type.size || strings.size() != (type == Type.STRING ? size : 0)) {
            throw new LearnException("a tensor of " + type + " with the shape " + shape + " cannot have "
                    + (type == Type.STRING ? strings.size() : bytes.length / type.size)
                    + " elements; give as many as the product of the lengths");
        }
    }

    /** Creates a tensor of 32-bit floats from a copy of the values. */
    public static Tensor of(float[] values, int... shape) {
        ByteBuffer bytes = allocate(Type.FLOAT, values.length);
        bytes.asFloatBuffer().put(values);
        return of(Type.FLOAT, bytes, shape);
    }

    /** Creates a tensor of doubles from a copy of the values. */
    public static Tensor of(double[] values, int... shape) {
        ByteBuffer bytes = allocate(Type.DOUBLE, values.length);
        bytes.asDoubleBuffer().put(values);
        return of(Type.DOUBLE, bytes, shape);
    }

    /** Creates a tensor of 64-bit integers from a copy of the values. */
    public static Tensor of(long[] values, int... shape) {
        ByteBuffer bytes = allocate(Type.INT64, values.length);
        bytes.asLongBuffer().put(values);
        return of(Type.INT64, bytes, shape);
    }

    /** Creates a tensor of unsigned bytes from a copy of the values. */
    public static Tensor of(byte[] values, int... shape) {
        return of(Type.UINT8, ByteBuffer.wrap(values.clone()), shape);
    }

    /** Creates a tensor of strings. */
    public static Tensor of(List<String> values, int... shape) {
        return new Tensor(Type.STRING, IntStream.of(shape).boxed().toList(), new byte[0], values);
    }

    @SuppressWarnings("ByteBufferBackingArray") // The buffer comes from allocate.
    private static Tensor of(Type type, ByteBuffer bytes, int[] shape) {
        return new Tensor(type, IntStream.of(shape).boxed().toList(), bytes.array(), List.of());
    }

    private static ByteBuffer allocate(Type type, int size) {
        return ByteBuffer.allocate(Math.multiplyExact(size, type.size)).order(ByteOrder.LITTLE_ENDIAN);
    }

    private ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of elements. */
    public int size() {
        return type == Type.STRING ? strings.size() : bytes.length / type.size;
    }

    /**
     * Returns one element, given its position on each axis.
     *
     * @throws IndexOutOfBoundsException if the position is not in the tensor
     */
    public double get(int... position) {
        if (position.length != shape.size()) {
            throw new IndexOutOfBoundsException(
                    "the tensor has the shape " + shape + "; give " + shape.size() + " indexes");
        }
        int at = 0;
        for (int axis = 0; axis < position.length; axis++) {
            at = at * shape.get(axis) + Objects.checkIndex(position[axis], shape.get(axis));
        }
        return number(buffer(), at);
    }

    /** Returns a copy of the elements as floats, which rounds doubles and large integers. */
    public float[] floats() {
        float[] all = new float[size()];
        ByteBuffer from = buffer();
        if (type == Type.FLOAT) {
            from.asFloatBuffer().get(all);
        } else {
            for (int at = 0; at < all.length; at++) {
                all[at] = (float) number(from, at);
            }
        }
        return all;
    }

    /** Returns a copy of the elements as doubles, which rounds integers of more than 53 bits. */
    public double[] doubles() {
        ByteBuffer from = buffer();
        return IntStream.range(0, size()).mapToDouble(at -> number(from, at)).toArray();
    }

    /**
     * Returns a copy of the elements as integers.
     *
     * @throws LearnException if an element is not a whole number
     */
    public long[] longs() {
        long[] all = new long[size()];
        as(Type.INT64).buffer().asLongBuffer().get(all);
        return all;
    }

    /**
     * Converts the elements to another type. A floating-point type rounds them.
     *
     * @throws LearnException if an element is beyond the range of the type, or has a fraction that the type cannot hold
     */
    public Tensor as(Type other) {
        if (other == type) {
            return this;
        }
        ByteBuffer from = buffer();
        ByteBuffer to = allocate(other, size());
        for (int at = 0, size = size(); at < size; at++) {
            double number = number(from, at);
            if (!other.holds(number)) {
                throw new LearnException("the element " + number + " of a tensor cannot be converted to " + other
                        + "; give values that this type can hold");
            }
            put(other, number, to);
        }
        return of(other, to, shape.stream().mapToInt(length -> length).toArray());
    }

    private double number(ByteBuffer from, int at) {
        return switch (type) {
            case FLOAT16 -> Fp16Conversions.fp16ToFloat(from.getShort(at * Short.BYTES));
            case BFLOAT16 -> Fp16Conversions.bf16ToFloat(from.getShort(at * Short.BYTES));
            case FLOAT -> from.getFloat(at * Float.BYTES);
            case DOUBLE -> from.getDouble(at * Double.BYTES);
            case UINT8, BOOL -> from.get(at) & 0xff;
            case INT8 -> from.get(at);
            case INT16 -> from.getShort(at * Short.BYTES);
            case INT32 -> from.getInt(at * Integer.BYTES);
            case INT64 -> (double) from.getLong(at * Long.BYTES);
            case STRING -> throw new LearnException("the tensor holds strings and no numbers; call strings()");
        };
    }

    private static void put(Type type, double number, ByteBuffer to) {
        switch (type) {
            case FLOAT16 -> to.putShort(Fp16Conversions.floatToFp16((float) number));
            case BFLOAT16 -> to.putShort(Fp16Conversions.floatToBf16((float) number));
            case FLOAT -> to.putFloat((float) number);
            case DOUBLE -> to.putDouble(number);
            case UINT8, INT8, BOOL -> to.put((byte) (int) number);
            case INT16 -> to.putShort((short) (int) number);
            case INT32 -> to.putInt((int) number);
            case INT64 -> to.putLong((long) number);
            case STRING -> {}
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Tensor that
                && type == that.type
                && shape.equals(that.shape)
                && Arrays.equals(bytes, that.bytes)
                && strings.equals(that.strings);
    }

    @Override
    public int hashCode() {
        return Objects.hash(type.name(), shape, Arrays.hashCode(bytes), strings);
    }

    /** Returns the type and the shape, such as {@code FLOAT[1, 1000]}. */
    @Override
    public String toString() {
        return type.name() + shape;
    }
}
