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
 * Rows with named, typed columns: lazy, immutable, and safe for use by several threads. Each method gives a new table, and only
 * {@linkplain TableActions actions} compute rows. A method that must know the columns has a worker look at the source, and waits.
 * Whatever is wrong with a query or its files is a {@link TableException}.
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
     * The same table, whose action runs as a graph of this name: a program that was killed, and does the same again, goes on with what was
     * done. A name is for one action, on the files as they first were. Its plan is the graph {@code NAME.plan}.
     */
    public Table named(String graph) {
        if (graph.length() > Runner.LONGEST_NAME) {
            throw new IllegalArgumentException(
                    "the name is \"" + graph + "\"; give at most " + Runner.LONGEST_NAME + " characters");
        }
        return new Table(runner.named(Optional.of(GraphId.of(graph).value())), relation, heading);
    }

    /** The rows for which the condition is true, not false or NULL. */
    public Table where(Expr condition) {
        return sameColumns(BoundSql.of(" WHERE ", BoundSql.argument(condition)));
    }

    /** By a condition in SQL: see {@link Exprs#expr}. */
    public Table where(String sql, @Nullable Object... arguments) {
        return where(Exprs.expr(sql, arguments));
    }

    public Table select(String... columns) {
        return select(Exprs.columns(columns), "");
    }

    public Table select(Expr... columns) {
        return select(List.of(columns), "");
    }

    /** With a further column at the end, or in the place of the one that has its name. */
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

    /** By an expression in SQL: see {@link Exprs#expr}. */
    public Table with(String column, String sql, @Nullable Object... arguments) {
        return with(column, Exprs.expr(sql, arguments));
    }

    public Table drop(String... columns) {
        return edited(all -> all.removeAll(
                Stream.of(columns).map(column -> all.get(indexOf(column))).toList()));
    }

    public Table rename(String column, String name) {
        return edited(all -> all.set(indexOf(column), Exprs.col(column).as(name)));
    }

    public Grouped groupBy(String... columns) {
        return new Grouped(this, Exprs.columns(columns));
    }

    public Grouped groupBy(Expr... keys) {
        return new Grouped(this, List.of(keys));
    }

    /** One row, of aggregates over all. */
    public Table agg(Expr... aggregates) {
        return new Grouped(this, List.of()).agg(aggregates);
    }

    /** The inner join by columns that both have. */
    public Table join(Table right, String key, String... more) {
        return join(right, Exprs.using(key, more));
    }

    public Table join(Table right, JoinOn on) {
        return join(right, on, JoinKind.INNER);
    }

    /**
     * The columns of this table, then those of the other. A key with the same name in both is there once; any other name that both have
     * gets the ending {@code _right}.
     *
     * @throws TableException if a key is missing, or is of another kind than its partner, as text and number
     */
    public Table join(Table right, JoinOn on, JoinKind kind) {
        return new TablePair(this, right).join(on, kind);
    }

    /** Each row with each of the other. */
    public Table crossJoin(Table right) {
        return join(right, JoinOn.ALWAYS);
    }

    /** These rows, then those of the other. As in all set operations, columns are matched by name. */
    public Table unionAll(Table other) {
        return new TablePair(this, other).combine("UNION ALL");
    }

    /** The rows that either has, each once. */
    public Table union(Table other) {
        return new TablePair(this, other).combine("UNION");
    }

    /** The rows that both have, each once. */
    public Table intersect(Table other) {
        return new TablePair(this, other).combine("INTERSECT");
    }

    /** The rows that the other has not, each once. */
    public Table except(Table other) {
        return new TablePair(this, other).combine("EXCEPT");
    }

    public Table distinct() {
        return new Table(runner, query(BoundSql.of("DISTINCT *"), "", ColumnUse.ANY), heading);
    }

    /** @param keys names of columns, after which may stand {@code asc} or {@code desc} */
    public Table orderBy(String... keys) {
        return orderBy(SortOrder.parse(keys));
    }

    /** The order lasts through filters, limits, and columns without a window. */
    public Table orderBy(SortOrder... keys) {
        return sameColumns(SortOrder.clause(List.of(keys)));
    }

    /** The first rows. */
    public Table limit(long rows) {
        return top(rows);
    }

    /** The first rows in an order, without sorting all. */
    public Table top(long rows, SortOrder... keys) {
        return sameColumns(BoundSql.of(SortOrder.clause(List.of(keys)), " LIMIT ", rowCount(rows)));
    }

    /** Each row with a probability. The same seed takes the same rows of the same partitions. */
    public Table sample(double fraction, long seed) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("the fraction is " + fraction + "; give 0 to 1");
        }
        String place = "(getvariable('partition')::BIGINT << 40) + row_number() OVER ()";
        String draw = "hash(xor(" + place + ", " + (StableHash.draw(seed, 0) >>> 1) + ")) >> 11";
        return new Table(
                runner,
                new Relation.EachPartition(
                        "SELECT * FROM input QUALIFY (" + draw + ") < " + (long) (fraction * 0x1p53), relation),
                heading);
    }

    /** A row for each column: {@code column, type, count, nulls, min, max}, and for numbers {@code mean, stddev}. */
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
            throw new TableException("no column would be left; a table has at least one");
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
