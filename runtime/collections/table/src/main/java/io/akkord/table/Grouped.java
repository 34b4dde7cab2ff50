package io.akkord.table;

import io.akkord.api.Operation;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.table.internal.convert.InferredRows;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.function.GroupFunction;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.value.ClassToken;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
     * Returns a lazy table with one row per group, containing the keys followed by the given aggregates.
     */
    public Table agg(Expr... aggregates) {
        return table.select(Stream.concat(keys.stream(), Stream.of(aggregates)).toList(), groupBy());
    }

    /** Returns a lazy table with the keys of each group and its number of rows, in a column named {@code count}. */
    public Table count() {
        return agg(Exprs.count());
    }

    /**
     * Calls a Java function once for each group, and returns a lazy table of all records that it returns. The groups are
     * divided among the workers, and each group must fit in the memory of one task.
     *
     * <p>The function must be deterministic and free of side effects. This method blocks until a worker has inspected
     * it. pandas calls this operation {@code apply}, and PySpark calls it {@code applyInPandas}.
     *
     * <pre>{@code
     * record Sale(double price) {}
     * record Latest(String city, double price) {}
     *
     * Table latest = Tables.in(akkord).csv("sales.csv").orderBy("day desc").groupBy("city").flatMapGroups(
     *         Sale.class, Latest.class, (key, sales) -> List.of(new Latest(key.getString("city"), sales.get(0).price())));
     * }</pre>
     *
     * @param type the class of the rows, as for {@link TableActions#toList}
     * @param result the record class whose components become the columns
     * @param function gets the key of a group, and its rows in the order of the table
     */
    public <T, R extends Record> Table flatMapGroups(
            Class<T> type, Class<R> result, Operation2<Row, List<T>, Iterable<R>> function) {
        if (InferredRows.needsValues(result)) {
            throw new TableException(
                    "the class " + result.getSimpleName()
                            + " does not tell the columns of the result; pass them instead, as in \"city VARCHAR, total DOUBLE\"");
        }
        return mapped(
                type,
                InferredRows.struct(TypeInference.columns(result, List.of())).toString(),
                function);
    }

    /**
     * Calls a Java function for each group like {@link #flatMapGroups(Class, Class, Operation2)}, and takes rows, maps or
     * records from it. A column that a result lacks is NULL, and the query fails if a value does not fit its column.
     *
     * @param type the class of the rows, as for {@link TableActions#toList}
     * @param columns the names and SQL types of the result, as in {@code "city VARCHAR, total DOUBLE"}
     * @param function gets the key of a group, and its rows in the order of the table
     */
    public <T> Table flatMapGroups(Class<T> type, String columns, Operation2<Row, List<T>, Iterable<?>> function) {
        return mapped(type, "STRUCT(" + columns + ")", function);
    }

    private Table mapped(Class<?> type, String result, Operation function) {
        GroupFunction ofGroup = new GroupFunction(Portable.of(function), ClassToken.of(Row.class), ClassToken.of(type));
        JavaFunction call = JavaFunction.of(table.runner, ofGroup, List.class, Map.class, List.class)
                .takingNulls()
                .returning(result + "[]");
        List<String> names =
                Names.requireDistinct(keys.stream().map(Expr::toString).toList());
        String key = keys.isEmpty()
                ? "NULL"
                : "struct_pack(" + Sql.list(names.size(), i -> Sql.name(names.get(i)) + " := key" + i) + ")";
        return table.derived(input -> collected(input, type))
                .select(Exprs.expr(
                        "unnest({0}, max_depth := 2)",
                        call.apply(new Expr(BoundSql.of(key), "key", Expr.Form.OTHER), Exprs.col("members"))));
    }

    /** Returns a row for each group, with its keys and the list of its rows. */
    private Table collected(Table input, Class<?> type) {
        List<String> needed = GroupFunction.columnsFor(type, input.names());
        List<Expr> all = new ArrayList<>();
        keys.forEach(key -> all.add(key.as("key" + all.size())));
        List<Expr> group = new ArrayList<>(
                all.stream().map(key -> Exprs.col(key.toString())).toList());
        all.add(Exprs.struct(needed.toArray(String[]::new)).as("member"));
        group.add(Exprs.expr("list(member ORDER BY " + Table.POSITION + ")").as("members"));
        ColumnUse use = type == Row.class ? ColumnUse.LISTED_AND_READ : ColumnUse.NAMED;
        return input.select(all, "", use).numbered().select(group, groupBy());
    }

    private String groupBy() {
        return " GROUP BY " + (keys.isEmpty() ? "()" : Sql.list(keys.size(), i -> Integer.toString(i + 1)));
    }

    /**
     * Creates one result column for each distinct value of a column, in ascending order of the values. This method
     * immediately runs a query to find the values and blocks until it finishes. To avoid that query, use
     * {@link #pivot(String, List, Expr)}.
     *
     * @throws TableException if the column has more than 1,000 distinct values
     */
    public Table pivot(String column, Expr aggregate) {
        // The order of the columns changes no value, and that of lists is never refused.
        Expr key = DriftedTypes.mayAllowForNumbersAsText()
                ? Exprs.call("list_value", Exprs.col(column))
                : Exprs.col(column);
        List<Row> found = table.unnamed()
                .select(column)
                .distinct()
                .top(MOST_PIVOT_VALUES + 1, key.asc())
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
