package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.table.internal.query.Outputs;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.value.Batch;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.RecordSink;
import java.util.List;
import java.util.Objects;

/**
 * Provides the actions of a table as tasks, which you can submit with options or pass to other tasks. Each method
 * blocks while the query is planned, but does not run the query. A {@linkplain Table#named named} table produces the
 * same tasks in every run of a program.
 *
 * <pre>{@code
 * Task<Long> count = Tables.in(akkord).csv("sales.csv").tasks().count();
 * String report = akkord.compute(count.map(n -> n + " sales"));
 * }</pre>
 */
public final class TableTasks {
    private final Table table;

    TableTasks(Table table) {
        this.table = table;
    }

    /** Returns a task that collects all rows, subject to the limit of {@link Tables#withResultBytes}. */
    public Task<List<Row>> rows() {
        Query query = table.asJob(Table::planInOrder);
        return Task.combine(TableTasks::rowsOf, Names.of(query.columns()), fetch(query));
    }

    /** Returns a task that counts the rows. */
    public Task<Long> count() {
        return fetch(table.select(Exprs.count()).asJob(Table::plan)).map(TableTasks::countOf);
    }

    /**
     * Returns one task per partition, in table order. Each task converts its rows to records as {@link Table#toList}
     * does.
     */
    public <T> List<Task<List<T>>> partitions(Class<T> type) {
        Query query = query();
        return query.partitions(RecordSink.of(type, query.columns()));
    }

    /**
     * Returns the planned query, for libraries that process the partitions themselves. The plan is not adaptive, so its
     * number of partitions is fixed.
     */
    Query query() {
        return table.asJob(attempt -> attempt.runner.orderingAllRows().planReading(attempt.relation, false));
    }

    Task<Batch> fetch(Query query) {
        return query.run(new Outputs.Fetched(new Batch.Fetch(Long.MAX_VALUE, table.runner.resultBytes())));
    }

    /** Converts a fetched batch to rows. */
    @WorkerCallable
    static List<Row> rowsOf(List<String> names, Batch batch) {
        return batch.rows().stream().map(values -> new Row(names, values)).toList();
    }

    /** Extracts a row count from a fetched batch. */
    @WorkerCallable
    static long countOf(Batch batch) {
        return (Long) Objects.requireNonNull(batch.rows().getFirst().getFirst());
    }
}
