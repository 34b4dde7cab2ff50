package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.WordStatistics;
import io.akkord.learn.prepare.internal.fitted.WordWeights;

/**
 * Converts a string column to the TF-IDF weights that scikit-learn's {@code TfidfVectorizer} computes by default.
 * Tokenization and feature names follow {@link Words}. Create this step with {@link Prepare#tfIdf}.
 *
 * @param column the string column to convert
 * @param vocabulary the number of most frequent words to keep
 */
public record TfIdf(String column, int vocabulary) implements Preparation {

    /** Creates a step, requiring a positive vocabulary size. */
    public TfIdf {
        Require.atLeast("the size of the vocabulary", vocabulary, 1);
    }

    /** Returns a copy with the given vocabulary size ({@code max_features} in scikit-learn). The default is 100,000. */
    public TfIdf withVocabulary(int words) {
        return new TfIdf(column, words);
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        Task<Feature> text = Task.literal(Feature.ofText(data.layout(), column));
        return Task.combine(
                WordWeights::fit, Task.literal(data), text, Task.literal(vocabulary), WordStatistics.ofAll(data, text));
    }
}
