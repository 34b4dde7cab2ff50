package io.akkord.array;

import java.lang.reflect.Array;
import java.util.Locale;

/** Lists the element types of arrays from narrowest to widest. Mixed types are promoted by NumPy's rules. */
public enum DType {
    /** Corresponds to NumPy's {@code bool}. */
    BOOLEAN(1),
    /** Corresponds to NumPy's {@code int32} and wraps around on overflow. */
    INT(4),
    /** Corresponds to NumPy's {@code int64} and wraps around on overflow. */
    LONG(8),
    /** Corresponds to NumPy's {@code float32}. */
    FLOAT(4),
    /** Corresponds to NumPy's {@code float64}. */
    DOUBLE(8),
    /** Corresponds to NumPy's {@code complex128}, but does not support ordering. */
    COMPLEX(16);

    private final int bytes;

    DType(int bytes) {
        this.bytes = bytes;
    }

    /** Returns the size of one element in bytes. */
    public int bytes() {
        return bytes;
    }

    /** Returns whether this type is {@link #FLOAT} or {@link #DOUBLE}. */
    public boolean isFloating() {
        return this == FLOAT || this == DOUBLE;
    }

    /** Returns whether this type is {@link #BOOLEAN}, {@link #INT} or {@link #LONG}. */
    public boolean isWhole() {
        return compareTo(LONG) <= 0;
    }

    /** Returns the result type of an operation on two types, like {@code numpy.promote_types}. */
    public static DType promote(DType a, DType b) {
        DType wide = a.compareTo(b) >= 0 ? a : b;
        DType narrow = wide == a ? b : a;
        return wide == FLOAT && (narrow == INT || narrow == LONG) ? DOUBLE : wide;
    }

    /** Returns {@link #DOUBLE} for boolean and integer types, and this type otherwise. */
    public DType floating() {
        return isWhole() ? DOUBLE : this;
    }

    /** Returns the type in which sums are accumulated: {@link #LONG}, {@link #DOUBLE} or {@link #COMPLEX}. */
    public DType wide() {
        return isWhole() ? LONG : this == FLOAT ? DOUBLE : this;
    }

    /** Allocates a zero-filled Java array or {@link ComplexArray} of this type. */
    public Object allocate(int length) {
        return switch (this) {
            case BOOLEAN -> new boolean[length];
            case INT -> new int[length];
            case LONG -> new long[length];
            case FLOAT -> new float[length];
            case DOUBLE -> new double[length];
            case COMPLEX -> new ComplexArray(new double[Math.multiplyExact(2, length)]);
        };
    }

    /** The number of elements of what {@link #allocate} makes. */
    static int length(Object data) {
        return data instanceof ComplexArray complex ? complex.length() : Array.getLength(data);
    }

    /**
     * Returns the element type of a Java array or {@link ComplexArray}.
     *
     * @throws IllegalArgumentException if the type is unsupported
     */
    public static DType of(Object data) {
        if (data instanceof double[]) {
            return DOUBLE;
        }
        if (data instanceof float[]) {
            return FLOAT;
        }
        if (data instanceof long[]) {
            return LONG;
        }
        if (data instanceof int[]) {
            return INT;
        }
        if (data instanceof boolean[]) {
            return BOOLEAN;
        }
        if (data instanceof ComplexArray) {
            return COMPLEX;
        }
        throw new IllegalArgumentException("elements cannot be "
                + data.getClass().getSimpleName()
                + "; give double[], float[], long[], int[], boolean[] or a ComplexArray");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
