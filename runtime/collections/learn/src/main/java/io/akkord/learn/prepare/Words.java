package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.WordCounts;
import io.akkord.learn.prepare.internal.fitted.WordStatistics;

/**
 * Converts a string column to word counts with feature names such as {@code review:good}. A word consists of two or
 * more letters, digits or underscores, converted to lowercase. Create this step with {@link Prepare#words}.
 *
 * @param column the string column to convert
 * @param vocabulary the number of most frequent words to keep, with ties broken alphabetically
 */
public record Words(String column, int vocabulary) implements Preparation {

    /** Creates a step, requiring a positive vocabulary size. */
    public Words {
        if (vocabulary < 1) {
            throw new LearnException("the vocabulary size must be positive, but is " + vocabulary);
        }
    }

    /** Returns a copy with the given vocabulary size ({@code max_features} in scikit-learn). The default is 1,000. */
    public Words withVocabulary(int words) {
        return new Words(column, words);
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        Task<Feature> text = Task.literal(Feature.ofText(data.layout(), column));
        return Task.combine(
                WordCounts::fit, Task.literal(data), text, Task.literal(vocabulary), WordStatistics.ofAll(data, text));
    }
}
