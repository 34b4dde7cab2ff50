package io.akkord.array.internal.dense;

import io.akkord.array.ComplexArray;

/** A product of complex matrices by four of their parts. */
record JavaComplexProduct(JavaProduct real, JavaProduct imaginary) implements Dense.Product<ComplexArray> {

    /** The real or the imaginary parts, or these with the other sign. */
    private static double[] parts(ComplexArray values, int from, int count, int which, int sign) {
        double[] parts = new double[count];
        for (int i = 0; i < count; i++) {
            parts[i] = sign * values.parts()[2 * (from + i) + which];
        }
        return parts;
    }

    @Override
    public void add(
            ComplexArray a, int aFrom, boolean aTransposed, ComplexArray b, int bFrom, boolean bTransposed, int inner) {
        int aSize = real.rows() * inner;
        int bSize = inner * real.columns();
        double[] aReal = parts(a, aFrom, aSize, 0, 1);
        double[] aImaginary = parts(a, aFrom, aSize, 1, 1);
        double[] bReal = parts(b, bFrom, bSize, 0, 1);
        double[] bImaginary = parts(b, bFrom, bSize, 1, 1);
        imaginary.add(aReal, 0, aTransposed, bImaginary, 0, bTransposed, inner);
        imaginary.add(aImaginary, 0, aTransposed, bReal, 0, bTransposed, inner);
        real.add(aReal, 0, aTransposed, bReal, 0, bTransposed, inner);
        real.add(parts(a, aFrom, aSize, 1, -1), 0, aTransposed, bImaginary, 0, bTransposed, inner);
    }

    @Override
    public void get(ComplexArray to, int at) {
        ComplexArray sum = ComplexArray.of(real.values(), imaginary.values());
        System.arraycopy(sum.parts(), 0, to.parts(), 2 * at, sum.parts().length);
    }
}
