package io.akkord.table;

import java.util.List;
import java.util.stream.Stream;

/** Which rows of two tables are partners; made by {@link Expressions#on} and {@link Expressions#using}. A key that is NULL has none. */
public final class JoinOn {
    static final JoinOn ALWAYS = new JoinOn(List.of(), List.of());

    record Key(String left, String right) {}

    private final List<Key> keys;
    private final List<Fragment> conditions;

    private JoinOn(List<Key> keys, List<Fragment> conditions) {
        this.keys = keys;
        this.conditions = conditions;
    }

    /** A further pair of columns that are equal. */
    public JoinOn and(String left, String right) {
        return new JoinOn(
                        Stream.concat(keys.stream(), Stream.of(new Key(left, right)))
                                .toList(),
                        conditions)
                .and(Expressions.left(left).eq(Expressions.right(right)));
    }

    public JoinOn and(Expr condition) {
        return new JoinOn(
                keys,
                Stream.concat(conditions.stream(), Stream.of(Fragment.argument(condition)))
                        .toList());
    }

    List<Key> keys() {
        return keys;
    }

    Fragment sql() {
        return conditions.isEmpty() ? Fragment.of("true") : Fragment.join(" AND ", conditions);
    }
}
