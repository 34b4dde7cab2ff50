package io.akkord.table;

import io.akkord.api.GraphId;
import io.akkord.api.StableHash;
import io.akkord.table.engine.Sql;
import io.akkord.table.query.ColumnUse;
import io.akkord.table.query.Relation;
import io.akkord.table.schema.TableException;
import io.akkord.table.value.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Represents rows with named, typed columns, like a lazy DataFrame. Create tables with {@link Tables}.
 *
 * <p>Tables are immutable and thread-safe. Each transformation returns a new table that describes a query, and rows are
 * computed only when you call an {@linkplain TableActions action}. Methods that need the column names, such as
 * {@code with}, {@code drop} and {@code join}, may block while a worker inspects the source. An invalid query or an
 * unreadable file causes a {@link TableException}.
 *
 * <pre>{@code
 * Table sales = Tables.in(akkord).csv("sales.csv");
 * Table totals = sales.where("price > {0}", 2)
 *         .groupBy("city")
 *         .agg(Exprs.sum("price").as("total"))
 *         .orderBy("total desc");
 * totals.show();
 * }</pre>
 */
public sealed class Table extends TableActions permits CachedTable {
    /** A table's name would stand for its whole row where a column is misspelled, so it is none that anybody writes. */
    private static final String INPUT = "this table";

    /** Finds {@code *} and {@code COLUMNS(...)} where they stand for columns, unlike in a product or in {@code count(*)}. */
    private static final Pattern STAR = Pattern.compile(
            "(?i)(?<!count\\()\\*\\s*($|[,)]|(exclude|replace|rename|not|i?like|glob|similar)\\b)|\\bcolumns\\s*\\(");

    Table(Runner runner, Relation relation) {
        this(runner, relation, SchemaCache.of(relation));
    }

    Table(Runner runner, Relation relation, SchemaCache heading) {
        super(runner, relation, heading);
    }

    /**
     * Returns a copy of this table whose action runs as a named graph and can be resumed. If the program is killed and
     * then runs the same action under the same name, Akkord reuses the work that it has stored.
     *
     * <p>A name identifies one action on the input files as they were in the first run. Use a new name for another
     * action or for changed files. The query plan is stored in a separate graph, {@code NAME.plan}.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales").named("convert-2026-01").write().parquet("converted");
     * }</pre>
     *
     * @param graph the graph name, with at most 80 characters
     * @throws IllegalArgumentException if the name is too long
     */
    public Table named(String graph) {
        if (graph.length() > Runner.LONGEST_NAME) {
            throw new IllegalArgumentException(
                    "the name is \"" + graph + "\"; it may have at most " + Runner.LONGEST_NAME + " characters");
        }
        return new Table(runner.named(Optional.of(GraphId.of(graph).value())), relation, heading);
    }

    /** Returns the rows for which a condition is true. Rows for which it is false or NULL are dropped. */
    public Table where(Expr condition) {
        return sameColumns(BoundSql.of(" WHERE ", BoundSql.argument(condition)));
    }

    /**
     * Returns the rows that meet a SQL condition, as in {@code where("price > {0}", 3)}.
     *
     * @param arguments the placeholder arguments, as for {@link Exprs#expr}
     */
    public Table where(String sql, @Nullable Object... arguments) {
        return where(Exprs.expr(sql, arguments));
    }

    /** Returns a table with only the named columns, in the given order. At least one column is required. */
    public Table select(String... columns) {
        return select(Exprs.columns(columns), "");
    }

    /** Returns a table whose columns are the given expressions. Name a column with {@link Expr#as}. */
    public Table select(Expr... columns) {
        return select(List.of(columns), "");
    }

    /**
     * Returns a table with a computed column. The column replaces an existing column of the same name, or is appended
     * otherwise.
     */
    public Table with(String column, Expr value) {
        int index = Names.indexOf(column, columns());
        return edited(all -> {
            if (index < 0) {
                all.add(value.as(column));
            } else {
                all.set(index, value.as(column));
            }
        });
    }

    /**
     * Adds or replaces a column using a SQL expression, as in {@code with("year", "year(day)")}.
     *
     * @param arguments the placeholder arguments, as for {@link Exprs#expr}
     */
    public Table with(String column, String sql, @Nullable Object... arguments) {
        return with(column, Exprs.expr(sql, arguments));
    }

    /**
     * Returns a table without the named columns.
     *
     * @throws TableException if a column does not exist, or no column would remain
     */
    public Table drop(String... columns) {
        return edited(all -> all.removeAll(
                Stream.of(columns).map(column -> all.get(indexOf(column))).toList()));
    }

    /**
     * Returns a table in which one column has a new name.
     *
     * @param column the current name
     * @param name the new name
     * @throws TableException if the column does not exist, or another column already has the new name
     */
    public Table rename(String column, String name) {
        return edited(all -> all.set(indexOf(column), Exprs.col(column).as(name)));
    }

    /** Groups the rows by the named columns. Call {@link Grouped#agg} on the result to aggregate each group. */
    public Grouped groupBy(String... columns) {
        return new Grouped(this, Exprs.columns(columns));
    }

    /** Groups the rows by the values of the given expressions. */
    public Grouped groupBy(Expr... keys) {
        return new Grouped(this, List.of(keys));
    }

    /** Returns a table with a single row, which holds the given aggregates over all rows. */
    public Table agg(Expr... aggregates) {
        return new Grouped(this, List.of()).agg(aggregates);
    }

    /** Returns the inner join on key columns that have the same names in both tables. */
    public Table join(Table right, String key, String... more) {
        return join(right, Exprs.using(key, more));
    }

    /** Returns the inner join on a condition. See {@link #join(Table, JoinOn, JoinKind)} for the result columns. */
    public Table join(Table right, JoinOn on) {
        return join(right, on, JoinKind.INNER);
    }

    /**
     * Joins this table, the left side, with another table.
     *
     * <p>The result has the columns of this table followed by those of the right table. A key with the same name in
     * both tables appears once. Any other right column whose name is already in use gets the suffix {@code _right}.
     * Semi and anti joins return only the left columns. NULL keys never match, and the row order is unspecified.
     *
     * <pre>{@code
     * Tables tables = Tables.in(akkord);
     * Table cities = tables.csv("cities.csv");
     * tables.csv("sales.csv").join(cities, Exprs.on("city", "name"), JoinKind.LEFT).show();
     * }</pre>
     *
     * @throws TableException if a key column is missing, or two keys have incompatible types, such as string and number
     */
    public Table join(Table right, JoinOn on, JoinKind kind) {
        return new TablePair(this, right).join(on, kind);
    }

    /** Returns the Cartesian product, which pairs every row of this table with every row of the other table. */
    public Table crossJoin(Table right) {
        return join(right, JoinOn.ALWAYS);
    }

    /**
     * Returns the rows of this table followed by the rows of the other table, including duplicates. All set operations
     * match columns by name.
     */
    public Table unionAll(Table other) {
        return new TablePair(this, other).combine("UNION ALL");
    }

    /** Returns the distinct rows that occur in either table. Columns are matched by name. */
    public Table union(Table other) {
        return new TablePair(this, other).combine("UNION");
    }

    /** Returns the distinct rows that occur in both tables. Columns are matched by name. */
    public Table intersect(Table other) {
        return new TablePair(this, other).combine("INTERSECT");
    }

    /** Returns the distinct rows of this table that do not occur in the other table. Columns are matched by name. */
    public Table except(Table other) {
        return new TablePair(this, other).combine("EXCEPT");
    }

    /** Returns a table without duplicate rows, in unspecified order. */
    public Table distinct() {
        return new Table(runner, query(BoundSql.of("DISTINCT *"), "", ColumnUse.ANY), heading);
    }

    /**
     * Sorts the rows by the named columns, with NULL last.
     *
     * @param keys column names, each optionally followed by {@code asc} (the default) or {@code desc}
     */
    public Table orderBy(String... keys) {
        return orderBy(SortOrder.parse(keys));
    }

    /**
     * Sorts the rows by the given keys. Later filters, limits and computed columns preserve the order, unless they use
     * a window function. The order of tied rows is unspecified.
     */
    public Table orderBy(SortOrder... keys) {
        return sameColumns(SortOrder.clause(List.of(keys)));
    }

    /**
     * Returns a table with at most the given number of rows, taken from the start of this table.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public Table limit(long rows) {
        return top(rows);
    }

    /**
     * Returns the first rows in the given order, without sorting the entire table.
     *
     * @throws IllegalArgumentException if the number of rows is negative
     */
    public Table top(long rows, SortOrder... keys) {
        return sameColumns(BoundSql.of(SortOrder.clause(List.of(keys)), " LIMIT ", rowCount(rows)));
    }

    /**
     * Returns a random sample of the rows. The same seed selects the same rows as long as the partitions are unchanged.
     *
     * @param fraction the probability of keeping each row
     * @throws IllegalArgumentException if the fraction is not between 0 and 1
     */
    public Table sample(double fraction, long seed) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("the fraction is " + fraction + "; it must be between 0 and 1");
        }
        String place = "(getvariable('partition')::BIGINT << 40) + row_number() OVER ()";
        String draw = "hash(xor(" + place + ", " + (StableHash.draw(seed, 0) >>> 1) + ")) >> 11";
        return new Table(
                runner,
                new Relation.EachPartition(
                        "SELECT * FROM input QUALIFY (" + draw + ") < " + (long) (fraction * 0x1p53), relation),
                heading);
    }

    /**
     * Returns summary statistics with one row per column of this table. The result has the columns {@code column},
     * {@code type}, {@code count}, {@code nulls}, {@code min} and {@code max}, plus {@code mean} and {@code stddev},
     * which apply to numeric columns.
     */
    public Table describe() {
        return Summary.of(this);
    }

    @Override
    Table self() {
        return this;
    }

    Table unnamed() {
        return new Table(runner.unnamed(), relation, heading);
    }

    Table select(List<Expr> columns, String clauses) {
        boolean hasStar = columns.stream()
                .anyMatch(column -> STAR.matcher(column.sql().sql()).find());
        return select(columns, clauses, hasStar ? ColumnUse.ANY : ColumnUse.NAMED);
    }

    Table select(List<Expr> columns, String clauses, ColumnUse columnUse) {
        if (columns.isEmpty()) {
            throw new TableException("no column would be left; a table needs at least one");
        }
        return new Table(runner, query(BoundSql.list(columns, Expr::selected), clauses, columnUse));
    }

    private int indexOf(String column) {
        return Names.require(column, columns(), "the table");
    }

    private Table edited(Consumer<List<Expr>> edit) {
        List<Expr> all = new ArrayList<>(columns().stream().map(Exprs::col).toList());
        edit.accept(all);
        return new Table(
                runner,
                select(all, "", ColumnUse.LISTED).relation,
                SchemaCache.ofNames(
                        Names.requireDistinct(all.stream().map(Expr::toString).toList())));
    }

    private Table sameColumns(BoundSql clauses) {
        return new Table(runner, query(BoundSql.of("*"), clauses, ColumnUse.PASSED_ON), heading);
    }

    private Relation query(BoundSql columns, Object clauses, ColumnUse columnUse) {
        return runner.context()
                .withMacros(BoundSql.of("SELECT ", columns, " FROM ", Sql.name(INPUT), clauses)
                        .over(Map.of(INPUT, relation), columnUse));
    }
}
