package io.akkord.table;

import io.akkord.api.internal.RuntimeSession;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.table.query.Query;
import io.akkord.table.query.Relation;
import io.akkord.table.query.SkippedRows;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import io.akkord.table.value.Names;
import io.akkord.table.value.ToJava;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What can be asked of a {@link Table}. Each action reads the sources as they are then, and waits for its result. */
public abstract sealed class TableActions permits Table {
    private static final int SHOWN_ROWS = 20;

    final Runner runner;
    final Relation relation;
    final SchemaCache heading;

    TableActions(Runner runner, Relation relation, SchemaCache heading) {
        this.runner = runner;
        this.relation = relation;
        this.heading = heading;
    }

    abstract Table self();

    /** Names and types, as they were when they were first needed. */
    public List<Column> schema() {
        return heading.columns(() -> runner.unnamed().plan(relation).columns());
    }

    /** The names of the columns. */
    public List<String> columns() {
        return heading.names(this::sampledSchema);
    }

    /** Asks for the schema without reading the footers of all remote files, which may have wider types of the same kind. */
    List<Column> sampledSchema() {
        return heading.sampled(() -> runner.unnamed()
                .plan(new Relation.Select("FROM input LIMIT 1", Map.of("input", relation), List.of()))
                .columns());
    }

    /** What was guessed about the files, a line each, with the option that says otherwise. */
    public List<String> guesses() {
        return runner.unnamed().plan(relation).facts().guesses();
    }

    /**
     * The rows that this table's files lose under {@link io.akkord.table.format.TextOptions#ignoreErrors}. The columns are
     * {@code scan_id}, {@code file_id}, {@code file}, {@code line}, {@code column_name}, {@code error_type},
     * {@code csv_line} and {@code error_message}. Waits until the files are checked, unless an action has done that.
     */
    public Table rejects() {
        Runner unnamed = runner.unnamed();
        return new Table(unnamed, SkippedRows.errorsOf(unnamed.skippedBy(unnamed.plan(relation))));
    }

    /** Sources and stages, with their expected rows and bytes and their SQL. */
    public String explain() {
        return runner.unnamed().plan(relation).explain();
    }

    /**
     * Runs the query, drops its rows, and returns the plan that it has ended with. Each stage shows its real rows, bytes and time, and how
     * they were distributed over its tasks.
     */
    public String explainAnalyze() {
        if (!RuntimeSession.of(runner.session()).hasNewestVersion()) {
            throw new TableException(
                    "explain analyze needs the newest cluster version; finish the upgrade and raise the version");
        }
        Runner unnamed = runner.unnamed();
        Query query = unnamed.planReading(relation, true);
        return query.explain(unnamed.compute(query.analysis()));
    }

    public long count() {
        return runner.compute(tasks().count());
    }

    /** All rows, up to {@link Tables#withResultBytes}. */
    public List<Row> rows() {
        Query query = plan();
        return TableTasks.rowsOf(Names.of(query.columns()), runner.compute(tasks().fetch(query)));
    }

    /**
     * All rows as records, up to {@link Tables#withResultBytes}. A component {@code unitPrice} takes the column of that name, else one
     * such as {@code unit_price}. A value that it cannot hold unchanged is refused.
     *
     * @param type a record, or the type of the only column
     */
    public <T> List<T> toList(Class<T> type) {
        Query query = plan();
        Function<List<@Nullable Object>, T> maker = maker(type, query);
        return runner.compute(tasks().fetch(query)).rows().stream().map(maker).toList();
    }

    /** All rows, however many: they are stored, and fetched piece by piece. Closing the stream deletes them, unless the table is named. */
    public Stream<Row> stream() {
        Query query = plan();
        heading.columns(query::columns);
        List<String> names = Names.of(query.columns());
        return KeptPartitions.rows(runner, query).map(values -> new Row(names, values));
    }

    /** As {@link #stream()}, of records as in {@link #toList}. */
    public <T> Stream<T> stream(Class<T> type) {
        Query query = plan();
        Function<List<@Nullable Object>, T> maker = maker(type, query);
        return KeptPartitions.rows(runner, query).map(maker);
    }

    /** The first rows. Partitions are read only until there are enough, unless the first row depends on all. */
    public List<Row> head(int rows) {
        return FirstRows.of(self(), rowCount(rows)).rows();
    }

    /** The first rows in aligned columns; the last line says whether there are more. */
    public String toText(int rows) {
        FirstRows head = FirstRows.of(self(), rowCount(rows) + 1);
        return RowFormatter.of(
                head.columns(), head.rows(), rows, runner.context().zone());
    }

    /** Prints the first 20 rows. */
    public void show() {
        show(SHOWN_ROWS);
    }

    /** Prints {@link #toText}. */
    public void show(int rows) {
        System.out.println(toText(rows));
    }

    /** Records as in {@link #toList}, which stay on the workers. The table is planned now, and computed with the bag. */
    public <T> Bag<T> toBag(Class<T> type) {
        return Bags.in(runner.session()).fromPartitions(tasks().partitions(type));
    }

    /** Computes the rows now, and keeps them durably until the result is closed. Under a {@linkplain Table#named name}, a later run finds them. */
    public CachedTable cache() {
        return CachedTable.of(runner, plan());
    }

    public TableWriter write() {
        return new TableWriter(self(), false, List.of(), false);
    }

    /** Actions as tasks, for who submits them. */
    public TableTasks tasks() {
        return new TableTasks(self());
    }

    Query plan() {
        return runner.planReading(relation, true);
    }

    @SuppressWarnings({"unchecked", "NullAway"
    }) // it makes what it is asked for; only a single column gives nulls, as it has them
    private static <T> Function<List<@Nullable Object>, T> maker(Class<T> type, Query query) {
        return (Function<List<@Nullable Object>, T>) new ToJava().rowsAs(type, Names.of(query.columns()));
    }

    static long rowCount(long rows) {
        if (rows < 0) {
            throw new IllegalArgumentException("the number of rows is " + rows + "; give 0 or more");
        }
        return rows;
    }
}
