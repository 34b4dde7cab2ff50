package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.fitted.Categories;
import io.akkord.learn.prepare.fitted.Indicators;
import java.util.List;
import java.util.Set;

/**
 * See {@link Prepare#oneHot}. The features are called as {@code city=Bonn}, and are 1 or 0. A missing value is a category like
 * any other; one that the training did not have is 0 in all.
 *
 * @param mostCategories in one column; more are refused, as such a column is seldom meant
 */
public record OneHot(List<String> columns, int mostCategories) implements Preparation {

    public OneHot {
        columns = List.copyOf(columns);
        if (columns.isEmpty() || Set.copyOf(columns).size() < columns.size()) {
            throw new LearnException("the columns for one-hot are " + columns + "; name one or more, each once");
        }
        if (mostCategories < 1) {
            throw new LearnException("there may be " + mostCategories + " categories; give 1 or more");
        }
    }

    public OneHot withMostCategories(int most) {
        return new OneHot(columns, most);
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        return Task.combine(Indicators::of, Task.literal(data), Categories.ofAll(data, columns, mostCategories));
    }
}
