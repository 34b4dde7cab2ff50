package io.akkord.storage.internal.store;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Spells the {@code key=value} folders of an output so that a file system which ignores letter case keeps them apart. */
public final class PartitionSpelling {

    private static final Pattern VALUE = Pattern.compile("(?<==)[^/]*(?=/)");
    private static final Pattern CAPITAL = Pattern.compile("%\\p{XDigit}{2}|([A-Z])");

    private PartitionSpelling() {}

    /**
     * Returns a function for these relative paths. It percent-encodes the capitals of values that differ from another only in
     * letter case, and readers decode them again.
     */
    public static UnaryOperator<String> distinguishing(List<String> paths) {
        Map<String, Set<String>> spellings = new HashMap<>();
        for (String path : paths) {
            VALUE.matcher(path)
                    .results()
                    .forEach(value -> spellings
                            .computeIfAbsent(value.group().toLowerCase(Locale.ROOT), first -> new HashSet<>())
                            .add(value.group()));
        }
        return path -> VALUE.matcher(path).replaceAll(value -> {
            Set<String> alike = spellings.getOrDefault(value.group().toLowerCase(Locale.ROOT), Set.of());
            return Matcher.quoteReplacement(alike.size() > 1 ? withoutCapitals(value.group()) : value.group());
        });
    }

    private static String withoutCapitals(String value) {
        return CAPITAL.matcher(value)
                .replaceAll(found -> found.group(1) == null
                        ? "$0"
                        : "%%%X".formatted((int) found.group().charAt(0)));
    }
}
