package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.function.MacroBinding.TableSchema;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.value.Names;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds the labels that a query gives its columns. They may repeat, while a table numbers them as {@code id, id_1}. */
@WorkerCallable
final class ResultLabels {
    private ResultLabels() {}

    /** Returns one label for each column. A worker is asked only if a name looks as if it had been numbered. */
    public static List<String> of(Table table, List<String> names) {
        boolean mayRepeat = IntStream.range(0, names.size())
                .anyMatch(i -> Names.indexOf(names.get(i).replaceFirst("_\\d+$", ""), names.subList(0, i)) >= 0);
        if (!mayRepeat || !(table.relation instanceof Relation.Select select)) {
            return names;
        }
        List<TableSchema> inputs = new TreeMap<>(select.tables())
                .entrySet().stream()
                        .map(input -> new TableSchema(
                                input.getKey(), new Table(table.runner, input.getValue()).sampledSchema()))
                        .toList();
        List<String> labels = table.runner
                .unnamed()
                .compute(
                        table.runner.labels().step("describe"),
                        Task.call(ResultLabels::describe, select.sql(), inputs, select.bindings()));
        return labels.size() == names.size() ? labels : names;
    }

    /** Returns the labels of a query over empty tables, or none if the query needs the planner's help. */
    public static List<String> describe(String select, List<TableSchema> inputs, List<Binding> bindings)
            throws SQLException, IOException {
        try (Workspace workspace = Workspace.forPlanning()) {
            for (Binding binding : bindings) {
                binding.bind(workspace);
            }
            for (TableSchema input : inputs) {
                workspace.execute(
                        "CREATE OR REPLACE TEMP VIEW " + Sql.name(input.name()) + " AS " + Sql.empty(input.columns()));
            }
            try {
                return Names.of(workspace.describe(select));
            } catch (SQLException refused) {
                if (String.valueOf(refused.getMessage()).startsWith("Binder Error")) {
                    return List.of();
                }
                throw refused;
            }
        }
    }
}
