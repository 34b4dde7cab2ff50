package io.akkord.table;

import io.akkord.table.engine.Sql;
import io.akkord.table.schema.TableException;
import io.akkord.table.value.Names;
import java.util.List;
import java.util.stream.Stream;

/**
 * Represents a table whose rows are grouped by key, ready to be aggregated. Rows with a NULL key form a group of their
 * own. Instances are immutable.
 *
 * <pre>{@code
 * Grouped byCity = Tables.in(akkord).csv("sales.csv").groupBy("city");
 * byCity.agg(Exprs.sum("price").as("total")).show();
 * byCity.pivot("item", Exprs.sum("price")).show();
 * }</pre>
 */
public final class Grouped {
    private static final int MOST_PIVOT_VALUES = 1000;

    private final Table table;
    private final List<Expr> keys;

    Grouped(Table table, List<Expr> keys) {
        this.table = table;
        this.keys = keys;
    }

    /**
     * Returns a lazy table with one row per group, containing the keys followed by the given aggregates. The row order
     * is unspecified.
     */
    public Table agg(Expr... aggregates) {
        String positions = keys.isEmpty() ? "()" : Sql.list(keys.size(), i -> Integer.toString(i + 1));
        return table.select(Stream.concat(keys.stream(), Stream.of(aggregates)).toList(), " GROUP BY " + positions);
    }

    /** Returns a lazy table with the keys of each group and its number of rows, in a column named {@code count}. */
    public Table count() {
        return agg(Exprs.count());
    }

    /**
     * Creates one result column for each distinct value of a column, in ascending order of the values. This method
     * immediately runs a query to find the values and blocks until it finishes. To avoid that query, use
     * {@link #pivot(String, List, Expr)}.
     *
     * @throws TableException if the column has more than 1,000 distinct values
     */
    public Table pivot(String column, Expr aggregate) {
        List<Row> found = table.unnamed()
                .select(column)
                .distinct()
                .top(MOST_PIVOT_VALUES + 1, Exprs.asc(column))
                .rows();
        if (found.size() > MOST_PIVOT_VALUES) {
            throw new TableException(
                    Sql.name(column) + " has more than " + MOST_PIVOT_VALUES
                            + " values, and each would be a column; group by it, or list the values: pivot(column, values, aggregate)");
        }
        return pivot(
                column, found.stream().flatMap(row -> row.values().stream()).toList(), aggregate);
    }

    /**
     * Creates one result column for each listed value. Each result column is named after its value and aggregates the
     * rows of the group that have this value.
     *
     * @param column the column whose values become column names
     * @param aggregate a single aggregate call, such as {@code sum("price")}
     * @throws TableException if two result columns would have the same name
     */
    public Table pivot(String column, List<?> values, Expr aggregate) {
        List<Expr> cells = values.stream()
                .map(value -> aggregate
                        .filter(Exprs.col(column).isSameAs(value))
                        .as("".equals(value) ? "(empty)" : RowFormatter.plain(value)))
                .toList();
        Names.requireDistinct(
                Stream.concat(keys.stream(), cells.stream()).map(Expr::toString).toList());
        return agg(cells.toArray(Expr[]::new));
    }
}
