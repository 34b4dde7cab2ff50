package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Replaces some features by the code of their category, behind the other numbers. An unknown category that is not refused
 * becomes a missing value.
 *
 * @param indicators has the categories of each feature, sorted
 * @param codes for each feature, the code of each of these categories
 */
public record CategoryCodes(Indicators indicators, List<int[]> codes) implements Transform {

    /** @param categories of each feature, in the order of their codes */
    public CategoryCodes(Layout input, List<Feature> features, List<List<String>> categories) {
        this(
                new Indicators(
                        input,
                        features,
                        categories.stream()
                                .map(all -> all.stream().sorted().toList())
                                .toList(),
                        true),
                categories.stream()
                        .map(all -> IntStream.range(0, all.size())
                                .boxed()
                                .sorted(Comparator.comparing(all::get))
                                .mapToInt(code -> code)
                                .toArray())
                        .toList());
    }

    /** For workers. */
    public static Transform of(Dataset data, Categories seen) {
        seen.requireUnrounded();
        seen.check(data);
        return new CategoryCodes(data.layout(), seen.features(), seen.values());
    }

    /** For workers: the step of stored graphs, which accepts any value. */
    public static Transform ofAny(Dataset data, Categories seen) {
        return of(data, seen).allowingUnknownCategories();
    }

    @Override
    public CategoryCodes allowingUnknownCategories() {
        return new CategoryCodes(indicators.allowingUnknownCategories(), codes);
    }

    public Layout input() {
        return indicators.input();
    }

    public List<Feature> features() {
        return indicators.features();
    }

    @Override
    public Layout layout() {
        return new Replacement(input(), features()).layout(features().stream().map(Feature::name));
    }

    @Override
    public Rows apply(Rows rows) {
        return applySparse(rows).dense();
    }

    @Override
    public Rows applySparse(Rows rows) {
        int[][] indices = indicators.indicesIn(rows, true);
        return new Replacement(input(), features()).widened(rows, indices.length, (row, first, out) -> {
            for (int i = 0; i < indices.length; i++) {
                out.add(first + i, indices[i][row] < 0 ? Double.NaN : codes.get(i)[indices[i][row]]);
            }
        });
    }

    @Override
    public double storedPerRow(double given) {
        return indicators.storedPerRow(given);
    }

    public void write(ModelWriter out) {
        indicators.write(out);
        out.setting("codes", codes);
    }

    public static CategoryCodes read(ModelReader in) {
        Indicators indicators = Indicators.read(in);
        List<int[]> codes = List.of(in.setting("codes", int[][].class));
        if (!codes.stream()
                .map(each -> each.length)
                .toList()
                .equals(indicators.categories().stream().map(List::size).toList())) {
            throw new LearnException("there is not one code for each category");
        }
        return new CategoryCodes(indicators, codes);
    }
}
