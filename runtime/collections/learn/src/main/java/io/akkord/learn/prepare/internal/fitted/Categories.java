package io.akkord.learn.prepare.internal.fitted;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The values that some features have, each once and sorted. */
public record Categories(List<Feature> features, int most, List<List<String>> values) {

    public Categories {
        features = List.copyOf(features);
        values = values.stream().map(List::copyOf).toList();
    }

    public static Task<Categories> ofAll(Dataset data, List<String> columns, int most) {
        Layout layout = data.layout();
        List<Feature> features =
                columns.stream().map(name -> Feature.of(layout, name)).toList();
        Task<Categories> none =
                Task.literal(new Categories(features, most, Collections.nCopies(features.size(), List.of())));
        return Task.reduce(
                data.sparseTasks().stream()
                        .map(examples -> Task.combine(Categories::seenIn, none, examples))
                        .toList(),
                8,
                Categories::plus);
    }

    /** For workers. */
    public Categories seenIn(Examples examples) {
        return with(column -> features.get(column).valuesIn(examples.rows()).stream());
    }

    /** For workers. */
    public Categories plus(Categories other) {
        return with(column -> other.values.get(column).stream());
    }

    private Categories with(IntFunction<Stream<String>> more) {
        List<List<String>> all = new ArrayList<>();
        for (int column = 0; column < features.size(); column++) {
            all.add(Stream.concat(values.get(column).stream(), more.apply(column))
                    .distinct()
                    .sorted()
                    .toList());
            if (all.get(column).size() > most) {
                throw new LearnException("\"" + features.get(column).name() + "\" has more than " + most
                        + " different values; leave it out if it is an identifier, use Prepare.words for"
                        + " free text, or raise the limit with Prepare.oneHot(...).withMostCategories");
            }
        }
        return new Categories(features, most, all);
    }

    /** Refuses features whose values were merged, and warns of those whose values are too rare to learn from. */
    void check(Dataset data) {
        long rows = data.count();
        List<String> merged = data.mergedColumns().orElse(List.of());
        for (int i = 0; i < features.size(); i++) {
            if (merged.contains(features.get(i).name())) {
                throw rounded(features.get(i));
            }
            if (values.get(i).size() > Math.max(50, rows / 2)) {
                System.getLogger(Categories.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "\"" + features.get(i).name() + "\" has "
                                        + values.get(i).size() + " categories in " + rows
                                        + " rows; leave it out if it is an identifier, or use Prepare.words for free text");
            }
        }
    }

    /** Refuses numbers that stand for several integers, of which another may come up in a prediction. */
    void requireUnrounded() {
        for (int i = 0; i < features.size(); i++) {
            if (!features.get(i).isText()
                    && values.get(i).stream()
                            .anyMatch(value -> !value.isEmpty() && Math.abs(Double.parseDouble(value)) >= 0x1p53)) {
                throw rounded(features.get(i));
            }
        }
    }

    private static LearnException rounded(Feature feature) {
        return new LearnException("\"" + feature.name()
                + "\" has numbers of 16 or more digits that a dataset cannot keep apart as categories;"
                + " cast the column to VARCHAR");
    }
}
