package io.akkord.table;

import java.util.List;

/**
 * Defines the rows over which a window function is evaluated, like the {@code OVER} clause in SQL. Create a window with
 * {@link Exprs#by}. Instances are immutable.
 *
 * <pre>{@code
 * Window lastThree = Exprs.by("city").orderBy("day").rows(2, 0);
 * Tables.in(akkord).csv("sales.csv").with("recent", Exprs.avg("price").over(lastThree)).show();
 * }</pre>
 */
public final class Window {
    /** Extends the frame of {@link #rows} to the first or last row of the window. */
    public static final long UNBOUNDED = Long.MAX_VALUE;

    private final BoundSql partition;
    private final List<SortOrder> order;
    private final String frame;

    Window(BoundSql partition, List<SortOrder> order, String frame) {
        this.partition = partition;
        this.order = order;
        this.frame = frame;
    }

    /**
     * Returns a window ordered by the given keys. Unless you set a frame with {@link #rows}, an aggregate covers all
     * rows up to the current row, including rows tied with it.
     */
    public Window orderBy(SortOrder... keys) {
        return new Window(partition, List.of(keys), frame);
    }

    /**
     * Returns a window ordered by the named columns.
     *
     * @param keys column names, each optionally followed by {@code asc} or {@code desc}
     */
    public Window orderBy(String... keys) {
        return orderBy(SortOrder.parse(keys));
    }

    /**
     * Returns a window whose frame covers the current row and its neighbors.
     *
     * @param before the number of preceding rows, or {@link #UNBOUNDED}
     * @param after the number of following rows, or {@link #UNBOUNDED}
     * @throws IllegalArgumentException if either number is negative
     */
    public Window rows(long before, long after) {
        return new Window(
                partition, order, " ROWS BETWEEN " + bound(before) + " PRECEDING AND " + bound(after) + " FOLLOWING");
    }

    private static String bound(long rows) {
        return rows == UNBOUNDED ? "UNBOUNDED" : Long.toString(TableActions.rowCount(rows));
    }

    BoundSql sql() {
        return BoundSql.of(partition, SortOrder.clause(order), frame);
    }
}
