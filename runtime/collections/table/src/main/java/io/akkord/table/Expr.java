package io.akkord.table;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.schema.TableException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a value that a query computes for each row or group. Create expressions with {@link Exprs} and combine them
 * with the methods of this class. Expressions are immutable and thread-safe.
 *
 * <p>An operand of type {@code Object} is either another expression or a literal value. For example, {@code eq("F")}
 * compares with the string F, whereas {@code eq(col("F"))} compares with the column F. Arithmetic and comparisons yield
 * SQL NULL if an operand is NULL. The binary operators reject a Java {@code null} with a {@link TableException}, so use
 * {@link #isNull} or {@link #isSameAs} to test for NULL.
 *
 * <pre>{@code
 * Expr revenue = Exprs.col("price").times(Exprs.col("quantity")).as("revenue");
 * Tables.in(akkord).csv("sales.csv").where(revenue.gt(100)).select(revenue).show();
 * }</pre>
 */
public final class Expr {
    /** Up to so many values of {@link #in} are a parameter each; more are one list. */
    private static final int FEW = 16;

    private static final int LONGEST_NAME = 200;

    enum Form {
        /** Names its columns itself. */
        TEXT,
        /** May be followed by FILTER and OVER. */
        CALL,
        OTHER
    }

    private final BoundSql sql;
    private final String name;
    private final Form form;

    Expr(BoundSql sql, String name, Form form) {
        this.sql = sql;
        this.name = name;
        this.form = form;
    }

    static Expr of(@Nullable Object operand) {
        return operand instanceof Expr expression ? expression : new Expr(BoundSql.argument(operand), "?", Form.OTHER);
    }

    /** @param template has {@code {0}} for the first operand, and so on */
    static Expr composed(String template, @Nullable Object... operands) {
        List<Expr> all = Arrays.stream(operands).map(Expr::of).toList();
        String name = SqlScript.fill(template, all.stream().map(Expr::toString).toList());
        return new Expr(
                BoundSql.filled(template, all.stream().map(BoundSql::argument).toList()),
                name.length() > LONGEST_NAME ? "expression" : name,
                Form.OTHER);
    }

    static Expr call(BoundSql function, String name, @Nullable Object[] operands) {
        List<Expr> all = Arrays.stream(operands).map(Expr::of).toList();
        return new Expr(
                BoundSql.of(function, "(", BoundSql.list(all, Expr::sql), ")"),
                name + "(" + Sql.list(all, Expr::toString) + ")",
                Form.CALL);
    }

    /** Returns this expression with the given name for its result column. */
    public Expr as(String column) {
        return new Expr(sql, column, form == Form.TEXT ? Form.OTHER : form);
    }

    /**
     * Returns the sum of this expression and another expression or value.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr plus(Object other) {
        return binary("+", other);
    }

    /**
     * Returns this expression minus another expression or value.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr minus(Object other) {
        return binary("-", other);
    }

    /**
     * Returns the product of this expression and another expression or value.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr times(Object other) {
        return binary("*", other);
    }

    /**
     * Returns this expression divided by another expression or value. The result keeps its fractional part even if both
     * operands are integers.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr dividedBy(Object other) {
        return binary("/", other);
    }

    /**
     * Returns the remainder of dividing this expression by another expression or value.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr mod(Object other) {
        return binary("%", other);
    }

    /**
     * Tests whether this expression equals another expression or value. As in all comparisons, the result is NULL if
     * either side is NULL.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr eq(Object other) {
        return binary("=", other);
    }

    /**
     * Tests whether this expression differs from another expression or value.
     *
     * <p>The result is NULL if either side is NULL, so a filter with this condition also drops rows with NULL. To keep
     * those rows, negate {@link #isSameAs} with {@link Exprs#not}.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr ne(Object other) {
        return binary("<>", other);
    }

    /**
     * Tests whether this expression is less than another expression or value.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr lt(Object other) {
        return binary("<", other);
    }

    /**
     * Tests whether this expression is less than or equal to another expression or value.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr le(Object other) {
        return binary("<=", other);
    }

    /**
     * Tests whether this expression is greater than another expression or value.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr gt(Object other) {
        return binary(">", other);
    }

    /**
     * Tests whether this expression is greater than or equal to another expression or value.
     *
     * @param other an expression or a literal value; a string is a literal, not a column name
     * @throws TableException if the operand is a Java {@code null}
     */
    public Expr ge(Object other) {
        return binary(">=", other);
    }

    /**
     * Tests whether this expression matches a SQL LIKE pattern, in which {@code %} matches any sequence of characters
     * and {@code _} matches a single character.
     *
     * @param other a case-sensitive pattern that must match the entire string, so use {@code %tea%} to find a substring
     */
    public Expr like(Object other) {
        return binary("LIKE", other);
    }

    /**
     * Returns a condition that is true if both this condition and the other condition are true.
     *
     * @param other a Boolean expression; as in SQL, false AND NULL is false, whereas true AND NULL is NULL
     */
    public Expr and(Expr other) {
        return binary("AND", other);
    }

    /**
     * Returns a condition that is true if this condition or the other condition is true.
     *
     * @param other a Boolean expression; as in SQL, true OR NULL is true, whereas false OR NULL is NULL
     */
    public Expr or(Expr other) {
        return binary("OR", other);
    }

    /**
     * Tests for null-safe equality, like {@code IS NOT DISTINCT FROM} in SQL. NULL equals NULL and differs from every
     * other value, so the result is never NULL.
     */
    public Expr isSameAs(@Nullable Object other) {
        return composed("{0} IS NOT DISTINCT FROM {1}", this, other);
    }

    /** Tests whether this expression is NULL. */
    public Expr isNull() {
        return composed("{0} IS NULL", this);
    }

    /** Tests whether this expression is not NULL. */
    public Expr isNotNull() {
        return composed("{0} IS NOT NULL", this);
    }

    /** Tests whether this expression lies between two bounds, both of which are inclusive. */
    public Expr between(Object least, Object greatest) {
        return composed("{0} BETWEEN {1} AND {2}", this, least, greatest);
    }

    /**
     * Tests whether this expression equals any of the given values.
     *
     * @param values the values to compare with; without values the result is false, and NULL never matches
     */
    public Expr in(Object... values) {
        return in(Arrays.asList(values));
    }

    /**
     * Tests whether this expression equals any element of a collection. For an empty collection, the result is false.
     */
    public Expr in(Collection<?> values) {
        if (values.isEmpty()) {
            return composed("false AND {0} IS NULL", this);
        } else if (values.size() > FEW) {
            return composed("{0} IN (SELECT unnest({1}))", this, values);
        }
        // A set may have another order in the next run of the program.
        List<BoundSql> sorted = values.stream()
                .map(BoundSql::argument)
                .sorted(Comparator.comparing(BoundSql::sql))
                .toList();
        return new Expr(
                BoundSql.of("(", sql, ") IN (", BoundSql.join(", ", sorted), ")"), name + " IN (?)", Form.OTHER);
    }

    /** Replaces NULL with another expression or value, like {@code coalesce} in SQL. The column keeps its name. */
    public Expr orElse(Object other) {
        return composed("coalesce({0}, {1})", this, other).as(name);
    }

    /**
     * Converts this expression to another type. The column keeps its name.
     *
     * <p>A value that cannot be converted fails the query. To get NULL instead, use {@code try_cast} in
     * {@link Exprs#expr}.
     *
     * @param type a SQL type, such as {@code DECIMAL(12,2)}
     */
    public Expr cast(String type) {
        return composed(Sql.cast("{0}", type), this).as(name);
    }

    /** Extracts a field from a struct. The result column is named after the field. */
    public Expr field(String field) {
        return composed("{0}." + Sql.name(field), this).as(field);
    }

    /**
     * Restricts this aggregate to the rows that meet a condition, like {@code FILTER (WHERE ...)} in SQL.
     *
     * <pre>{@code
     * Expr teaSales = Exprs.sum("price").filter(Exprs.col("item").eq("tea")).as("tea");
     * }</pre>
     *
     * @param condition selects the rows for this aggregate only, without affecting other aggregates of the query
     * @throws TableException if this expression is not a single function call
     */
    public Expr filter(Expr condition) {
        return new Expr(BoundSql.of(requireCall(), " FILTER (WHERE ", condition.sql, ")"), name, Form.CALL);
    }

    /**
     * Evaluates this aggregate or window function for each row, over the rows in that row's window.
     *
     * <p>Unlike grouping, a window function keeps every input row. Call {@link #filter} before this method if you need
     * both.
     *
     * <pre>{@code
     * Expr rankInCity = Exprs.rank().over(Exprs.by("city").orderBy("price desc"));
     * Expr lastThree = Exprs.sum("price").over(Exprs.by().orderBy("day").rows(2, 0));
     * }</pre>
     *
     * @param window the partitioning, order and frame, created with {@link Exprs#by}
     * @throws TableException if this expression is not a single function call
     */
    public Expr over(Window window) {
        return new Expr(BoundSql.of(requireCall(), " OVER (", window.sql(), ")"), name, Form.OTHER);
    }

    /** Returns a sort key that orders by this expression in ascending order, with NULL last. */
    public SortOrder asc() {
        return new SortOrder(BoundSql.of("(", sql, ") ASC"), false);
    }

    /** Returns a sort key that orders by this expression in descending order, with NULL last. */
    public SortOrder desc() {
        return new SortOrder(BoundSql.of("(", sql, ") DESC"), false);
    }

    BoundSql sql() {
        return sql;
    }

    /** As it stands in a SELECT. */
    BoundSql selected() {
        return form == Form.TEXT ? sql : BoundSql.of("(", sql, ") AS ", Sql.name(name));
    }

    private Expr binary(String operator, @Nullable Object other) {
        if (other == null) {
            throw new TableException(
                    name + " " + operator + " NULL is NULL in every row; use isNull() or isSameAs(value)");
        }
        return composed("({0} " + operator + " {1})", this, other);
    }

    private BoundSql requireCall() {
        if (form != Form.CALL) {
            throw new TableException(
                    name + " is not a single function call; filter, over and pivot require one, such as"
                            + " sum(\"x\") or call(\"mode\", col(\"x\"))");
        }
        return sql;
    }

    /** Returns the name of this expression's result column. */
    @Override
    public String toString() {
        return name;
    }
}
