package io.akkord.table.internal.value;

import io.akkord.api.internal.EditDistance;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds columns by their names, and makes names. */
public final class Names {
    private static final int MOST_LISTED = 30;

    private Names() {}

    /** A name that needs no quotes, and that no other content has. */
    public static String ofContent(String prefix, String content) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8));
            return prefix + "_" + HexFormat.of().formatHex(hash, 0, 12);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    public static List<String> of(List<Column> columns) {
        return columns.stream().map(Column::name).toList();
    }

    /** The place of a name, or -1. As in the engine, the case of ASCII letters does not count. */
    public static int indexOf(String name, List<String> names) {
        int exact = names.indexOf(name);
        return exact >= 0 ? exact : names.stream().map(Names::folded).toList().indexOf(folded(name));
    }

    private static String folded(String name) {
        char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            letters[i] = letters[i] < 128 ? Character.toLowerCase(letters[i]) : letters[i];
        }
        return new String(letters);
    }

    /** As {@link #indexOf}, but a name that is missing is refused. */
    public static int require(String name, List<String> names, String owner) {
        int index = indexOf(name, names);
        if (index < 0) {
            throw new TableException(owner + " has no column " + Sql.name(name) + "; " + advice(name, names));
        }
        return index;
    }

    /** The names, if no two are the same. */
    public static List<String> requireDistinct(List<String> names) {
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!seen.add(folded(name))) {
                throw new TableException("two columns would have the name " + Sql.name(name) + "; rename or drop one");
            }
        }
        return List.copyOf(names);
    }

    static String advice(String name, List<String> names) {
        String all = "columns are " + names.stream().limit(MOST_LISTED).collect(Collectors.joining(", "))
                + (names.size() > MOST_LISTED ? " and " + (names.size() - MOST_LISTED) + " more" : "");
        return names.stream()
                .min(Comparator.comparingInt(other -> EditDistance.between(folded(name), folded(other))))
                .filter(other -> EditDistance.between(folded(name), folded(other)) <= (name.length() + 1) / 2)
                .map(other -> "did you mean " + Sql.name(other) + "? Its " + all)
                .orElse("its " + all);
    }
}
