package io.akkord.array.internal.dense;

import io.akkord.array.ComplexArray;
import java.nio.Buffer;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import org.bytedeco.javacpp.DoublePointer;
import org.bytedeco.javacpp.FloatPointer;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.openblas.global.openblas;

/**
 * A product that OpenBLAS adds up outside the heap, where the thread keeps room for it and for copies of operands. Only as
 * much of these is copied at a time as one pass of OpenBLAS over the sum takes: the copies stay in the cache, where
 * OpenBLAS reads them at once.
 *
 * @param <A> the Java arrays
 * @param <P> what points to their copies
 */
abstract class NativeProduct<A, P extends Pointer> implements Dense.Product<A> {

    /** Inner steps of one pass. More are packed in parts by OpenBLAS anyway, fewer pass over the sum too often. */
    private static final int DEPTH = 256;

    /** Elements that are worth a call: of narrow operands more inner steps are taken at once. */
    private static final int WORTH = 1 << 18;

    private final NativeBuffer<P> room;
    /** Places that an element takes. */
    private final int width;

    private final int rows;
    private final int columns;
    private final P sum;
    private boolean begun;

    private NativeProduct(NativeBuffer<P> room, int width, int rows, int columns) {
        this.room = room;
        this.width = width;
        this.rows = rows;
        this.columns = columns;
        this.sum = room.of(2, (long) width * Math.multiplyExact(rows, columns));
    }

    /** Copies elements into memory outside the heap, from this place on. */
    abstract void write(A from, int at, int count, Buffer to, int place);

    abstract void read(P from, A to, int at, int count);

    /** {@code sum = scale * sum + x y}. */
    abstract void multiply(int[] orders, int[] sizes, P x, P y, int[] strides, int scale, P sum);

    @Override
    public void add(A a, int aFrom, boolean aTransposed, A b, int bFrom, boolean bTransposed, int inner) {
        int[] orders = {NativeDense.order(aTransposed), NativeDense.order(bTransposed)};
        int depth = Math.max(DEPTH, WORTH / Math.max(1, Math.max(rows, columns)));
        int passes = Math.max(1, (inner + depth - 1) / depth);
        for (int pass = 0; pass < passes; pass++) {
            int from = (int) ((long) inner * pass / passes);
            int steps = (int) ((long) inner * (pass + 1) / passes) - from;
            P x = aTransposed
                    ? copy(0, a, aFrom + from * rows, 1, 0, steps * rows)
                    : copy(0, a, aFrom + from, rows, inner, steps);
            P y = bTransposed
                    ? copy(1, b, bFrom + from, columns, inner, steps)
                    : copy(1, b, bFrom + from * columns, 1, 0, steps * columns);
            int[] strides = {Math.max(1, aTransposed ? rows : steps), Math.max(1, bTransposed ? steps : columns)};
            multiply(orders, new int[] {rows, columns, steps}, x, y, strides, begun ? 1 : 0, sum);
            begun = true;
        }
    }

    @Override
    public void get(A to, int at) {
        if (begun) {
            read(sum, to, at, rows * columns);
        }
    }

    /** Pieces that begin {@code stride} elements apart, without what lies between them. */
    private P copy(int place, A operand, int from, int pieces, int stride, int length) {
        P memory = room.of(place, (long) width * pieces * length);
        Buffer to = memory.asBuffer();
        for (int piece = 0; piece < pieces; piece++) {
            write(operand, from + piece * stride, length, to, piece * length);
        }
        return memory;
    }

    static final class Doubles extends NativeProduct<double[], DoublePointer> {
        private static final ThreadLocal<NativeBuffer<DoublePointer>> ROOMS =
                ThreadLocal.withInitial(() -> new NativeBuffer<>(DoublePointer::new));

        Doubles(int rows, int columns) {
            super(ROOMS.get(), 1, rows, columns);
        }

        @Override
        void write(double[] from, int at, int count, Buffer to, int place) {
            ((DoubleBuffer) to).put(place, from, at, count);
        }

        @Override
        void read(DoublePointer from, double[] to, int at, int count) {
            from.get(to, at, count);
        }

        @Override
        void multiply(
                int[] orders,
                int[] sizes,
                DoublePointer x,
                DoublePointer y,
                int[] strides,
                int scale,
                DoublePointer sum) {
            openblas.cblas_dgemm(
                    openblas.CblasRowMajor,
                    orders[0],
                    orders[1],
                    sizes[0],
                    sizes[1],
                    sizes[2],
                    1,
                    x,
                    strides[0],
                    y,
                    strides[1],
                    scale,
                    sum,
                    Math.max(1, sizes[1]));
        }
    }

    static final class Floats extends NativeProduct<float[], FloatPointer> {
        private static final ThreadLocal<NativeBuffer<FloatPointer>> ROOMS =
                ThreadLocal.withInitial(() -> new NativeBuffer<>(FloatPointer::new));

        Floats(int rows, int columns) {
            super(ROOMS.get(), 1, rows, columns);
        }

        @Override
        void write(float[] from, int at, int count, Buffer to, int place) {
            ((FloatBuffer) to).put(place, from, at, count);
        }

        @Override
        void read(FloatPointer from, float[] to, int at, int count) {
            from.get(to, at, count);
        }

        @Override
        void multiply(
                int[] orders, int[] sizes, FloatPointer x, FloatPointer y, int[] strides, int scale, FloatPointer sum) {
            openblas.cblas_sgemm(
                    openblas.CblasRowMajor,
                    orders[0],
                    orders[1],
                    sizes[0],
                    sizes[1],
                    sizes[2],
                    1,
                    x,
                    strides[0],
                    y,
                    strides[1],
                    scale,
                    sum,
                    Math.max(1, sizes[1]));
        }
    }

    static final class Complexes extends NativeProduct<ComplexArray, DoublePointer> {

        private static final DoublePointer ONE = new DoublePointer(1, 0);
        private static final DoublePointer ZERO = new DoublePointer(0, 0);

        Complexes(int rows, int columns) {
            super(Doubles.ROOMS.get(), 2, rows, columns);
        }

        @Override
        void write(ComplexArray from, int at, int count, Buffer to, int place) {
            ((DoubleBuffer) to).put(2 * place, from.parts(), 2 * at, 2 * count);
        }

        @Override
        void read(DoublePointer from, ComplexArray to, int at, int count) {
            from.get(to.parts(), 2 * at, 2 * count);
        }

        @Override
        void multiply(
                int[] orders,
                int[] sizes,
                DoublePointer x,
                DoublePointer y,
                int[] strides,
                int scale,
                DoublePointer sum) {
            openblas.cblas_zgemm(
                    openblas.CblasRowMajor,
                    orders[0],
                    orders[1],
                    sizes[0],
                    sizes[1],
                    sizes[2],
                    ONE,
                    x,
                    strides[0],
                    y,
                    strides[1],
                    scale == 0 ? ZERO : ONE,
                    sum,
                    Math.max(1, sizes[1]));
        }
    }
}
