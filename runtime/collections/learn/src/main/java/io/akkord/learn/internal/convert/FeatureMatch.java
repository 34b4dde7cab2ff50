package io.akkord.learn.internal.convert;

import io.akkord.api.internal.UnicodeText;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.SparseRowsBuilder;
import io.akkord.learn.model.Model;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.TableException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives a model its features from rows with another layout. They are found by name, and converted to the model's types. */
public final class FeatureMatch {

    private final Layout wanted;
    private final Layout given;
    private final Set<String> cast;

    /** Where the model's numbers and then its texts are, among the given numbers followed by the given texts. */
    private final int[] sources;

    private final List<Spellings> spellings;

    /** @param cast the model's texts that are given as texts, but were booleans or whole numbers */
    FeatureMatch(Model model, Layout given, Set<String> cast) {
        this.wanted = model.layout();
        this.given = given;
        this.cast = cast;
        this.sources = sources(wanted, given);
        Map<String, List<String>> categories = ModelParts.of(model).categories();
        this.spellings = wanted.texts().stream()
                .map(name -> new Spellings(name, Optional.ofNullable(categories.get(name))))
                .toList();
    }

    /** Matches the rows of a dataset, and refuses them if a feature is missing or has another unit. */
    public static FeatureMatch of(Model model, Layout given, boolean allowsPositions) {
        FeatureMatch match = new FeatureMatch(model, given, Set.of());
        if (!allowsPositions
                && isUnnamed(model.layout())
                && !isUnnamed(given)
                && Names.indexOf(model.layout().name(0), features(given)) < 0) {
            refusePositions(features(given), "");
        }
        if (!given.names().isEmpty()) {
            IntStream.range(0, match.sources.length)
                    .filter(i -> match.sources[i] < given.width())
                    .forEach(match::requireUnit);
        }
        return match;
    }

    static void refusePositions(List<String> columns, String otherRemedy) {
        if (columns.size() > 1) {
            throw new LearnException(
                    "the features of the model have no names, so it cannot check the order of the columns "
                            + UnicodeText.truncate(String.join(", ", columns), 200)
                            + "; name them x0, x1 and so on, or give the model the names of its features"
                            + otherRemedy);
        }
    }

    private static int[] sources(Layout wanted, Layout given) {
        if (isUnnamed(given)
                || (isUnnamed(wanted) && Names.indexOf(wanted.name(0), features(given)) < 0)
                || (wanted.shape().size() > 1 && given.shape().size() > 1)) {
            wanted.requireSameAs(given);
            return IntStream.range(0, wanted.width() + wanted.texts().size()).toArray();
        }
        List<String> names = features(given);
        Map<String, Integer> exact = new HashMap<>();
        names.forEach(name -> exact.put(name, exact.size()));
        try {
            return features(wanted).stream()
                    .mapToInt(name -> exact.computeIfAbsent(name, other -> find(other, names, "dataset")))
                    .toArray();
        } catch (TableException missing) {
            throw new LearnException(String.valueOf(missing.getMessage()), missing);
        }
    }

    /** LightGBM and skl2onnx write the blanks of a name as underscores, so a column with blanks there is found too. */
    static int find(String feature, List<String> columns, String owner) {
        if (Names.indexOf(feature, columns) < 0) {
            List<String> written =
                    columns.stream().map(name -> name.replace(' ', '_')).toList();
            if (Collections.frequency(written, feature) == 1) {
                return written.indexOf(feature);
            }
        }
        return Names.require(feature, columns, "the model requires a feature that is missing: the " + owner);
    }

    private static boolean isUnnamed(Layout layout) {
        return layout.names().isEmpty() && layout.width() > 0;
    }

    /** Returns the names of the numbers, followed by those of the texts. */
    public static List<String> features(Layout layout) {
        return Stream.concat(layout.numbers().stream(), layout.texts().stream()).toList();
    }

    private void requireUnit(int feature) {
        String name = given.name(sources[feature]);
        Optional<String> type = given.timeType(name);
        if (feature >= wanted.width()) {
            if (type.isPresent()) {
                throw Spellings.lost(name, "is a " + type.get());
            }
        } else if (!haveOneUnit(type, wanted.timeType(wanted.name(feature)))) {
            throw wrongType(name, type.orElse("number"), wanted.timeType(wanted.name(feature)));
        }
    }

    /** Compares the types of {@link Layout#times()}: dates and timestamps may stand for each other. */
    static boolean haveOneUnit(Optional<String> one, Optional<String> other) {
        return one.map("TIME"::equals).equals(other.map("TIME"::equals));
    }

    static LearnException wrongType(String column, String type, Optional<String> wanted) {
        return new LearnException("the column " + Sql.name(column) + " is a " + type + ", but the model takes it as a "
                + wanted.orElse("number") + "; give it that type");
    }

    /** Returns the rows in the model's layout. Sparse rows stay sparse. */
    public Rows apply(Rows rows) {
        int width = wanted.width();
        List<List<String>> texts = IntStream.range(0, spellings.size())
                .mapToObj(text -> text(rows, text))
                .toList();
        if (width == given.width() && IntStream.range(0, width).allMatch(i -> sources[i] == i)) {
            return new Rows(rows.count(), width, rows.values(), texts, rows.sparseIndex());
        }
        if (rows.isSparse()) {
            SparseRowsBuilder out = new SparseRowsBuilder(rows.count(), width, rows.values().length);
            for (int row = 0; row < rows.count(); row++) {
                for (int column = 0; column < width; column++) {
                    out.add(column, number(rows, row, column));
                }
                out.endRow();
            }
            return out.build(texts);
        }
        double[] numbers = Rows.allocate(rows.count(), width);
        Arrays.setAll(numbers, at -> number(rows, at / width, at % width));
        return new Rows(rows.count(), width, numbers, texts);
    }

    private double number(Rows rows, int row, int column) {
        int source = sources[column];
        if (source < rows.width()) {
            return rows.at(row, source);
        }
        String name = wanted.name(column);
        return TextValues.feature(name, rows.texts().get(source - rows.width()).get(row), wanted.timeType(name));
    }

    private List<String> text(Rows rows, int text) {
        int source = sources[wanted.width() + text];
        Spellings known = spellings.get(text);
        if (source < rows.width()) {
            return mapped(IntStream.range(0, rows.count()).mapToObj(row -> rows.at(row, source)), known::ofNumber);
        }
        List<String> values = rows.texts().get(source - rows.width());
        if (cast.contains(wanted.texts().get(text))) {
            return mapped(values.stream(), known::ofCast);
        }
        return known.mayBeGuessed() ? mapped(values.stream(), known::ofText) : values;
    }

    private static <T> List<String> mapped(Stream<T> values, Function<T, String> category) {
        Map<T, String> found = new HashMap<>();
        return values.map(value -> found.computeIfAbsent(value, category)).toList();
    }
}
