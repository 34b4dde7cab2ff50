package io.akkord.samples.bench.exchange;

import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The generated rows of one task, by their numbers. In a table, the key of a row is its number modulo {@code keys}. */
public record RowRange(long from, long to, long step, long keys) implements Partition {
    private static final long SCRAMBLE = 2_654_435_761L;
    private static final long MASK = 0xFFFF_FFFFL;

    /** Consecutive rows for each task, so that the rows of a key are in many tasks. */
    static List<RowRange> scattered(long rows, int width, long keys) {
        return IntStream.range(0, width)
                .mapToObj(task -> new RowRange(rows * task / width, rows * (task + 1) / width, 1, keys))
                .toList();
    }

    /** The same rows with each key in one task, and as many tasks without rows. The width must divide the keys. */
    static List<RowRange> colocated(long rows, int width, long keys) {
        return IntStream.range(0, 2 * width)
                .mapToObj(task -> new RowRange(task, task < width ? rows : task, width, keys))
                .toList();
    }

    LongStream values() {
        return LongStream.range(0, (to - from + step - 1) / step).map(i -> ((from + i * step) * SCRAMBLE) & MASK);
    }

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) {
        return "SELECT i % " + keys + ", (i * " + SCRAMBLE + ") & " + MASK + " FROM range(" + from + ", " + to + ", "
                + step + ") t(i)";
    }
}
