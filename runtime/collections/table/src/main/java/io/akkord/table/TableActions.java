package io.akkord.table;

import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.table.internal.job.Job;
import io.akkord.table.internal.query.KeptPartitions;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.query.SchemaCache;
import io.akkord.table.internal.query.SkippedRows;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.ToJava;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides the actions of a {@link Table}, which are the methods that plan or run its query. Each action reads the
 * current contents of the sources and blocks until its result is available. A failed query throws a
 * {@link TableException}.
 */
public abstract sealed class TableActions permits Table {
    private static final int SHOWN_ROWS = 20;

    final Runner runner;
    final Relation relation;
    final SchemaCache heading;
    private final AtomicReference<@Nullable List<Column>> streamed = new AtomicReference<>();

    TableActions(Runner runner, Relation relation, SchemaCache heading) {
        this.runner = runner;
        this.relation = relation;
        this.heading = heading;
    }

    abstract Table self();

    /**
     * Returns the names and SQL types of the columns.
     *
     * <p>If the table reads files, each call blocks while a worker samples them or reads their footers. While a
     * {@linkplain #stream() stream} of this table is open, the result describes the rows of that stream.
     *
     * @return the columns in table order
     * @throws TableException if the query is invalid or a source cannot be read
     */
    public List<Column> schema() {
        List<Column> ofStream = streamed.get();
        if (ofStream != null) {
            return ofStream;
        }
        heading.forget();
        return knownSchema();
    }

    /** Like {@link #schema}, but a cached answer will do. */
    List<Column> knownSchema() {
        return heading.columns(() -> runner.unnamed().plan(relation));
    }

    /** Returns the column names in table order. If the table reads files, this blocks while a worker inspects them. */
    public List<String> columns() {
        heading.forget();
        return names();
    }

    /** Like {@link #columns}, but a cached answer will do. */
    List<String> names() {
        return heading.names(this::planSample);
    }

    /** Asks for the schema without reading the footers of all remote files, which may have wider types of the same kind. */
    List<Column> sampledSchema() {
        return heading.sampled(this::planSample);
    }

    private Query planSample() {
        return runner.unnamed().plan(new Relation.Select("FROM input LIMIT 1", Map.of("input", relation), List.of()));
    }

    /**
     * Returns the assumptions that Akkord made about the input files, such as their delimiter. Each entry describes one
     * guess and how to override it.
     */
    public List<String> guesses() {
        return runner.unnamed().plan(relation).facts().guesses();
    }

    /**
     * Returns a table of the bad rows that {@link io.akkord.table.format.TextOptions#withIgnoreErrors} skips in this
     * table's files. Blocks until the files are checked, unless an earlier action has checked them.
     *
     * <p>The columns are {@code scan_id}, {@code file_id}, {@code file}, {@code line}, {@code column_name},
     * {@code error_type}, {@code csv_line} and {@code error_message}.
     *
     * <p>Akkord keeps about 1 MB of rejected rows per source and reads the rest from the input files again, so export
     * the rejected rows before you replace the files.
     */
    public Table rejects() {
        Runner unnamed = runner.unnamed();
        return new Table(unnamed, SkippedRows.errorsOf(unnamed.skippedBy(unnamed.plan(relation))));
    }

    /**
     * Returns the query plan without running the query. The plan lists the sources and stages, with their SQL and their
     * estimated rows and bytes.
     *
     * <p>Planning inspects the sources, so this method blocks and the files must exist.
     *
     * @throws TableException if the query is invalid or a source cannot be read
     * @see #explainAnalyze()
     */
    public String explain() {
        return runner.unnamed().plan(relation).explain();
    }

    /**
     * Runs the query, discards its rows and returns the final plan. Each stage shows its actual rows, bytes and time,
     * and their distribution over its tasks.
     *
     * @throws TableException if the query fails
     */
    public String explainAnalyze() {
        Runner unnamed = runner.unnamed();
        Query query = unnamed.planReading(relation, true);
        return query.explain(unnamed.compute(query.analysis()));
    }

    /**
     * Runs the query and returns the number of rows.
     *
     * <p>The rows are counted on the workers, and each call runs the query again unless the table is
     * {@linkplain Table#named named}. Use {@link #cache()} if several actions need the result of an expensive query.
     *
     * @throws TableException if the query fails
     */
    public long count() {
        return Job.compute(runner, attempt -> self().in(attempt).tasks().count());
    }

    /**
     * Runs the query and returns all rows. For large results, use {@link #stream()}.
     *
     * <p>The entire result is held in this program's heap, and may occupy 256 MiB by default. Spark calls this action
     * {@code collect}.
     *
     * @throws TableException if the result exceeds the limit of {@link Tables#withResultBytes}
     * @see #toList
     */
    public List<Row> rows() {
        return asJob(table -> {
            Query query = table.planInOrder();
            return TableTasks.rowsOf(Names.of(query.columns()), table.runner.compute(tasks().fetch(query)));
        });
    }

    /**
     * Runs the query and returns all rows as Java records.
     *
     * <p>Each record component is filled from the column of the same name. If there is no exact match, a component such
     * as {@code unitPrice} also matches {@code unit_price}. Conversions that would change a value are rejected, such as
     * 1.5 to an {@code int} or NULL to a primitive type. The entire result is held in this program's heap, so use
     * {@link #stream(Class)} for large results.
     *
     * <pre>{@code
     * record Sale(String city, double price) {}
     *
     * List<Sale> sales = Tables.in(akkord).csv("sales.csv").toList(Sale.class);
     * }</pre>
     *
     * @param type a record class, {@link Row}, or the value type if the table has a single column
     * @return an unmodifiable list, which contains {@code null} for NULL if a single column is read as a type such as
     *     {@code String}
     * @throws TableException if a component has no column, a value does not fit, or the result exceeds the limit of
     *     {@link Tables#withResultBytes}
     */
    public <T> List<T> toList(Class<T> type) {
        return asJob(table -> {
            Query query = table.planInOrder();
            Function<List<@Nullable Object>, T> maker = maker(type, query);
            return table.runner.compute(tasks().fetch(query)).rows().stream()
                    .map(maker)
                    .toList();
        });
    }

    /**
     * Runs the query, stores its result and returns a stream that fetches the rows incrementally. The result does not
     * have to fit in memory. Always close the stream: closing deletes the stored rows, unless the table is
     * {@linkplain Table#named named}.
     *
     * <pre>{@code
     * try (var rows = Tables.in(akkord).csv("sales.csv").stream()) {
     *     rows.forEach(System.out::println);
     * }
     * }</pre>
     */
    public Stream<Row> stream() {
        return asJob(table -> {
            Query query = table.plan();
            List<Column> columns = query.columns();
            List<String> names = Names.of(columns);
            Stream<Row> rows = KeptPartitions.rows(table.runner, query).map(values -> new Row(names, values));
            heading.columns(() -> query);
            streamed.set(columns);
            return rows.onClose(() -> streamed.compareAndSet(columns, null));
        });
    }

    /**
     * Streams the rows like {@link #stream()} and converts them to records like {@link #toList}. The caller must close
     * the stream.
     *
     * <p>Values are converted as the stream is consumed, so a value that does not fit fails the stream's terminal
     * operation.
     *
     * @param type a record class, {@link Row}, or the value type if the table has a single column
     * @throws TableException if the query fails, or a component has no column
     */
    public <T> Stream<T> stream(Class<T> type) {
        return asJob(table -> {
            Query query = table.plan();
            Function<List<@Nullable Object>, T> maker = maker(type, query);
            return KeptPartitions.rows(table.runner, query).map(maker);
        });
    }

    /**
     * Returns at most the given number of rows from the start of the table. Reading stops once there are enough rows,
     * unless the first row depends on all partitions, as it does after a sort.
     *
     * @param rows the maximum number of rows, which may be zero
     * @throws IllegalArgumentException if the number is negative
     * @throws TableException if the query fails
     * @see Table#limit
     */
    public List<Row> head(int rows) {
        return first(rowCount(rows)).rows();
    }

    /**
     * Formats at most the given number of rows as aligned text. The last line reports whether more rows exist.
     *
     * <p>Like {@link #head}, this method runs the query and reads only the partitions that it needs. Instants are shown
     * in the zone of {@link Tables#withTimeZone}, which is UTC by default.
     *
     * @param rows the maximum number of rows, which may be zero
     * @throws IllegalArgumentException if the number is negative
     * @throws TableException if the query fails
     */
    public String toText(int rows) {
        FirstRows head = first(rowCount(rows) + 1);
        return RowFormatter.of(
                head.columns(), head.rows(), rows, runner.context().zone());
    }

    /**
     * Prints the first 20 rows to standard output.
     *
     * <p>Like {@link #head}, this method runs the query and reads only the partitions that it needs. Instants are shown
     * in the zone of {@link Tables#withTimeZone}, which is UTC by default.
     */
    public void show() {
        show(SHOWN_ROWS);
    }

    /**
     * Prints at most the given number of rows to standard output, in the format of {@link #toText}.
     *
     * @param rows the maximum number of rows, which may be zero
     * @throws IllegalArgumentException if the number is negative
     * @throws TableException if the query fails
     */
    public void show(int rows) {
        System.out.println(toText(rows));
    }

    /**
     * Converts this table to a bag of records, which remain on the workers. The conversion follows the rules of
     * {@link #toList}. The query is planned immediately, but runs only when an action computes the bag.
     *
     * @param type a record class, {@link Row}, or the value type if the table has a single column
     * @see Tables#of(Bag)
     */
    public <T> Bag<T> toBag(Class<T> type) {
        return Bags.in(runner.session()).fromPartitions(tasks().partitions(type));
    }

    /**
     * Computes the rows immediately and stores them durably until the returned table is closed. If this table is
     * {@linkplain Table#named named}, a later run of the program reuses the stored rows.
     *
     * <p>Unlike {@code cache} in Spark, this method blocks until all rows are computed, and only queries on the
     * returned table use the stored rows. Later changes to the sources do not affect the returned table.
     *
     * <pre>{@code
     * try (CachedTable sales = Tables.in(akkord).csv("sales.csv").cache()) {
     *     System.out.println(sales.count());
     *     sales.describe().show();
     * }
     * }</pre>
     *
     * @return a table that the caller must close to release the stored rows
     * @throws TableException if the query fails
     */
    public CachedTable cache() {
        return Job.store(
                runner,
                attempt -> CachedTable.of(attempt, relation, self().in(attempt).plan()));
    }

    /**
     * Returns a writer that saves this table as Parquet, CSV or JSON. Nothing runs until you call one of the writer's
     * output methods.
     */
    public TableWriter write() {
        return new TableWriter(self(), WriteOptions.DEFAULT, false);
    }

    /** Returns the actions of this table as tasks, which you can submit yourself or use in a larger graph. */
    public TableTasks tasks() {
        return new TableTasks(self());
    }

    /** Runs an action on this table, or on a copy that belongs to the current attempt if the table is named. */
    <R> R asJob(Function<Table, R> action) {
        return Job.read(runner, attempt -> action.apply(self().in(attempt)));
    }

    private FirstRows first(long rows) {
        return asJob(table -> FirstRows.of(table, rows));
    }

    Query plan() {
        return runner.planReading(relation, true);
    }

    /** Plans for rows that may be paired by their positions with those of another action. */
    Query planInOrder() {
        return runner.orderingAllRows().planReading(relation, true);
    }

    @SuppressWarnings({"unchecked", "NullAway"
    }) // it makes what it is asked for; only a single column gives nulls, as it has them
    private static <T> Function<List<@Nullable Object>, T> maker(Class<T> type, Query query) {
        return (Function<List<@Nullable Object>, T>) new ToJava().rowsAs(type, Names.of(query.columns()));
    }

    static long rowCount(long rows) {
        if (rows < 0) {
            throw new IllegalArgumentException("the number of rows is " + rows + "; it must not be negative");
        }
        return rows;
    }
}
