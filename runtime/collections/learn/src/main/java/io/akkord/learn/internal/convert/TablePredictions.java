package io.akkord.learn.internal.convert;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelFunction;
import io.akkord.learn.model.Predicted;
import io.akkord.learn.model.Predictions;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.GivenRows;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Predicts the rows of a partition, so many at a time as fit into memory. */
public final class TablePredictions {

    private TablePredictions() {}

    /** For workers. */
    public static Predictions ofTable(Model model, FeatureColumns features, Partition kept)
            throws SQLException, IOException {
        try (Workspace workspace = Workspace.open();
                ModelFunction function = model.function()) {
            KeptRows partition = KeptRows.open(workspace, kept, features.all());
            int each = Slices.rowsOfEach(partition.count(), model.layout(), Slices.USUAL_BYTES);
            List<Predictions> all = new ArrayList<>(List.of(Predictions.of(model.target(), new double[0])));
            Reading reading = Reading.of(model, features);
            for (long first = 0; first < partition.count(); first += each) {
                Rows rows = reading.match.apply(reading.columns.read(partition, first, each));
                try {
                    all.add(function.apply(rows));
                } catch (LearnException refusal) {
                    int row = RefusedRow.find(refusal, function, rows).orElseThrow(() -> refusal);
                    FeatureColumns shown = new FeatureColumns(
                            features.all(),
                            List.of(),
                            IntStream.range(
                                            0,
                                            Math.min(
                                                    RefusedRow.SHOWN_COLUMNS,
                                                    features.all().size()))
                                    .boxed()
                                    .toList());
                    throw RefusedRow.showing(refusal, shown.layout(), shown.read(partition, first + row, 1), 0);
                }
            }
            return Predictions.joined(all);
        }
    }

    /** Reads a column of texts as such, even if the model takes it as a number, and leaves the conversion to the match. */
    private record Reading(FeatureColumns columns, FeatureMatch match) {

        static Reading of(Model model, FeatureColumns features) {
            Map<String, Integer> numbers = new LinkedHashMap<>();
            Map<String, Integer> texts = new LinkedHashMap<>();
            Set<String> cast = new HashSet<>();
            for (int i = 0; i < features.numbers().size(); i++) {
                int place = features.numbers().get(i);
                (FeatureColumns.isText(features.all().get(place)) ? texts : numbers)
                        .put(model.layout().name(i), place);
            }
            for (int i = 0; i < features.texts().size(); i++) {
                int place = features.texts().get(i);
                String name = model.layout().texts().get(i);
                texts.put(name, place);
                if (!FeatureColumns.isText(features.all().get(place))) {
                    cast.add(name);
                }
            }
            return new Reading(
                    new FeatureColumns(features.all(), List.copyOf(numbers.values()), List.copyOf(texts.values())),
                    new FeatureMatch(
                            model, Layout.of(List.copyOf(numbers.keySet()), List.copyOf(texts.keySet())), cast));
        }
    }

    /** For workers. Records take the way of a table, so that they are read exactly as in the training. */
    public static <R> List<Predicted<R>> ofRecords(Model model, FeatureColumns features, List<R> records)
            throws SQLException, IOException {
        Predictions all = ofTable(model, features, GivenRows.stored(features.all(), records));
        return IntStream.range(0, records.size())
                .mapToObj(row -> Predicted.of(records.get(row), all, row))
                .toList();
    }
}
