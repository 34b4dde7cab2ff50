package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.Filling;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Replaces missing numbers with the weighted mean of their feature, or with 0 if the feature has no values. Create this
 * step with {@link Prepare#impute()}.
 *
 * @param columns the features to impute, or empty for all numeric features
 */
public record Impute(Optional<List<String>> columns) implements Preparation {

    /** Creates a step with an immutable copy of the column names. */
    public Impute {
        columns = columns.map(List::copyOf);
    }

    /** Creates a step that imputes all numeric features. */
    public Impute() {
        this(Optional.empty());
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        Task<Dataset> given = Task.literal(data);
        if (columns.isEmpty()) {
            return Task.combine(Filling::of, given, Moments.ofAll(data));
        }
        Feature.choose(data.layout(), columns);
        Task<boolean[]> chosen = Task.combine(Impute::choose, Task.literal(this), given);
        List<Task<Boolean>> gaps = data.sparseTasks().stream()
                .map(examples -> Task.combine(Impute::hasOtherGaps, chosen, examples))
                .toList();
        return Task.combine(Impute::filling, given, chosen, Moments.ofAll(data), Task.gather(gaps));
    }

    /** Marks the features that this step imputes. */
    @WorkerCallable
    boolean[] choose(Dataset data) {
        return Feature.choose(data.layout(), columns);
    }

    /** Returns whether any unselected feature has a missing value. */
    @WorkerCallable
    static boolean hasOtherGaps(boolean[] chosen, Examples examples) {
        Rows rows = examples.rows();
        return IntStream.range(0, rows.values().length)
                .anyMatch(at -> Double.isNaN(rows.values()[at]) && !chosen[rows.column(at)]);
    }

    /** Builds the fitted step from the feature means. */
    @WorkerCallable
    static Transform filling(Dataset data, boolean[] chosen, Moments moments, List<Boolean> otherGaps) {
        double[] values = IntStream.range(0, chosen.length)
                .mapToDouble(column -> chosen[column] ? moments.means()[column] : Double.NaN)
                .toArray();
        return new Filling(data.layout(), values, Optional.of(otherGaps.contains(true)));
    }
}
