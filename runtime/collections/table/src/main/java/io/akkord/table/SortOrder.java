package io.akkord.table;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Combines an expression with a sort direction. Create a sort key with {@link Exprs#asc} or {@link Exprs#desc}. By
 * default, NULL sorts last in both directions. Instances are immutable.
 */
public final class SortOrder {
    private static final Pattern DIRECTED = Pattern.compile("(?is)(.*\\S)\\s+(?:asc|(desc))");

    private final BoundSql directed;
    private final boolean areNullsFirst;

    SortOrder(BoundSql directed, boolean areNullsFirst) {
        this.directed = directed;
        this.areNullsFirst = areNullsFirst;
    }

    /** Of names, after which may stand {@code asc} or {@code desc}. */
    static SortOrder[] parse(String... keys) {
        return Stream.of(keys).map(SortOrder::parseOne).toArray(SortOrder[]::new);
    }

    private static SortOrder parseOne(String key) {
        Matcher parts = DIRECTED.matcher(key);
        if (!parts.matches()) {
            return Exprs.asc(key);
        }
        return parts.group(2) == null ? Exprs.asc(parts.group(1)) : Exprs.desc(parts.group(1));
    }

    /** Returns a copy of this sort key that places NULL before all other values. */
    public SortOrder nullsFirst() {
        return new SortOrder(directed, true);
    }

    static BoundSql clause(List<SortOrder> keys) {
        return BoundSql.of(
                keys.isEmpty() ? "" : " ORDER BY ",
                BoundSql.list(
                        keys, key -> BoundSql.of(key.directed, key.areNullsFirst ? " NULLS FIRST" : " NULLS LAST")));
    }
}
