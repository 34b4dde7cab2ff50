package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.internal.fitted.Categories;
import io.akkord.learn.prepare.internal.fitted.Indicators;
import java.util.List;
import java.util.Set;

/**
 * Encodes categorical columns as indicator features with names such as {@code city=Bonn}. Create this step with
 * {@link Prepare#oneHot}.
 *
 * <p>A missing value is a category of its own. A category that did not occur during training is an error, or all zeros
 * after {@code Models.allowingUnknownCategories}.
 *
 * @param columns the columns to encode
 * @param mostCategories the maximum number of categories per column, above which fitting fails
 */
public record OneHot(List<String> columns, int mostCategories) implements Preparation {

    /** Creates a step, requiring one or more distinct columns and a positive category limit. */
    public OneHot {
        columns = List.copyOf(columns);
        if (columns.isEmpty() || Set.copyOf(columns).size() < columns.size()) {
            throw new LearnException("the columns for one-hot are " + columns + "; name one or more, each once");
        }
        if (mostCategories < 1) {
            throw new LearnException("the category limit must be positive, but is " + mostCategories);
        }
    }

    /** Returns a copy that allows the given number of categories per column. The default is 1,000. */
    public OneHot withMostCategories(int most) {
        return new OneHot(columns, most);
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        return Task.combine(Indicators::of, Task.literal(data), Categories.ofAll(data, columns, mostCategories));
    }
}
