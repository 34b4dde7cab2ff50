package io.akkord.formats.name;

import java.util.List;
import java.util.regex.Pattern;

/** A component of a record takes the field or column of its own name, else the only one with the same letters and digits in any case. */
public final class NameMatching {

    private static final Pattern IGNORED = Pattern.compile("[^\\p{L}\\p{N}]");

    private NameMatching() {}

    /** Returns the name itself if it is among the others, else those that are spelled like it. More than one is an ambiguity. */
    public static List<String> candidates(String name, List<String> others) {
        if (others.contains(name)) {
            return List.of(name);
        }
        String letters = letters(name);
        return others.stream()
                .filter(other -> letters(other).equalsIgnoreCase(letters))
                .toList();
    }

    private static String letters(String name) {
        return IGNORED.matcher(name).replaceAll("");
    }
}
