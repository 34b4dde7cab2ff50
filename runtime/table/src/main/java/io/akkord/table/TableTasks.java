package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.table.query.Query;
import io.akkord.table.query.Relation;
import io.akkord.table.value.Batch;
import io.akkord.table.value.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The actions of a table as tasks, to be submitted with options or to be inputs of other tasks. Each method has the table planned, and
 * waits for that. The tasks of a {@linkplain Table#named named} table are the same in each run of a program.
 */
public final class TableTasks {
    private final Runner runner;
    private final Relation relation;

    TableTasks(Runner runner, Relation relation) {
        this.runner = runner;
        this.relation = relation;
    }

    public Task<List<Row>> rows() {
        Query query = runner.plan(relation);
        return Task.combine(TableTasks::rowsOf, Names.of(query.columns()), fetch(query));
    }

    public Task<Long> count() {
        return fetch(runner.plan(
                        new Relation.Select("SELECT count(*) FROM input", Map.of("input", relation), List.of())))
                .map(TableTasks::countOf);
    }

    Task<Batch> fetch(Query query) {
        return Batch.joined(query.partitions(new Batch.Fetch(Long.MAX_VALUE, runner.resultBytes())));
    }

    public static List<Row> rowsOf(List<String> names, Batch batch) {
        return batch.rows().stream().map(values -> new Row(names, values)).toList();
    }

    public static long countOf(Batch batch) {
        return (Long) Objects.requireNonNull(batch.rows().get(0).get(0));
    }
}
