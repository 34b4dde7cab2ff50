package io.akkord.array;

import java.util.Arrays;

/**
 * Holds a flat array of double-precision complex numbers. Arrays are shared rather than copied, so do not modify them.
 *
 * @param parts the interleaved real and imaginary parts, as in BLAS and NumPy
 */
public record ComplexArray(double[] parts) {

    /**
     * Wraps interleaved real and imaginary parts.
     *
     * @throws IllegalArgumentException if the number of parts is odd
     */
    public ComplexArray {
        if (parts.length % 2 != 0) {
            throw new IllegalArgumentException(
                    "complex numbers have two parts each, but " + parts.length + " parts are given");
        }
    }

    /** Creates complex numbers from separate arrays of real and imaginary parts. Omitted imaginary parts are 0. */
    public static ComplexArray of(double[] real, double... imaginary) {
        if (imaginary.length != real.length && imaginary.length != 0) {
            throw new IllegalArgumentException(
                    real.length + " real parts and " + imaginary.length + " imaginary ones; give as many of both");
        }
        double[] parts = new double[Math.multiplyExact(2, real.length)];
        for (int i = 0; i < real.length; i++) {
            parts[2 * i] = real[i];
            parts[2 * i + 1] = imaginary.length == 0 ? 0 : imaginary[i];
        }
        return new ComplexArray(parts);
    }

    /** Returns the number of complex elements. */
    public int length() {
        return parts.length / 2;
    }

    /** Returns the real part of the element at an index. */
    public double real(int i) {
        return parts[2 * i];
    }

    /** Returns the imaginary part of the element at an index. */
    public double imaginary(int i) {
        return parts[2 * i + 1];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ComplexArray that && Arrays.equals(parts, that.parts);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(parts);
    }

    /** Returns the type and length, such as {@code ComplexArray[3]}. */
    @Override
    public String toString() {
        return "ComplexArray[" + length() + "]";
    }
}
