package io.akkord.table;

import java.util.List;
import java.util.stream.Stream;

/**
 * Defines which rows of two tables match in a join. Create a condition with {@link Exprs#on} or {@link Exprs#using}. A
 * NULL key never matches. Instances are immutable.
 */
public final class JoinOn {
    static final JoinOn ALWAYS = new JoinOn(List.of(), List.of());

    record Key(String left, String right) {}

    private final List<Key> keys;
    private final List<BoundSql> conditions;

    private JoinOn(List<Key> keys, List<BoundSql> conditions) {
        this.keys = keys;
        this.conditions = conditions;
    }

    /** Returns a condition that also requires a column of the left table to equal a column of the right table. */
    public JoinOn and(String left, String right) {
        return new JoinOn(
                        Stream.concat(keys.stream(), Stream.of(new Key(left, right)))
                                .toList(),
                        conditions)
                .and(Exprs.left(left).eq(Exprs.right(right)));
    }

    /**
     * Returns a condition that also requires the given expression to be true. Refer to columns with {@link Exprs#left}
     * and {@link Exprs#right}.
     */
    public JoinOn and(Expr condition) {
        return new JoinOn(
                keys,
                Stream.concat(conditions.stream(), Stream.of(BoundSql.argument(condition)))
                        .toList());
    }

    List<Key> keys() {
        return keys;
    }

    BoundSql sql() {
        return conditions.isEmpty() ? BoundSql.of("true") : BoundSql.join(" AND ", conditions);
    }
}
