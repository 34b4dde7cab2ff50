package io.akkord.learn.internal.convert;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.prepare.internal.fitted.CategoryAliases;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Matches the classes of test rows with those of a model, if a reader took the labels of either for booleans or numbers, or trimmed them. */
public final class LabelMatch {

    private static final Pattern TYPED = Pattern.compile("true|false|-?(0|[1-9]\\d*)(\\.\\d*[1-9])?");

    private LabelMatch() {}

    /** Returns for each given class the model's name for it, or its own name if the model does not know it. */
    public static List<String> of(List<String> fitted, List<String> given) {
        Map<String, String> aliases = new HashMap<>(CategoryAliases.ofTexts(fitted));
        aliases.putAll(CategoryAliases.ofNumbers(fitted));
        fitted.forEach(name -> aliases.put(name, name));
        return byValue(
                fitted,
                given.stream()
                        .map(name -> aliases.getOrDefault(name, aliases.getOrDefault(name.strip(), name)))
                        .toList());
    }

    private static List<String> byValue(List<String> fitted, List<String> given) {
        if (!areTyped(fitted) && !areTyped(given)) {
            return given;
        }
        Set<String> known = Set.copyOf(fitted);
        Map<Optional<BigDecimal>, List<String>> byValue =
                fitted.stream().collect(Collectors.groupingBy(TextValues::number));
        byValue.remove(Optional.<BigDecimal>empty());
        return given.stream()
                .map(name -> known.contains(name)
                        ? name
                        : only(name, byValue.getOrDefault(TextValues.number(name), List.of())))
                .toList();
    }

    private static boolean areTyped(List<String> classes) {
        return classes.stream().allMatch(TYPED.asMatchPredicate());
    }

    /** Booleans match only booleans, because the classes 0 and 1 may merely be indices. */
    private static String only(String name, List<String> equal) {
        List<String> same = equal.stream()
                .filter(other -> TextValues.truth(other).equals(TextValues.truth(name)))
                .toList();
        if (same.size() > 1) {
            throw new LearnException("the label " + name + " may be any of the model's classes " + same
                    + "; read the labels as strings, spelled as in the training");
        }
        return same.isEmpty() ? name : same.getFirst();
    }
}
