package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.api.internal.Added;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.fitted.Feature;
import io.akkord.learn.prepare.fitted.Moments;
import io.akkord.learn.prepare.fitted.Scaling;
import java.util.List;
import java.util.Optional;

/**
 * See {@link Prepare#scale()}. Rows count by their weights, and a feature that never changes is only moved to 0. In {@linkplain
 * Dataset#isSparse() sparse} data, a feature whose mean is within one deviation of 0 is only divided, so that its zeros stay zeros.
 *
 * @param columns is empty for all numbers
 */
public record Scale(@Added Optional<List<String>> columns) implements Preparation {

    public Scale {
        columns = columns.map(List::copyOf);
    }

    public Scale() {
        this(Optional.empty());
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        Task<Dataset> given = Task.literal(data);
        Task<Moments> moments = Moments.ofAll(data);
        Task<Transform> all = Task.combine(Scaling::of, given, moments);
        if (columns.isEmpty() && !data.isSparse()) {
            return all;
        }
        Feature.choose(data.layout(), columns);
        Task<Transform> some = Task.combine(Scaling::ofColumns, given, moments, Task.literal(columns));
        return columns.isEmpty() ? some.superseding(() -> all) : some;
    }
}
