package io.akkord.learn.internal.convert;

import io.akkord.learn.data.Layout;
import java.util.List;
import java.util.stream.IntStream;

/** Cuts rows into partitions. */
public final class Slices {

    /** Of a partition, unless a program says otherwise. */
    public static final long USUAL_BYTES = 32L << 20;

    private Slices() {}

    /** As few as the bytes allow, and about equal; each has one row at least. */
    public static int rowsOfEach(long rows, long bytesOfRow, long mostBytes) {
        long most = Math.max(1, Math.min(Integer.MAX_VALUE, mostBytes / bytesOfRow));
        long slices = Math.max(1, (rows + most - 1) / most);
        return (int) Math.max(1, (rows + slices - 1) / slices);
    }

    /** The same for rows of so many numbers, with a label and a weight. */
    public static int rowsOfEach(long rows, Layout layout, long mostBytes) {
        return rowsOfEach(rows, (layout.width() + 2L) * Double.BYTES, mostBytes);
    }

    public static <T> List<List<T>> of(List<T> all, int each) {
        return IntStream.iterate(0, first -> first < all.size(), first -> first + each)
                .mapToObj(first -> List.copyOf(all.subList(first, Math.min(all.size(), first + each))))
                .toList();
    }
}
