package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Target;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the other spellings that the categories of a model get when they are read from a file. */
public final class CategoryAliases {
    private static final Pattern FRACTION = Pattern.compile("-?\\d{1,15}\\.\\d+");

    private CategoryAliases() {}

    /** Maps texts to the categories that have blanks around them. pandas keeps such blanks in a CSV file, and tables remove them. */
    public static Map<String, String> ofTexts(List<String> categories) {
        return of(categories, text -> text.isBlank() ? Stream.empty() : Stream.of(text.strip()));
    }

    /** Maps a fraction such as 0.1 to the category that it is as a float of 32 bits, and the other way round. */
    public static Map<String, String> ofNumbers(List<String> categories) {
        return of(categories, name -> {
            if (!FRACTION.matcher(name).matches()) {
                return Stream.empty();
            }
            float rounded = Float.parseFloat(name);
            List<String> both =
                    List.of(Target.nameOf(rounded), Target.nameOf(Double.parseDouble(Float.toString(rounded))));
            return both.contains(name) ? both.stream() : Stream.empty();
        });
    }

    /** A spelling is left out if it is a category itself, or if it may stand for several. */
    private static Map<String, String> of(List<String> categories, Function<String, Stream<String>> spellings) {
        Map<String, String> aliases = new HashMap<>();
        Set<String> ambiguous = new HashSet<>();
        for (String category : categories) {
            spellings.apply(category).filter(alias -> !alias.equals(category)).forEach(alias -> {
                if (!aliases.computeIfAbsent(alias, first -> category).equals(category)) {
                    ambiguous.add(alias);
                }
            });
        }
        ambiguous.forEach(aliases::remove);
        categories.forEach(aliases::remove);
        return aliases;
    }
}
