package io.akkord.table;

import io.akkord.api.GraphId;
import io.akkord.api.StableHash;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.WindowOrder;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.query.SchemaCache;
import io.akkord.table.internal.query.SourceLabels;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
 * <p>A table has one row order, that of its files or its last sort. Filters, selections, computed columns and windows keep
 * it. The rows of a join, grouping or set operation have the same order in all actions that return rows or convert the
 * table, but none in {@code write}, {@code cache} and {@code stream}.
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

    private static final String PLACE = "(getvariable('partition')::BIGINT << 40) + row_number() OVER ()";
    private static final int MOST_SHOWN = 20;

    static final String POSITION = Sql.name(WindowOrder.POSITION);

    Table(Runner runner, Relation relation) {
        this(runner, relation, SchemaCache.of(relation));
    }

    Table(Runner runner, Relation relation, SchemaCache heading) {
        super(runner, relation, heading);
    }

    /**
     * Returns a copy of this table whose action is a job that can safely be started again. A job that was killed resumes
     * its stored work. A job that failed or was cancelled is planned anew, unless its output was committed after all.
     *
     * <p>A job that has succeeded returns its recorded result. It throws a {@link io.akkord.api.GraphRejectedException} if its
     * query, its input files or its output have changed since. Changes in a database cannot be detected, so a job that returns rows
     * or a count from one reads it again, whereas a write or a cache stays done. The names of the job's graphs begin with the
     * given name.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales").named("convert-2026-01").write().parquet("converted");
     * }</pre>
     *
     * @param graph the graph name, with at most 80 characters
     * @throws IllegalArgumentException if the name is too long
     * @see #rerunIfChanged()
     */
    public Table named(String graph) {
        if (graph.length() > Runner.LONGEST_NAME) {
            throw new IllegalArgumentException(
                    "the name is \"" + graph + "\"; it may have at most " + Runner.LONGEST_NAME + " characters");
        }
        return in(runner.named(Optional.of(GraphId.of(graph).value())));
    }

    /**
     * Returns a copy whose {@linkplain #named named} action runs again, instead of failing, if its query, its input files
     * or its output have changed since it succeeded. An action that appends then appends all its rows again. A finished
     * write that reads a database fails if nothing else has changed, because the database cannot be compared.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales").named("convert").rerunIfChanged().write().overwrite().parquet("converted");
     * }</pre>
     */
    public Table rerunIfChanged() {
        return in(runner.rerunningIfChanged());
    }

    /**
     * Returns the rows for which a condition is true. Rows for which it is false or NULL are dropped.
     *
     * <p>For Parquet files and databases, simple comparisons are pushed down so that less data is read. Polars calls
     * this operation {@code filter}.
     *
     * <pre>{@code
     * Table sales = Tables.in(akkord).csv("sales.csv");
     * sales.where(Exprs.col("item").in("tea", "jam").and(Exprs.col("price").gt(2))).show();
     * }</pre>
     *
     * @param condition a Boolean expression over the columns of this table
     */
    public Table where(Expr condition) {
        return sameColumns(BoundSql.of(" WHERE ", BoundSql.argument(condition)));
    }

    /**
     * Returns the rows that meet a SQL condition, as in {@code where("price > {0}", 3)}.
     *
     * <p>Rows for which the condition is NULL are dropped. Values are bound as parameters, so do not put quotes around
     * a placeholder.
     *
     * @param sql a Boolean expression in DuckDB's dialect, without the keyword {@code WHERE}
     * @param arguments the placeholder arguments, as for {@link Exprs#expr}
     * @throws TableException if a placeholder has no argument, or an argument is unused
     */
    public Table where(String sql, @Nullable Object... arguments) {
        return where(Exprs.expr(sql, arguments));
    }

    /**
     * Returns a table with only the named columns, in the given order. At least one column is required.
     *
     * <p>A missing column is reported when the query is planned, not by this method.
     *
     * @param columns unquoted column names; for computed columns, use {@link #select(Expr...)}
     * @throws TableException if no column is given
     */
    public Table select(String... columns) {
        return select(Exprs.columns(columns), "");
    }

    /**
     * Returns a table whose columns are the given expressions. Name a column with {@link Expr#as}.
     *
     * @param columns the result columns in order; to keep the existing columns too, use {@link #with(String, Expr)}
     * @throws TableException if no column is given
     */
    public Table select(Expr... columns) {
        return select(List.of(columns), "");
    }

    /**
     * Returns a table with a computed column. The column replaces an existing column of the same name, or is appended
     * otherwise.
     *
     * <p>A replaced column keeps its position. This method may block while a worker determines the column names. Spark
     * calls this operation {@code withColumn}.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales.csv").with("gross", Exprs.col("price").times(1.19)).show();
     * }</pre>
     *
     * @param column the name of the result column, compared with existing names without regard to ASCII case
     * @param value an expression over the existing columns, including the column that it replaces
     */
    public Table with(String column, Expr value) {
        return edited((table, all) -> {
            int index = Names.indexOf(column, table.names());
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
     * @param column the name of the result column, compared with existing names without regard to ASCII case
     * @param sql an expression in DuckDB's dialect, which can refer to the existing columns
     * @param arguments the placeholder arguments, as for {@link Exprs#expr}
     * @throws TableException if a placeholder has no argument, or an argument is unused
     */
    public Table with(String column, String sql, @Nullable Object... arguments) {
        return with(column, Exprs.expr(sql, arguments));
    }

    /**
     * Returns a table without the named columns.
     *
     * @param columns unquoted column names, matched without regard to ASCII case
     * @throws TableException if a column does not exist, or no column would remain
     */
    public Table drop(String... columns) {
        List<String> names = List.of(columns);
        return edited((table, all) -> all.removeAll(
                names.stream().map(column -> all.get(table.indexOf(column))).toList()));
    }

    /**
     * Returns a table in which one column has a new name.
     *
     * @param column the current name
     * @param name the new name
     * @throws TableException if the column does not exist, or another column already has the new name
     */
    public Table rename(String column, String name) {
        return edited(
                (table, all) -> all.set(table.indexOf(column), Exprs.col(column).as(name)));
    }

    /**
     * Groups the rows by the named columns. Call {@link Grouped#agg} on the result to aggregate each group.
     *
     * <p>Rows with a NULL key form a group of their own. Without keys, all
     * rows form one group.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales.csv").groupBy("city").agg(Exprs.sum("price").as("total")).show();
     * }</pre>
     *
     * @param columns the key columns, which come first in the aggregated table
     */
    public Grouped groupBy(String... columns) {
        return new Grouped(this, Exprs.columns(columns));
    }

    /**
     * Groups the rows by the values of the given expressions.
     *
     * <p>Rows with a NULL key form a group of their own. Without keys, all
     * rows form one group.
     *
     * @param keys the key expressions, which come first in the aggregated table and can be named with {@link Expr#as}
     */
    public Grouped groupBy(Expr... keys) {
        return new Grouped(this, List.of(keys));
    }

    /**
     * Returns a table with a single row, which holds the given aggregates over all rows.
     *
     * <p>An empty table also produces one row, in which counts are zero and aggregates such as {@code sum} are NULL.
     *
     * @param aggregates one expression per result column, such as {@link Exprs#count()}
     * @throws TableException if no aggregate is given
     */
    public Table agg(Expr... aggregates) {
        return new Grouped(this, List.of()).agg(aggregates);
    }

    /**
     * Returns the inner join on key columns that have the same names in both tables.
     *
     * <p>Each key appears once in the result, as with {@code USING} in SQL. NULL keys never match, and a row with
     * several matches appears once per match.
     *
     * @param right the right side of the join
     * @param key the first key column
     * @param more the remaining columns of a composite key
     * @throws TableException if a key column is missing, or two keys have incompatible types
     * @see #join(Table, JoinOn, JoinKind)
     */
    public Table join(Table right, String key, String... more) {
        return join(right, Exprs.using(key, more));
    }

    /**
     * Returns the inner join on a condition. See {@link #join(Table, JoinOn, JoinKind)} for the result columns.
     *
     * @param right the right side of the join
     * @param on a condition from {@link Exprs#using}, {@link Exprs#on(String, String)} or {@link Exprs#on(Expr)}
     * @throws TableException if a key column is missing, or two keys have incompatible types
     */
    public Table join(Table right, JoinOn on) {
        return join(right, on, JoinKind.INNER);
    }

    /**
     * Joins this table, the left side, with another table.
     *
     * <p>The result has the columns of this table followed by those of the right table. A key with the same name in
     * both tables appears once. Any other right column whose name is already in use gets the suffix {@code _right}.
     * Semi and anti joins return only the left columns. NULL keys never match.
     *
     * <p>In a right or full join, a shared key column holds the right table's value for rows that have no left match.
     * This method may block while a worker inspects both schemas, but joins no rows until an action runs.
     *
     * <pre>{@code
     * Tables tables = Tables.in(akkord);
     * Table cities = tables.csv("cities.csv");
     * tables.csv("sales.csv").join(cities, Exprs.on("city", "name"), JoinKind.LEFT).show();
     * }</pre>
     *
     * @param right the right side of the join
     * @param on a condition from {@link Exprs#using}, {@link Exprs#on(String, String)} or {@link Exprs#on(Expr)}
     * @param kind the join type, which determines whether unmatched rows are kept
     * @throws TableException if a key column is missing, or two keys have incompatible types, such as string and number
     */
    public Table join(Table right, JoinOn on, JoinKind kind) {
        return paired(right, pair -> pair.join(on, kind));
    }

    /**
     * Returns the Cartesian product, which pairs every row of this table with every row of the other table.
     *
     * <p>The number of result rows is the product of the two row counts. A right column whose name is already in use
     * gets the suffix {@code _right}.
     *
     * @param right the right side of the join
     */
    public Table crossJoin(Table right) {
        return join(right, JoinOn.ALWAYS);
    }

    /**
     * Returns the rows of this table followed by the rows of the other table, including duplicates. All set operations
     * match columns by name.
     *
     * <p>Spark calls this operation {@code unionByName}. Missing columns are not filled with NULL.
     *
     * @param other a table with the same column names, in any order
     * @return a lazy table with the column order of this table
     * @throws TableException if a column exists in only one table, or has incompatible types in the two tables
     */
    public Table unionAll(Table other) {
        return paired(other, pair -> pair.combine("UNION ALL"));
    }

    /**
     * Returns the distinct rows that occur in either table. Columns are matched by name.
     *
     * <p>Unlike {@code union} in Spark, this method removes duplicates. Use the cheaper {@link #unionAll} to keep them.
     *
     * <p>Two NULL values count as equal when rows are compared.
     *
     * @param other a table with the same column names, in any order
     * @return a lazy table with the column order of this table
     * @throws TableException if a column exists in only one table, or has incompatible types in the two tables
     */
    public Table union(Table other) {
        return paired(other, pair -> pair.combine("UNION"));
    }

    /**
     * Returns the distinct rows that occur in both tables. Columns are matched by name.
     *
     * <p>Two NULL values count as equal when rows are compared.
     *
     * @param other a table with the same column names, in any order
     * @return a lazy table with the column order of this table
     * @throws TableException if a column exists in only one table, or has incompatible types in the two tables
     */
    public Table intersect(Table other) {
        return paired(other, pair -> pair.combine("INTERSECT"));
    }

    /**
     * Returns the distinct rows of this table that do not occur in the other table. Columns are matched by name.
     *
     * <p>Two NULL values count as equal when rows are compared.
     *
     * @param other a table with the same column names, in any order
     * @return a lazy table with the column order of this table
     * @throws TableException if a column exists in only one table, or has incompatible types in the two tables
     */
    public Table except(Table other) {
        return paired(other, pair -> pair.combine("EXCEPT"));
    }

    /**
     * Returns a table without duplicate rows. It does not keep their order.
     *
     * <p>All columns are compared, and two NULL values count as equal. To keep one row per key instead, use
     * {@link #dropDuplicates}.
     */
    public Table distinct() {
        return new Table(runner, query(BoundSql.of("DISTINCT *"), "", ColumnUse.ANY), heading);
    }

    /**
     * Keeps the first row of each key, in the order of this table. Sort first to choose the row.
     *
     * <p>Two NULL values count as equal, and the remaining rows keep their order.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales.csv").orderBy("day desc").dropDuplicates("city").show();
     * }</pre>
     *
     * @param keys the key columns; without any, all columns form the key, for which {@link #distinct} is faster
     */
    public Table dropDuplicates(String... keys) {
        if (keys.length == 0) {
            return derived(table -> table.dropDuplicates(table.names().toArray(String[]::new)));
        }
        String first = " QUALIFY row_number() OVER (PARTITION BY " + Sql.list(List.of(keys), Sql::name) + " ORDER BY "
                + POSITION + ") = 1 ORDER BY " + POSITION;
        return new Table(
                runner, numbered().query(BoundSql.of("* EXCLUDE (", POSITION, ")"), first, ColumnUse.ANY), heading);
    }

    /**
     * Replaces NULL with a value. The columns keep their types, and NaN is not replaced. pandas and Spark call this
     * operation {@code fillna}.
     *
     * <p>The query fails if it has to fill a column that cannot hold the value, such as an integer column with 0.5.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales.csv").fillNull(0).fillNull("unknown", "city").show();
     * }</pre>
     *
     * @param columns the columns to fill; without any, all columns of the value's kind, such as all numeric ones
     * @throws TableException if a named column does not exist, or is of another kind than the value
     */
    public Table fillNull(Object value, String... columns) {
        if (columns.length == 0) {
            return derived(table -> MissingValues.filled(table, value));
        }
        Map<String, Object> values = new LinkedHashMap<>();
        Stream.of(columns).forEach(column -> values.put(column, value));
        return fillNull(values);
    }

    /**
     * Replaces NULL with a different value in each column, by the rules of {@link #fillNull(Object, String...)}.
     *
     * @param values the value for each column that is to be filled
     * @throws TableException if a column does not exist, or is of another kind than its value
     */
    public Table fillNull(Map<String, ?> values) {
        Map<String, ?> copy = new LinkedHashMap<>(values);
        return derived(table -> MissingValues.filled(table, copy));
    }

    /**
     * Drops the rows that have NULL in any of the given columns. pandas and Spark call this operation {@code dropna}.
     *
     * @param columns the columns to check; without any, all columns are checked
     */
    public Table dropNulls(String... columns) {
        List<String> checked = columns.length == 0
                ? List.of("COLUMNS(*)")
                : Stream.of(columns).map(Sql::name).toList();
        String clause = " WHERE " + String.join(" IS NOT NULL AND ", checked) + " IS NOT NULL";
        return columns.length == 0
                ? new Table(runner, query(BoundSql.of("*"), clause, ColumnUse.LISTED_AND_READ), heading)
                : sameColumns(BoundSql.of(clause));
    }

    /**
     * Sorts the rows by the named columns, with NULL last.
     *
     * <p>Later keys break ties in earlier keys, as in {@code orderBy("city", "price desc")}. Rows that tie
     * in all keys keep their order. To sort by an expression or place NULL first, use {@link #orderBy(SortOrder...)}.
     *
     * @param keys column names, each optionally followed by {@code asc} (the default) or {@code desc}
     * @see #top
     */
    public Table orderBy(String... keys) {
        return orderBy(SortOrder.parse(keys));
    }

    /**
     * Sorts the rows by the given keys. Rows that tie in all keys keep their order.
     *
     * @param keys the sort keys, most significant first; NULL sorts last unless {@link SortOrder#nullsFirst()} is set
     * @see #top
     */
    public Table orderBy(SortOrder... keys) {
        return sameColumns(SortOrder.clause(List.of(keys)));
    }

    /**
     * Returns a table with at most the given number of rows, taken from the start of this table.
     *
     * <p>Unlike {@link TableActions#head}, this method does not run the query.
     *
     * @param rows the maximum number of rows; zero returns an empty table with the same columns
     * @throws IllegalArgumentException if the number is negative
     */
    public Table limit(long rows) {
        return top(rows);
    }

    /**
     * Returns the first rows in the given order, without sorting the entire table.
     *
     * <p>If rows tie at the limit, the earlier ones are kept.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales.csv").top(10, Exprs.desc("price")).show();
     * }</pre>
     *
     * @param rows the maximum number of rows, which ties do not increase
     * @param keys the sort keys, most significant first; without keys, this method is equivalent to {@link #limit}
     * @throws IllegalArgumentException if the number of rows is negative
     */
    public Table top(long rows, SortOrder... keys) {
        return sameColumns(BoundSql.of(SortOrder.clause(List.of(keys)), " LIMIT ", rowCount(rows)));
    }

    /**
     * Returns a random sample of the rows. The same seed selects the same rows as long as the partitions are unchanged.
     *
     * <p>Rows are drawn independently and without replacement, so the size of the sample is approximate. Sampling needs
     * no shuffle, but does not skip any partitions of the input.
     *
     * @param fraction the probability of keeping each row
     * @param seed any number; use different seeds for different samples
     * @throws IllegalArgumentException if the fraction is not between 0 and 1
     */
    public Table sample(double fraction, long seed) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("the fraction is " + fraction + "; it must be between 0 and 1");
        }
        String draw = "hash(xor(" + PLACE + ", " + (StableHash.draw(seed, 0) >>> 1) + ")) >> 11";
        return new Table(
                runner,
                new Relation.EachPartition(
                        "SELECT * FROM input QUALIFY (" + draw + ") < " + (long) (fraction * 0x1p53), relation),
                heading);
    }

    /**
     * Returns the same rows in the given number of partitions, in unspecified order. A write makes one file of each
     * partition that has rows.
     *
     * <p>Without columns, the partitions get about equal numbers of rows. With columns, rows that are equal in them lie
     * in the same partition. A missing column is reported when the query is planned.
     *
     * <pre>{@code
     * Tables.in(akkord).csv("sales.csv").repartition(4).write().parquet("four-files");
     * }</pre>
     *
     * @param partitions the number of partitions, from 1 to 1,024
     * @param columns the key columns, if any
     * @throws IllegalArgumentException if the number is out of range
     */
    public Table repartition(int partitions, String... columns) {
        return Layouts.repartitioned(this, partitions, columns);
    }

    /**
     * Returns the same rows such that those which are equal in the given columns lie in the same partition, in
     * unspecified order. The size of the table decides the number of partitions, and NULL counts as one value.
     *
     * @param columns the key columns; a missing one is reported when the query is planned
     * @throws IllegalArgumentException if no column is given
     */
    public Table repartition(String... columns) {
        return Layouts.repartitioned(this, columns);
    }

    /**
     * Returns summary statistics with one row per column of this table. The result has the columns {@code column},
     * {@code type}, {@code count}, {@code nulls}, {@code min} and {@code max}, plus {@code mean} and {@code stddev},
     * which apply to numeric columns.
     */
    public Table describe() {
        return derived(Summary::of);
    }

    /**
     * Describes this table without running anything, as in {@code Table[city VARCHAR, price DOUBLE] from sales.csv}.
     * The columns appear as far as an earlier call has determined them. Use {@link #toText} to format rows.
     */
    @Override
    public String toString() {
        List<String> sources = SourceLabels.of(relation);
        return "Table"
                + heading.described().map(columns -> "[" + shown(columns) + "]").orElse("")
                + runner.name().map(name -> " named " + name).orElse("")
                + (sources.isEmpty() ? " from SQL" : " from " + shown(sources));
    }

    private static String shown(List<String> all) {
        return String.join(", ", all.subList(0, Math.min(all.size(), MOST_SHOWN)))
                + (all.size() > MOST_SHOWN ? " and " + (all.size() - MOST_SHOWN) + " more" : "");
    }

    @Override
    Table self() {
        return this;
    }

    Table in(Runner other) {
        return new Table(other, relation, heading);
    }

    Table unnamed() {
        return in(runner.unnamed());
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
        return Names.require(column, names(), "the table");
    }

    private Table edited(BiConsumer<Table, List<Expr>> edit) {
        return derived(table -> {
            List<Expr> all =
                    new ArrayList<>(table.names().stream().map(Exprs::col).toList());
            edit.accept(table, all);
            return new Table(
                    runner,
                    table.select(all, "", ColumnUse.LISTED).relation,
                    SchemaCache.ofNames(Names.requireDistinct(
                            all.stream().map(Expr::toString).toList())));
        });
    }

    Table derived(UnaryOperator<Table> step) {
        return DerivedTables.of(List.of(this), inputs -> step.apply(inputs.getFirst()));
    }

    private Table paired(Table right, Function<TablePair, Table> step) {
        return DerivedTables.of(List.of(this, right), sides -> step.apply(new TablePair(sides.get(0), sides.get(1))));
    }

    /** Adds the column {@link #POSITION}, which ascends in the order of the rows. */
    Table numbered() {
        return new Table(
                runner, new Relation.EachPartition("SELECT *, " + PLACE + " AS " + POSITION + " FROM input", relation));
    }

    private Table sameColumns(BoundSql clauses) {
        return new Table(runner, query(BoundSql.of("*"), clauses, ColumnUse.PASSED_ON), heading);
    }

    private Relation query(BoundSql columns, Object clauses, ColumnUse columnUse) {
        return runner.context()
                .table(BoundSql.of("SELECT ", columns, " FROM ", Sql.name(INPUT), clauses)
                        .over(Map.of(INPUT, relation), columnUse));
    }
}
