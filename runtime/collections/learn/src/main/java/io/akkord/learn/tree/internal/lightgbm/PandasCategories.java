package io.akkord.learn.tree.internal.lightgbm;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.prepare.internal.fitted.CategoryCodes;
import io.akkord.learn.prepare.internal.fitted.Feature;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** LightGBM's Python package replaces the categories of a data frame by their codes, and lists them in the last line of its text. */
public final class PandasCategories {

    private static final Pattern NUMBER = Pattern.compile("(?i)[-+]?[\\d.]+(e[-+]?\\d+)?|true|false|yes|no");
    private static final String LINE = "\npandas_categorical:";

    private PandasCategories() {}

    /** Returns the step that does the same, if the model was trained on such columns. Those with categories of text take texts. */
    public static Optional<CategoryCodes> step(String text, Layout coded) {
        JsonNode lists = parse(text);
        if (lists.isEmpty()) {
            return Optional.empty();
        }
        List<PandasColumns.Listed> listed = values(lists)
                .map(list -> new PandasColumns.Listed(
                        list.size(),
                        values(list)
                                .noneMatch(value ->
                                        NUMBER.matcher(value.asText().strip()).matches())))
                .toList();
        List<String> columns = new PandasColumns(text)
                .match(listed, coded.width()).stream().map(coded::name).toList();
        List<String> texts = IntStream.range(0, columns.size())
                .filter(i -> values(lists.get(i)).anyMatch(JsonNode::isTextual))
                .mapToObj(columns::get)
                .toList();
        IntStream.range(0, columns.size())
                .filter(i ->
                        values(lists.get(i)).anyMatch(value -> value.asText().isEmpty()))
                .findFirst()
                .ifPresent(i -> {
                    throw new LearnException(
                            "\"" + columns.get(i)
                                    + "\" has the empty string as a category, which cannot be told from NULL here;"
                                    + " rename that category in your data and in the line pandas_categorical of the model's file");
                });
        Layout raw = Layout.of(
                coded.numbers().stream().filter(name -> !texts.contains(name)).toList(), texts);
        return Optional.of(new CategoryCodes(
                raw,
                columns.stream().map(name -> Feature.of(raw, name)).toList(),
                values(lists)
                        .map(list -> values(list).map(PandasCategories::name).toList())
                        .toList()));
    }

    private static JsonNode parse(String text) {
        int at = text.lastIndexOf(LINE);
        try {
            return new JsonMapper().readTree(at < 0 ? "[]" : text.substring(at + LINE.length()));
        } catch (JacksonException e) {
            throw new LearnException(
                    "the line pandas_categorical of the LightGBM text is damaged; save the model again", e);
        }
    }

    private static Stream<JsonNode> values(JsonNode list) {
        return IntStream.range(0, list.size()).mapToObj(list::path);
    }

    private static String name(JsonNode category) {
        return category.isTextual()
                ? Normalizer.normalize(category.asText(), Normalizer.Form.NFC)
                : Target.nameOf(category.asDouble());
    }

    /** Returns the same trees for rows that have the same features in another order. */
    public static List<Tree> reorder(List<Tree> trees, Layout from, Layout to) {
        Map<String, Integer> places = new HashMap<>();
        to.numbers().forEach(name -> places.put(name, places.size()));
        return trees.stream()
                .map(tree -> tree.withSplits(
                        IntStream.of(tree.features())
                                .map(feature -> Objects.requireNonNull(places.get(from.name(feature))))
                                .toArray(),
                        tree.thresholds(),
                        tree.decisions()))
                .toList();
    }
}
