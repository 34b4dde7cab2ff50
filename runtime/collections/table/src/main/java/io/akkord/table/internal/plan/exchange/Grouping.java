package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What rows are grouped by.
 *
 * @param sets some of the keys each, as of ROLLUP; a plain GROUP BY has one, of all
 */
public record Grouping(List<Field> keys, List<List<Field>> sets) {
    public static Grouping by(List<Field> keys) {
        return new Grouping(keys, List.of(keys));
    }

    /** Those that every set has. */
    List<Expression> common() {
        return Expression.of(keys.stream()
                .filter(key -> sets.stream().allMatch(set -> set.contains(key)))
                .toList());
    }

    String sql() {
        String all = Sql.list(sets, set -> "(" + Sql.list(set, Field::sql) + ")");
        return sets.size() == 1 ? "GROUP BY " + all : "GROUP BY GROUPING SETS (" + all + ")";
    }

    /** The same with a further key in each set. */
    Grouping and(Field key) {
        UnaryOperator<List<Field>> extended =
                some -> Stream.concat(some.stream(), Stream.of(key)).toList();
        return new Grouping(extended.apply(keys), sets.stream().map(extended).toList());
    }

    /** Whether GROUPING of all keys tells the sets apart. */
    boolean identifiesSets() {
        return keys.size() < Long.SIZE
                && sets.stream().map(Set::copyOf).distinct().count() == sets.size();
    }

    /** How many groups are expected. */
    double groups(Fragment input) {
        return sets.stream()
                .mapToDouble(set -> input.distinct(Expression.of(set)))
                .sum();
    }
}
