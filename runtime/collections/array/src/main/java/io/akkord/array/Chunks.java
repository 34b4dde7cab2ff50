package io.akkord.array;

import java.util.Arrays;

/**
 * Describes how an array is divided into chunks along each axis. Chunks are numbered in row-major (C) order.
 *
 * <p>Every axis has at least one chunk, so an empty axis has one chunk of length 0. Instances are immutable and
 * thread-safe.
 *
 * <pre>{@code
 * Chunks chunks = Chunks.regular(new long[] {100_000, 50}, 10_000, -1);
 * Chunked ones = Create.full(chunks, DType.FLOAT, 1);
 * }</pre>
 */
public final class Chunks {

    /**
     * Specifies the default chunk size of 32 MiB, which amortizes task overhead while letting several chunks fit into a
     * small heap.
     */
    public static final long AUTO_BYTES = 32L << 20;

    private final int[][] lengths;
    private final long[][] starts;
    private final long[] shape;
    private final int count;

    private Chunks(int[][] lengths) {
        this.lengths = lengths;
        this.starts = new long[lengths.length][];
        this.shape = new long[lengths.length];
        long all = 1;
        for (int axis = 0; axis < lengths.length; axis++) {
            long[] begins = new long[lengths[axis].length + 1];
            for (int i = 0; i < lengths[axis].length; i++) {
                begins[i + 1] = begins[i] + lengths[axis][i];
            }
            starts[axis] = begins;
            shape[axis] = begins[begins.length - 1];
            all *= lengths[axis].length;
            if (all > Integer.MAX_VALUE) {
                throw new IllegalArgumentException("more than 2^31 chunks; give larger ones");
            }
        }
        this.count = (int) all;
    }

    /**
     * Creates a chunk grid from one array of chunk lengths per axis.
     *
     * @throws IllegalArgumentException if an axis has no chunks, a length is negative, or there are too many chunks
     */
    public static Chunks of(int[]... lengths) {
        int[][] copy = new int[lengths.length][];
        for (int axis = 0; axis < lengths.length; axis++) {
            copy[axis] = lengths[axis].clone();
            if (copy[axis].length == 0 || Arrays.stream(copy[axis]).anyMatch(length -> length < 0)) {
                throw new IllegalArgumentException("axis " + axis + " has the chunks " + Arrays.toString(lengths[axis])
                        + "; give at least one, none of them negative");
            }
        }
        return new Chunks(copy);
    }

    /**
     * Creates a grid of equally sized chunks, in which the last chunk of each axis may be shorter.
     *
     * @param chunk one length per axis, or a single length for all axes; -1 selects an entire axis
     * @throws IllegalArgumentException if the number of lengths is wrong, or a length is 0 or less than -1
     */
    public static Chunks regular(long[] shape, int... chunk) {
        Shapes.size(shape);
        if (chunk.length != shape.length && chunk.length != 1) {
            throw new IllegalArgumentException("chunks " + Shapes.text(chunk) + " do not fit an array of shape "
                    + Shapes.text(shape) + "; specify one length per axis");
        }
        int[][] lengths = new int[shape.length][];
        for (int axis = 0; axis < shape.length; axis++) {
            lengths[axis] = cut(shape[axis], chunk[chunk.length == 1 ? 0 : axis]);
        }
        return new Chunks(lengths);
    }

    private static int[] cut(long length, int chunk) {
        if (chunk < -1 || chunk == 0) {
            throw new IllegalArgumentException("a chunk has the length " + chunk + "; give at least 1, or -1 for all");
        }
        long one = chunk == -1 ? Math.max(1, length) : chunk;
        int[] lengths = new int[Math.toIntExact(Math.max(1, (length + one - 1) / one))];
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = Math.toIntExact(Math.min(one, length - i * one));
        }
        return lengths;
    }

    /** Creates a grid whose chunks occupy at most {@link #AUTO_BYTES} each. */
    public static Chunks auto(long[] shape, DType dtype) {
        return auto(shape, dtype, AUTO_BYTES);
    }

    /** Creates a grid whose chunks occupy at most {@code bytes} each and have roughly equal lengths along all axes. */
    public static Chunks auto(long[] shape, DType dtype, long bytes) {
        long elements = Math.min(Integer.MAX_VALUE - 8, Math.max(1, bytes / dtype.bytes()));
        int[] chunk = new int[shape.length];
        Integer[] shortestFirst = new Integer[shape.length];
        Arrays.setAll(shortestFirst, axis -> axis);
        Arrays.sort(shortestFirst, (a, b) -> Long.compare(shape[a], shape[b]));
        int left = shape.length;
        for (int axis : shortestFirst) {
            long side = Math.max(1, (long) Math.floor(Math.pow((double) elements, 1.0 / left) * (1 + 1e-12)));
            chunk[axis] = (int) Math.max(1, Math.min(shape[axis], side));
            elements = Math.max(1, elements / chunk[axis]);
            left--;
        }
        return shape.length == 0 ? new Chunks(new int[0][]) : regular(shape, chunk);
    }

    /** Returns the shape of the entire array. */
    public long[] shape() {
        return shape.clone();
    }

    /** Returns the number of axes. */
    public int rank() {
        return shape.length;
    }

    /** Returns the length of the entire array along an axis. */
    public long length(int axis) {
        return shape[axis];
    }

    /** Returns the number of elements in the entire array. */
    public long size() {
        return Shapes.size(shape);
    }

    /** Returns the total number of chunks. */
    public int count() {
        return count;
    }

    /** Returns the number of chunks along an axis. */
    public int count(int axis) {
        return lengths[axis].length;
    }

    /** Returns a copy of the chunk lengths along an axis. */
    public int[] lengths(int axis) {
        return lengths[axis].clone();
    }

    /** Returns a copy of the chunk lengths of every axis. */
    public int[][] lengths() {
        int[][] copy = new int[lengths.length][];
        Arrays.setAll(copy, this::lengths);
        return copy;
    }

    /**
     * Returns the index at which a chunk starts along an axis. Passing the axis's chunk count returns the length of the
     * axis.
     */
    public long start(int axis, int chunk) {
        return starts[axis][chunk];
    }

    /** Returns the position along an axis of the chunk that contains the given element index. */
    public int chunkAt(int axis, long element) {
        int found = Arrays.binarySearch(starts[axis], element);
        int chunk = found >= 0 ? found : -found - 2;
        while (chunk < lengths[axis].length - 1 && lengths[axis][chunk] == 0) {
            chunk++;
        }
        return Math.min(chunk, lengths[axis].length - 1);
    }

    /** Converts a chunk number to its coordinates in the chunk grid. */
    public int[] place(int chunk) {
        int[] place = new int[shape.length];
        int rest = chunk;
        for (int axis = shape.length - 1; axis >= 0; axis--) {
            place[axis] = rest % lengths[axis].length;
            rest /= lengths[axis].length;
        }
        return place;
    }

    /** Converts coordinates in the chunk grid to a chunk number. */
    public int number(int... place) {
        int number = 0;
        for (int axis = 0; axis < shape.length; axis++) {
            number = number * lengths[axis].length + place[axis];
        }
        return number;
    }

    /** Returns the shape of the chunk with the given number. */
    public int[] chunkShape(int chunk) {
        int[] place = place(chunk);
        int[] one = new int[place.length];
        Arrays.setAll(one, axis -> lengths[axis][place[axis]]);
        return one;
    }

    /** Returns the region of the array that a chunk covers. */
    public Region region(int chunk) {
        int[] place = place(chunk);
        long[] from = new long[place.length];
        Arrays.setAll(from, axis -> starts[axis][place[axis]]);
        return new Region(from, chunkShape(chunk), shape());
    }

    /** Returns the number of elements in the largest chunk. */
    public long largest() {
        long size = 1;
        for (int[] axis : lengths) {
            size *= Arrays.stream(axis).max().orElse(0);
        }
        return size;
    }

    /** Returns a copy with other chunk lengths along one axis. */
    public Chunks with(int axis, int... other) {
        int[][] all = lengths();
        all[axis] = other;
        return of(all);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Chunks that && Arrays.deepEquals(lengths, that.lengths);
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(lengths);
    }

    /** Returns the chunk lengths by axis, such as {@code ((2, 2, 1), (4,))}, abbreviating long lists. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("(");
        for (int axis = 0; axis < lengths.length; axis++) {
            int[] all = lengths[axis];
            String one = all.length <= 6
                    ? Shapes.text(all)
                    : "(" + all[0] + ", " + all[1] + ", …, " + all[all.length - 1] + ")×" + all.length;
            text.append(axis == 0 ? "" : ", ").append(one);
        }
        return text.append(lengths.length == 1 ? ",)" : ")").toString();
    }
}
