package io.akkord.table.internal.stage;

import io.akkord.api.Operation2;
import io.akkord.api.internal.RowCount;
import io.akkord.api.internal.memory.OutOfMemory;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.shuffle.BucketRows;
import io.akkord.table.internal.source.parquet.ParquetPartition;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The operation of all tasks of a stage. It is given the pieces of all inputs, in the order of these, and the number of the task.
 *
 * @param engine see {@link Plan#engine}
 */
public record StageTask<R>(Stage stage, List<Binding> bindings, String engine, Sink<R> sink)
        implements Operation2<List<Partition>, Integer, R> {
    /** An input with what this task has of it. */
    private record Given(Input input, List<Partition> pieces) {
        List<Column> columns() {
            return input.origin().columns();
        }

        Given withoutUnwantedFiles(Workspace workspace) {
            return input.pathConditions().isEmpty() ? this : keeping(input.wantedPaths(workspace));
        }

        Given keeping(Predicate<List<String>> wanted) {
            return new Given(
                    input,
                    pieces.stream()
                            .map(piece -> piece.keeping(wanted, columns()))
                            .toList());
        }

        String open(Workspace workspace) throws SQLException, IOException {
            if (pieces.stream().allMatch(Rows.class::isInstance)) {
                return Rows.open(pieces.stream().map(Rows.class::cast).toList(), workspace, columns());
            }
            if (pieces.stream().allMatch(BucketRows.class::isInstance)) {
                return BucketRows.open(
                        pieces.stream().map(BucketRows.class::cast).toList(), workspace, columns());
            }
            Set<Integer> needed = input.picks().stream().map(Input.Pick::column).collect(Collectors.toSet());
            List<String> selects = new ArrayList<>();
            for (Partition piece : ParquetPartition.merged(pieces)) {
                selects.add(piece.open(workspace, columns(), needed));
            }
            return Sql.unionAll(selects);
        }
    }

    /** As an impure task, this makes the first result of one that may vary the only one that anybody sees. */
    public static <T> T settle(T result) {
        return result;
    }

    @Override
    public R apply(List<Partition> pieces, Integer task) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            prepare(workspace, task);
            List<Given> inputs = divide(pieces, task).stream()
                    .map(given -> given.withoutUnwantedFiles(workspace))
                    .toList();
            try {
                List<String> tables = define(inputs, workspace);
                workspace.takeProduced();
                R result = sink.take(workspace, Sql.with(tables, stage.select()), stage.columns(), task);
                RowCount.report(workspace.takeProduced());
                return result;
            } catch (SQLException failure) {
                if (!OutOfMemory.isCauseOf(failure)) {
                    blameAnInput(inputs, workspace, failure);
                }
                throw failure;
            }
        }
    }

    /** Inputs with key filters are opened last, because their filters read the others. */
    private static List<String> define(List<Given> inputs, Workspace workspace) throws SQLException, IOException {
        Map<Boolean, List<Given>> byFilter = inputs.stream()
                .collect(Collectors.partitioningBy(
                        given -> given.input().keyFilters().isPresent()));
        List<String> tables = new ArrayList<>();
        for (Given given : byFilter.getOrDefault(false, List.of())) {
            tables.add(given.input().define(given.open(workspace)));
        }
        List<String> unfiltered = List.copyOf(tables);
        for (Given given : byFilter.getOrDefault(true, List.of())) {
            tables.add(given.input()
                    .define(given.keeping(given.input().pathsWithPartners(workspace, unfiltered))
                            .open(workspace)));
        }
        return tables;
    }

    private List<Given> divide(List<Partition> pieces, int task) {
        List<Given> inputs = new ArrayList<>();
        int from = 0;
        for (Input input : stage.inputs()) {
            int to = from + input.piecesFor(task);
            inputs.add(new Given(input, pieces.subList(from, to)));
            from = to;
        }
        return inputs;
    }

    private void prepare(Workspace workspace, int task) throws SQLException {
        String version = workspace.version();
        if (stage.buckets() > 0 && !version.equals(engine)) {
            throw new TableException("the query was planned with DuckDB " + engine + " and this worker has " + version
                    + ", which may divide rows differently; install the same version on all workers, and run"
                    + " the query again");
        }
        if (!bindings.isEmpty() || stage.select().toLowerCase(Locale.ROOT).contains("getvariable")) {
            workspace.execute("SET VARIABLE partition = " + task);
        }
        for (Binding binding : bindings) {
            binding.bind(workspace);
        }
    }

    private static void blameAnInput(List<Given> inputs, Workspace workspace, SQLException failure)
            throws SQLException, IOException {
        for (Given given : inputs) {
            for (Partition piece : given.pieces()) {
                Optional<TableException> fault = piece.diagnose(workspace, given.columns(), failure);
                if (fault.isPresent()) {
                    throw fault.get();
                }
            }
        }
    }
}
