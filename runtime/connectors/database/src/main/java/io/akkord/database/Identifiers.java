package io.akkord.database;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Checks the names that users write in the SQL of their database, so that they stay names in a statement. */
public final class Identifiers {
    private static final String NAME = "(?:[\\p{L}_][\\p{L}\\d_$]*|\"[^\"]+\"|`[^`]+`)";

    private Identifiers() {}

    public static String requireColumn(String name) {
        return require("column", name, NAME);
    }

    public static String requireTable(String name) {
        return require("table", name, NAME + "(?:\\." + NAME + ")*");
    }

    /** Returns the parts of a qualified name without their quotes. */
    public static List<String> parts(String table) {
        return Pattern.compile(NAME)
                .matcher(table)
                .results()
                .map(MatchResult::group)
                .map(part -> part.matches("(?s)[\"`].*") ? part.substring(1, part.length() - 1) : part)
                .toList();
    }

    private static String require(String what, String name, String form) {
        if (!name.matches(form)) {
            throw new IllegalArgumentException(
                    "the " + what + " is \"" + name + "\"; give its name, in quotes if SQL needs them");
        }
        return name;
    }
}
