package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.table.query.Outputs;
import io.akkord.table.query.Query;
import io.akkord.table.value.Batch;
import io.akkord.table.value.Names;
import io.akkord.table.value.RecordSink;
import java.util.List;
import java.util.Objects;

/**
 * The actions of a table as tasks, to be submitted with options or to be inputs of other tasks. Each method has the table planned, and
 * waits for that. The tasks of a {@linkplain Table#named named} table are the same in each run of a program.
 */
public final class TableTasks {
    private final Table table;

    TableTasks(Table table) {
        this.table = table;
    }

    public Task<List<Row>> rows() {
        Query query = table.plan();
        return Task.combine(TableTasks::rowsOf, Names.of(query.columns()), fetch(query));
    }

    public Task<Long> count() {
        return fetch(table.select(Exprs.count()).plan()).map(TableTasks::countOf);
    }

    /** The records of each partition, as in {@link Table#toList}, in their order. */
    public <T> List<Task<List<T>>> partitions(Class<T> type) {
        Query query = query();
        return query.partitions(RecordSink.of(type, query.columns()));
    }

    /** For libraries, which read the partitions in ways of their own. Their number is fixed, so the plan does not adapt. */
    public Query query() {
        return table.runner.planReading(table.relation, false);
    }

    Task<Batch> fetch(Query query) {
        return query.run(new Outputs.Fetched(new Batch.Fetch(Long.MAX_VALUE, table.runner.resultBytes())));
    }

    /** For workers. */
    public static List<Row> rowsOf(List<String> names, Batch batch) {
        return batch.rows().stream().map(values -> new Row(names, values)).toList();
    }

    /** For workers. */
    public static long countOf(Batch batch) {
        return (Long) Objects.requireNonNull(batch.rows().get(0).get(0));
    }
}
