package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.Moments;
import io.akkord.learn.prepare.internal.fitted.Scaling;
import java.util.List;
import java.util.Optional;

/**
 * Standardizes numeric features with their weighted mean and standard deviation. Create this step with
 * {@link Prepare#scale()}.
 *
 * <p>A constant feature is only shifted to 0. In {@linkplain Dataset#isSparse() sparse} data, a feature whose mean is
 * within one standard deviation of 0 is not centered, which preserves its zeros.
 *
 * @param columns the features to scale, or empty for all numeric features
 */
public record Scale(Optional<List<String>> columns) implements Preparation {

    /** Creates a step with an immutable copy of the column names. */
    public Scale {
        columns = columns.map(List::copyOf);
    }

    /** Creates a step that scales all numeric features. */
    public Scale() {
        this(Optional.empty());
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        Task<Dataset> given = Task.literal(data);
        Task<Moments> moments = Moments.ofAll(data);

        if (columns.isEmpty() && !data.isSparse()) {
            return Task.combine(Scaling::of, given, moments);
        }
        Feature.choose(data.layout(), columns);
        return Task.combine(Scaling::ofColumns, given, moments, Task.literal(columns));
    }
}
