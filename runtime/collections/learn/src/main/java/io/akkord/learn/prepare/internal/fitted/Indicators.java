package io.akkord.learn.prepare.internal.fitted;

import io.akkord.api.internal.UnicodeText;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.RowRefusals;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Has a number for each category of some features: 1 in the rows that are of it.
 *
 * @param categories of each feature, sorted
 * @param refusesUnknown whether another value is an error; otherwise all its numbers are 0
 */
public record Indicators(Layout input, List<Feature> features, List<List<String>> categories, boolean refusesUnknown)
        implements Transform {

    private static final String REFUSES_UNKNOWN = "refuses-unknown";
    private static final int MOST_SHOWN = 10;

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
        seen.requireUnrounded();
        seen.check(data);
        return new Indicators(data.layout(), seen.features(), seen.values(), true);
    }

    /** For workers: the step of stored graphs, which accepts any value. */
    public static Transform ofAny(Dataset data, Categories seen) {
        seen.check(data);
        return new Indicators(data.layout(), seen.features(), seen.values(), false);
    }

    @Override
    public Indicators allowingUnknownCategories() {
        return refusesUnknown ? new Indicators(input, features, categories, false) : this;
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
        int[][] codes = indicesIn(rows, false);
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

    @Override
    public double storedPerRow(double given) {
        return given + features.stream().filter(Feature::isText).count();
    }

    /** Returns for each feature and row the index of the category, or a negative number. */
    int[][] indicesIn(Rows rows, boolean acceptsMissing) {
        int[][] indices = new int[features.size()][];
        for (int i = 0; i < indices.length; i++) {
            Feature feature = features.get(i);
            indices[i] = feature.codesIn(rows, categories.get(i));
            for (int row = 0; refusesUnknown && row < rows.count(); row++) {
                if (indices[i][row] < 0
                        && !(acceptsMissing && feature.in(rows, row).isEmpty())) {
                    throw unknown(feature.name(), feature.in(rows, row), categories.get(i));
                }
            }
        }
        return indices;
    }

    private static LearnException unknown(String feature, String value, List<String> known) {
        String some = known.stream().limit(MOST_SHOWN).map(Indicators::shown).collect(Collectors.joining(", "));
        return RowRefusals.of("\"" + feature + "\" has the value " + shown(value)
                + ", which was not among its categories in training ("
                + some + (known.size() > MOST_SHOWN ? " and more" : "")
                + "); correct it, or accept such values with Models.allowingUnknownCategories or --allow-unknown");
    }

    private static String shown(String category) {
        return category.isEmpty() ? "NULL" : "'" + UnicodeText.truncate(category, 40) + "'";
    }

    public void write(ModelWriter out) {
        out.setting("columns", features.stream().map(Feature::name).toList());
        out.setting("categories", categories);
        if (refusesUnknown) {
            out.setting(REFUSES_UNKNOWN, true);
        }
    }

    public static Indicators read(ModelReader in) {
        return new Indicators(
                in.layout(),
                Stream.of(in.setting("columns", String[].class))
                        .map(name -> Feature.of(in.layout(), name))
                        .toList(),
                Stream.of(in.setting("categories", String[][].class))
                        .map(List::of)
                        .toList(),
                in.has(REFUSES_UNKNOWN) && in.setting(REFUSES_UNKNOWN, Boolean.class));
    }
}
