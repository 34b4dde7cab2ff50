package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.RowRefusals;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.learn.onnx.internal.format.OnnxNode;
import io.akkord.learn.prepare.internal.fitted.CategoryAliases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * ONNX Runtime's Java binding passes strings in the modified UTF-8 of JNI, which garbles NUL and the characters beyond 16 bits, such
 * as emoji. Such a character is replaced by another unknown one if the model does not know it, and is refused otherwise.
 *
 * <p>It also gives categories the spelling that the file's encoders know.
 */
final class TextFilter {
    private static final int REPLACEMENT = 0xFFFD;
    private static final List<String> VOCABULARIES =
            List.of("cats_strings", "classes_strings", "keys_strings", "pool_strings");

    private final Set<Integer> known;

    /** For each text feature, what is passed in place of some texts. */
    private final List<Map<String, String>> aliases = new ArrayList<>();

    TextFilter(OnnxFile file, ModelInputs inputs) {
        Map<String, List<String>> categories = new HashMap<>();
        for (OnnxNode node : file.nodes()) {
            List<String> own = vocabulary(file, node).toList();
            if (!own.isEmpty() && !node.outputs().isEmpty()) {
                file.sourcesOf(
                                node.outputs().getFirst(),
                                source -> !source.operator().equals("Tokenizer"))
                        .forEach(source -> categories
                                .computeIfAbsent(source, first -> new ArrayList<>())
                                .addAll(own));
            }
        }
        inputs.all().stream()
                .filter(ModelInput::isText)
                .forEach(input -> aliases.addAll(Collections.nCopies(
                        input.width(), aliasesOf(categories.getOrDefault(input.name(), List.of())))));
        known = file.nodes().stream()
                .flatMap(node -> vocabulary(file, node))
                .flatMapToInt(String::codePoints)
                .filter(TextFilter::isGarbled)
                .boxed()
                .collect(Collectors.toSet());
    }

    private static Stream<String> vocabulary(OnnxFile file, OnnxNode node) {
        return Stream.concat(
                        VOCABULARIES.stream().map(node::texts),
                        node.operator().equals("Equal") ? node.inputs().stream().map(file::texts) : Stream.empty())
                .flatMap(List::stream);
    }

    /** skl2onnx writes the category of missing values as {@code nan}. */
    private static Map<String, String> aliasesOf(List<String> categories) {
        Map<String, String> all = new HashMap<>(CategoryAliases.ofTexts(categories));
        if (categories.contains("nan") && !categories.contains("")) {
            all.put("", "nan");
        }
        return all;
    }

    Rows apply(Rows rows, Layout layout) {
        List<List<String>> texts = IntStream.range(0, rows.texts().size())
                .mapToObj(column -> rows.texts().get(column).stream()
                        .map(text -> aliases.get(column).getOrDefault(text, text))
                        .map(text -> filtered(text, layout.texts().get(column)))
                        .toList())
                .toList();
        return new Rows(rows.count(), rows.width(), rows.numbers(), texts);
    }

    private String filtered(String text, String feature) {
        StringBuilder out = new StringBuilder(text.length());
        text.codePoints().forEach(character -> {
            if (known.contains(character)) {
                throw RowRefusals.of(String.format(
                        Locale.ROOT,
                        "\"%s\" has the character U+%04X in a row, which the model uses, but which ONNX Runtime for Java"
                                + " cannot take; fit and export the model without such characters",
                        feature,
                        character));
            }
            out.appendCodePoint(isGarbled(character) ? REPLACEMENT : character);
        });
        return out.toString();
    }

    private static boolean isGarbled(int character) {
        return character == 0 || !Character.isBmpCodePoint(character);
    }
}
