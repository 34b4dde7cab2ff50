package io.akkord.formats.name;

import io.akkord.api.internal.EditDistance;
import java.util.List;
import java.util.Locale;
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

    /** Whether one name may be meant as the other, because it has a few other letters or is a part of it. */
    public static boolean resembles(String name, String other) {
        String one = letters(name).toLowerCase(Locale.ROOT);
        String two = letters(other).toLowerCase(Locale.ROOT);
        int shorter = Math.min(one.length(), two.length());
        int edits = shorter < 3 ? 0 : shorter < 4 ? 1 : 2;
        return (shorter >= 4 && (one.contains(two) || two.contains(one)))
                || (Math.abs(one.length() - two.length()) <= edits && EditDistance.between(one, two) <= edits);
    }

    private static String letters(String name) {
        return IGNORED.matcher(name).replaceAll("");
    }
}
