package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Has a number for each category of some features: 1 in the rows that are of it.
 *
 * @param categories of each feature, sorted
 */
public record Indicators(Layout input, List<Feature> features, List<List<String>> categories) implements Transform {

    /** A service may predict one row at a time, so each feature is reported only once. */
    private static final Set<List<?>> REPORTED = ConcurrentHashMap.newKeySet();

    private static final int MOST_REPORTED = 10_000;

    public Indicators {
        features = List.copyOf(features);
        categories = categories.stream().map(Replacement::requireSorted).toList();
        if (features.size() != categories.size()) {
            throw new LearnException(
                    "there are categories for " + categories.size() + " of " + features.size() + " features");
        }
    }

    /** For workers. */
    public static Transform of(Dataset data, Categories seen) {
        seen.check(data, Categories::warn);
        return new Indicators(data.layout(), seen.features(), seen.values());
    }

    @Override
    public Layout layout() {
        return new Replacement(input, features)
                .layout(IntStream.range(0, features.size())
                        .boxed()
                        .flatMap(i -> categories.get(i).stream()
                                .map(value -> features.get(i).name() + "=" + value)));
    }

    @Override
    public Rows apply(Rows rows) {
        return applySparse(rows).dense();
    }

    @Override
    public Rows applySparse(Rows rows) {
        int added = categories.stream().mapToInt(List::size).sum();
        int[][] codes = indicesIn(rows);
        IntStream.range(0, codes.length)
                .filter(i -> IntStream.of(codes[i]).anyMatch(code -> code < 0))
                .forEach(this::warnOfUnseen);
        return new Replacement(input, features).widened(rows, added, (row, first, out) -> {
            for (int i = 0, offset = first;
                    i < codes.length;
                    offset += categories.get(i++).size()) {
                if (codes[i][row] >= 0) {
                    out.add(offset + codes[i][row], 1);
                }
            }
        });
    }

    private void warnOfUnseen(int feature) {
        String name = features.get(feature).name();
        if (REPORTED.size() > MOST_REPORTED) {
            REPORTED.clear();
        }
        if (REPORTED.add(List.of(name, categories.get(feature).hashCode()))) {
            Categories.warn("\"" + name
                    + "\" has values that were not among its categories in training, so all their indicators are 0;"
                    + " if they should be known, correct their spelling and case");
        }
    }

    @Override
    public double storedPerRow(double given) {
        return given + features.stream().filter(Feature::isText).count();
    }

    /** Returns for each feature and row the index of the category, or a negative number. */
    int[][] indicesIn(Rows rows) {
        return IntStream.range(0, features.size())
                .mapToObj(i -> features.get(i).codesIn(rows, categories.get(i)))
                .toArray(int[][]::new);
    }

    public void write(ModelWriter out) {
        out.setting("columns", features.stream().map(Feature::name).toList());
        out.setting("categories", categories);
    }

    public static Indicators read(ModelReader in) {
        return new Indicators(
                in.layout(),
                Stream.of(in.setting("columns", String[].class))
                        .map(name -> Feature.of(in.layout(), name))
                        .toList(),
                Stream.of(in.setting("categories", String[][].class))
                        .map(List::of)
                        .toList());
    }
}
