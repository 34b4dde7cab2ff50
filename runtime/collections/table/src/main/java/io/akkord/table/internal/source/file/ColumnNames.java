package io.akkord.table.internal.source.file;

import io.akkord.api.internal.UnicodeText;
import io.akkord.storage.StoredFile;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Columns are known by their names, whatever the case. */
public final class ColumnNames {
    /** How many a table may have. */
    public static final int LIMIT = 10_000;

    /** For messages. */
    public static final String TOO_MANY =
            "more than " + LIMIT + " columns, which is the limit; store the data with more rows and fewer columns";

    /** How deep lists and structs may lie in each other. */
    public static final int MAX_DEPTH = 64;

    private static final int SHOWN = 8;

    private ColumnNames() {}

    public static String key(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** The position of each name, by its key. */
    public static Map<String, Integer> positions(List<String> names) {
        return IntStream.range(0, names.size()).boxed().collect(Collectors.toMap(i -> key(names.get(i)), i -> i));
    }

    /** A missing name becomes {@code column3} by its position from 0, a second {@code a} becomes {@code a_1}. */
    public static List<String> unique(List<String> names) {
        Set<String> taken = names.stream().map(ColumnNames::key).collect(Collectors.toSet());
        Map<String, Integer> uses = new HashMap<>();
        List<String> unique = new ArrayList<>();
        for (String name : names) {
            String base = name.isEmpty() ? "column" + unique.size() : name;
            String next = base;
            if (name.isEmpty() || uses.putIfAbsent(key(name), 0) != null) {
                while (!taken.add(key(next))) {
                    next = base + "_" + uses.merge(key(base), 1, Integer::sum);
                }
            }
            unique.add(next);
        }
        return List.copyOf(unique);
    }

    /** Fails unless two files have the same columns, in whichever order. */
    public static void requireSame(StoredFile first, List<String> inFirst, StoredFile other, List<String> inOther) {
        if (!inFirst.equals(inOther)
                && !positions(inFirst).keySet().equals(positions(inOther).keySet())) {
            throw new TableException(
                    "%s and %s differ in their columns: only the first has %s, only the second %s; union_by_name = true reads both"
                            .formatted(
                                    FileSet.shown(first),
                                    FileSet.shown(other),
                                    missing(inFirst, inOther),
                                    missing(inOther, inFirst)));
        }
    }

    /** The first few, for a message. */
    public static String shown(List<String> names) {
        return names.stream()
                .limit(SHOWN)
                .map(ColumnNames::quoted)
                .collect(Collectors.joining(", ", "[", names.size() > SHOWN ? ", ...]" : "]"));
    }

    /** Text from a file as it fits into a message of one line. */
    public static String quoted(String text) {
        return "'" + UnicodeText.abbreviate(text, 60, "...").replaceAll("\\p{Cc}", "?") + "'";
    }

    private static String missing(List<String> names, List<String> among) {
        Set<String> there = positions(among).keySet();
        return shown(names.stream().filter(name -> !there.contains(key(name))).toList());
    }
}
