package io.akkord.table;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.sql.SqlScript;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates column expressions, aggregates, windows, sort keys and join conditions. The methods are designed for static
 * import. The aggregates of this class ignore NULL values, as in SQL.
 *
 * <pre>{@code
 * Tables.in(akkord).csv("sales.csv")
 *         .where(Exprs.col("item").in("tea", "jam"))
 *         .groupBy("city")
 *         .agg(Exprs.count(), Exprs.avg("price").as("average"))
 *         .orderBy(Exprs.desc("average"))
 *         .show();
 * }</pre>
 */
public final class Exprs {
    private Exprs() {}

    /**
     * Refers to a column by name. The name may contain any characters and must not be quoted.
     *
     * @param name the column name, matched without regard to ASCII case; a dot is part of the name, so use
     *     {@link Expr#field} for a field of a struct
     */
    public static Expr col(String name) {
        return new Expr(BoundSql.of(Sql.name(name)), name, Expr.Form.TEXT);
    }

    /**
     * Returns a literal value, or NULL for {@code null}. The value is bound as a parameter and never inserted into the
     * SQL text.
     */
    public static Expr lit(@Nullable Object value) {
        return Expr.of(value);
    }

    /**
     * Creates an expression from SQL, such as {@code expr("price * {0}", rate)}.
     *
     * @param sql an expression in DuckDB's dialect
     * @param arguments the values, expressions or Java functions for the placeholders, as in
     *     {@link Tables#sql(String, Object...)}; tables are not allowed
     * @throws io.akkord.table.schema.TableException if a placeholder has no argument, or an argument is unused
     */
    public static Expr expr(String sql, @Nullable Object... arguments) {
        return new Expr(
                BoundSql.filled(
                        sql, Arrays.stream(arguments).map(BoundSql::argument).toList()),
                SqlScript.single(sql),
                Expr.Form.TEXT);
    }

    /**
     * Calls any DuckDB function, as in {@code call("round", col("price"), 2)}.
     *
     * <p>A string argument is a literal, so wrap column names in {@link #col}.
     *
     * @param function the name of a scalar, aggregate or window function, which is checked when the query is planned
     * @param arguments expressions or literal values
     */
    public static Expr call(String function, @Nullable Object... arguments) {
        // Some, as coalesce, are keywords, and unknown in quotes.
        return Expr.call(BoundSql.of(function.matches("\\w+") ? function : Sql.name(function)), function, arguments);
    }

    /**
     * Returns a struct of the named columns, or of all columns if none is named. A {@link JavaFunction} can take it as a
     * {@link Row} or a record.
     */
    public static Expr struct(String... columns) {
        String fields = columns.length == 0
                ? "*COLUMNS(*)"
                : Sql.list(List.of(columns), name -> Sql.name(name) + " := " + Sql.name(name));
        return new Expr(BoundSql.of("struct_pack(", fields, ")"), "struct", Expr.Form.OTHER);
    }

    /** Negates a condition. The result is NULL if the condition is NULL. */
    public static Expr not(Expr condition) {
        return Expr.composed("NOT {0}", condition);
    }

    /**
     * Chooses between two expressions or values, like {@code CASE WHEN} in SQL.
     *
     * <pre>{@code
     * Expr price = Exprs.col("price");
     * Expr band = Exprs.when(price.lt(5), "low", Exprs.when(price.lt(20), "medium", "high"));
     * }</pre>
     *
     * @param condition a Boolean expression; nest calls to test several conditions in order
     * @param then the result if the condition is true
     * @param otherwise the result if the condition is false or NULL
     */
    public static Expr when(Expr condition, @Nullable Object then, @Nullable Object otherwise) {
        return Expr.composed("CASE WHEN {0} THEN {1} ELSE {2} END", condition, then, otherwise);
    }

    /** Counts all rows, like {@code count(*)} in SQL. The result column is named {@code count}. */
    public static Expr count() {
        return new Expr(BoundSql.of("count(*)"), "count", Expr.Form.CALL);
    }

    /** Counts the rows in which a column is not NULL. */
    public static Expr count(String column) {
        return count(col(column));
    }

    /** Counts the rows in which an expression is not NULL. */
    public static Expr count(Expr values) {
        return call("count", values);
    }

    /**
     * Computes the sum of a column.
     *
     * <p>NULL values are ignored, and the result is NULL for a group without any other values.
     *
     * @param column an unquoted column name, not a SQL expression
     */
    public static Expr sum(String column) {
        return sum(col(column));
    }

    /** Computes the sum of an expression. */
    public static Expr sum(Expr values) {
        return call("sum", values);
    }

    /**
     * Computes the arithmetic mean of a column.
     *
     * <p>NULL values are ignored, and the result is NULL for a group without any other values.
     *
     * @param column an unquoted column name, not a SQL expression
     */
    public static Expr avg(String column) {
        return avg(col(column));
    }

    /** Computes the arithmetic mean of an expression. */
    public static Expr avg(Expr values) {
        return call("avg", values);
    }

    /**
     * Computes the minimum of a column.
     *
     * <p>NULL values are ignored, and the result is NULL for a group without any other values.
     *
     * @param column an unquoted column name, not a SQL expression
     */
    public static Expr min(String column) {
        return min(col(column));
    }

    /** Computes the minimum of an expression. */
    public static Expr min(Expr values) {
        return call("min", values);
    }

    /**
     * Computes the maximum of a column.
     *
     * <p>NULL values are ignored, and the result is NULL for a group without any other values.
     *
     * @param column an unquoted column name, not a SQL expression
     */
    public static Expr max(String column) {
        return max(col(column));
    }

    /** Computes the maximum of an expression. */
    public static Expr max(Expr values) {
        return call("max", values);
    }

    /** Computes the exact median of a column. A single task processes all values of a group. */
    public static Expr median(String column) {
        return median(col(column));
    }

    /** Computes the exact median of an expression. A single task processes all values of a group. */
    public static Expr median(Expr values) {
        return call("median", values);
    }

    /**
     * Computes the sample standard deviation of a column.
     *
     * <p>The variance is computed with the divisor n - 1, so the result is NULL for fewer than two non-NULL values.
     *
     * @param column an unquoted column name, not a SQL expression
     */
    public static Expr stddev(String column) {
        return stddev(col(column));
    }

    /** Computes the sample standard deviation of an expression. */
    public static Expr stddev(Expr values) {
        return call("stddev", values);
    }

    /** Counts the distinct values of a column exactly, ignoring NULL. */
    public static Expr countDistinct(String column) {
        return count(expr("DISTINCT {0}", col(column))).as("count(DISTINCT " + column + ")");
    }

    /**
     * Ranks the rows of a window, starting at 1. Tied rows share a rank and leave a gap, as in 1, 1, 3. Apply this
     * function with {@link Expr#over}.
     */
    public static Expr rank() {
        return call("rank");
    }

    /**
     * Ranks the rows of a window without gaps after ties, as in 1, 1, 2. Apply this function with {@link Expr#over}.
     */
    public static Expr denseRank() {
        return call("dense_rank");
    }

    /**
     * Numbers the rows of a window, starting at 1. Apply this function with {@link Expr#over}.
     *
     * <p>Tied rows are numbered in the order of the table.
     */
    public static Expr rowNumber() {
        return call("row_number");
    }

    /**
     * Returns the value of a column the given number of rows before the current row, or NULL if the window has no such
     * row.
     *
     * <p>Apply this function with {@link Expr#over} to a window that has an order.
     *
     * @param column an unquoted column name, not a SQL expression
     * @param rows the distance in the window's order, where 1 is the adjacent row
     */
    public static Expr lag(String column, int rows) {
        return call("lag", col(column), rows);
    }

    /**
     * Returns the value of a column the given number of rows after the current row, or NULL if the window has no such
     * row.
     *
     * <p>Apply this function with {@link Expr#over} to a window that has an order.
     *
     * @param column an unquoted column name, not a SQL expression
     * @param rows the distance in the window's order, where 1 is the adjacent row
     */
    public static Expr lead(String column, int rows) {
        return call("lead", col(column), rows);
    }

    /**
     * Creates a window of the rows that have equal values in the given columns, like {@code PARTITION BY} in SQL.
     * Without columns, the window contains all rows.
     */
    public static Window by(String... columns) {
        return new Window(
                BoundSql.of(columns.length == 0 ? "" : "PARTITION BY " + Sql.list(List.of(columns), Sql::name)),
                List.of(),
                "");
    }

    /** Returns a sort key that orders by a column in ascending order, with NULL last. */
    public static SortOrder asc(String column) {
        return col(column).asc();
    }

    /** Returns a sort key that orders by a column in descending order, with NULL last. */
    public static SortOrder desc(String column) {
        return col(column).desc();
    }

    /** Creates a join condition that requires a column of the left table to equal a column of the right table. */
    public static JoinOn on(String left, String right) {
        return JoinOn.ALWAYS.and(left, right);
    }

    /**
     * Creates a join condition from any Boolean expression. Refer to the columns of the two tables with {@link #left}
     * and {@link #right}.
     */
    public static JoinOn on(Expr condition) {
        return JoinOn.ALWAYS.and(condition);
    }

    /**
     * Creates a join condition that requires the named columns to be equal in both tables. Each key appears once in the
     * result.
     */
    public static JoinOn using(String key, String... more) {
        JoinOn all = on(key, key);
        for (String next : more) {
            all = all.and(next, next);
        }
        return all;
    }

    /** Refers, in a join condition, to a column of the table on which {@code join} is called. */
    public static Expr left(String column) {
        return expr(TablePair.LEFT + "." + Sql.name(column)).as(column);
    }

    /** Refers, in a join condition, to a column of the table that is passed to {@code join}. */
    public static Expr right(String column) {
        return expr(TablePair.RIGHT + "." + Sql.name(column)).as(column);
    }

    static List<Expr> columns(String... names) {
        return Stream.of(names).map(Exprs::col).toList();
    }
}
