package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Transform;
import io.akkord.learn.fitting.Require;
import io.akkord.learn.prepare.fitted.Feature;
import io.akkord.learn.prepare.fitted.WordStatistics;
import io.akkord.learn.prepare.fitted.WordWeights;

/**
 * See {@link Prepare#tfIdf}. Words and the names of features are those of {@link Words}. The values are those of scikit-learn's
 * {@code TfidfVectorizer} with its default settings.
 *
 * @param vocabulary how many of the most frequent words count
 */
public record TfIdf(String column, int vocabulary) implements Preparation {

    public TfIdf {
        Require.atLeast("the size of the vocabulary", vocabulary, 1);
    }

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
