package io.akkord.table;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An expression with a direction. NULL comes last in both, unless it is said to come first. */
public final class SortKey {
    private static final Pattern DIRECTED = Pattern.compile("(?is)(.*\\S)\\s+(?:asc|(desc))");

    private final Fragment directed;
    private final boolean areNullsFirst;

    SortKey(Fragment directed, boolean areNullsFirst) {
        this.directed = directed;
        this.areNullsFirst = areNullsFirst;
    }

    /** Of names, after which may stand {@code asc} or {@code desc}. */
    static SortKey[] parse(String... keys) {
        return Stream.of(keys).map(SortKey::parseOne).toArray(SortKey[]::new);
    }

    private static SortKey parseOne(String key) {
        Matcher parts = DIRECTED.matcher(key);
        if (!parts.matches()) {
            return Expressions.asc(key);
        }
        return parts.group(2) == null ? Expressions.asc(parts.group(1)) : Expressions.desc(parts.group(1));
    }

    public SortKey nullsFirst() {
        return new SortKey(directed, true);
    }

    static Fragment clause(List<SortKey> keys) {
        return Fragment.of(
                keys.isEmpty() ? "" : " ORDER BY ",
                Fragment.list(
                        keys, key -> Fragment.of(key.directed, key.areNullsFirst ? " NULLS FIRST" : " NULLS LAST")));
    }
}
