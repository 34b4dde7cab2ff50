package io.akkord.learn.internal.convert;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.Predictions;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns of a table with predictions.
 *
 * @param before those of the rows that were predicted
 */
public record PredictionColumns(List<Column> before, Target target, boolean hasProbabilities) {

    public PredictionColumns {
        before = List.copyOf(before);
    }

    public List<Column> all() {
        List<Column> all = Stream.concat(before.stream(), added().stream()).toList();
        Names.requireDistinct(Names.of(all));
        return all;
    }

    private List<Column> added() {
        List<Column> added =
                new ArrayList<>(List.of(new Column("prediction", target.hasClasses() ? "VARCHAR" : "DOUBLE")));
        if (hasProbabilities) {
            target.classes().forEach(name -> added.add(new Column("probability_" + name, "DOUBLE")));
        }
        return added;
    }

    /** For workers. */
    public Partition alone(Predictions predictions) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            return io.akkord.table.internal.engine.Rows.of(workspace, staged(workspace, predictions), all());
        }
    }

    /** For workers. */
    public Partition beside(Partition rows, Predictions predictions) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            String both = "SELECT * FROM (" + rows.open(workspace, before, places(before)) + ") POSITIONAL JOIN ("
                    + staged(workspace, predictions) + ")";
            return io.akkord.table.internal.engine.Rows.of(workspace, both, all());
        }
    }

    private String staged(Workspace workspace, Predictions predictions) throws IOException {
        if (hasProbabilities) {
            requireProbabilities(predictions);
        }
        List<Column> added = added();
        List<Encoding> encodings = added.stream()
                .map(column -> FeatureColumns.isText(column) ? Encoding.TEXT : Encoding.DOUBLE)
                .toList();
        try (StagedRows rows = new StagedRows(workspace, added, encodings, places(added))) {
            List<ColumnBuffer> columns = IntStream.range(0, added.size())
                    .mapToObj(i -> rows.column(i).orElseThrow())
                    .toList();
            for (int row = 0; row < predictions.count(); row++) {
                add(predictions, row, columns);
                rows.endRow();
            }
            return rows.finish();
        }
    }

    private void add(Predictions predictions, int row, List<ColumnBuffer> columns) {
        if (target.hasClasses()) {
            columns.getFirst().addText(predictions.label(row));
        } else {
            columns.getFirst().addDouble(predictions.values()[row]);
        }
        int classes = columns.size() - 1;
        for (int i = 0; i < classes; i++) {
            columns.get(i + 1).addDouble(predictions.probabilities()[row * classes + i]);
        }
    }

    /** Returns the values of the added columns for each row. */
    List<List<?>> cells(Predictions predictions) {
        if (hasProbabilities) {
            requireProbabilities(predictions);
        }
        int classes = hasProbabilities ? target.classes().size() : 0;
        List<List<?>> rows = new ArrayList<>();
        for (int row = 0; row < predictions.count(); row++) {
            List<Object> cells = new ArrayList<>();
            cells.add(
                    target.hasClasses()
                            ? predictions.label(row)
                            : (Object) predictions.values()[row]);
            Arrays.stream(predictions.probabilities(), row * classes, (row + 1) * classes)
                    .forEach(cells::add);
            rows.add(cells);
        }
        return rows;
    }

    private static Set<Integer> places(List<Column> columns) {
        return IntStream.range(0, columns.size()).boxed().collect(Collectors.toSet());
    }

    static void requireProbabilities(Predictions predictions) {
        if (predictions.count() > 0 && !predictions.hasProbabilities()) {
            throw new LearnException("this kind of model gives no probabilities; ask for its predictions alone");
        }
    }
}
