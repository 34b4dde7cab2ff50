package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A join whose hot key is on a side that cannot be split, because a row of the other side must learn whether it has any partner at
 * all. The pairs are found by an inner join, which can be split, and the question is answered by the distinct keys, which have no skew.
 *
 * @param joins plans the joins with the distinct keys
 */
record SkewedJoin(Stages stages, Joins joins, Exchange left, Exchange right, Join join) {

    static boolean appliesTo(Join join) {
        return join.otherTerms() == 0 && !join.isAsOf() && join.kind() != Join.Kind.SINGLE;
    }

    /** @param split plans a join of the two exchanges that can be split */
    Fragment plan(Function<Join, Fragment> split) {
        if (!join.givesRightColumns()) {
            return tested(left, right, join.keys(), join.kind());
        }
        Fragment pairs = split.apply(new Join(Join.Kind.INNER, false, join.condition(), join.keys(), 0));
        List<Fragment> parts = new ArrayList<>(List.of(pairs));
        if (!join.mayBroadcastLeft()) {
            parts.add(unmatched(left, right, join.keys()).keep(pairs.fields()));
        }
        if (!join.mayBroadcastRight()) {
            parts.add(unmatched(right, left, JoinKeys.swapped(join.keys())).keep(pairs.fields()));
        }
        Fragment all = new SetOperations(stages).unionAll(parts);
        Map<Field, Expression> renamed = new LinkedHashMap<>();
        pairs.fields()
                .forEach(field -> renamed.put(field, Expression.of(all.fields().get(renamed.size()))));
        return all.select(renamed, "");
    }

    private Fragment unmatched(Exchange side, Exchange other, List<Join.Key> keys) {
        Map<Field, Expression> nulls = new LinkedHashMap<>();
        other.fields()
                .forEach(field -> nulls.put(
                        field,
                        Expression.around(
                                Sql.cast(
                                        "NULL",
                                        other.table()
                                                .facts()
                                                .columns()
                                                .get(nulls.size())
                                                .type()),
                                List.of())));
        return tested(side, other, keys, Join.Kind.ANTI).extend(nulls);
    }

    private Fragment tested(Exchange side, Exchange other, List<Join.Key> keys, Join.Kind kind) {
        JoinKeys partners = JoinKeys.of(stages, other.undone(), keys);
        Fragment distinct = new Aggregations(stages)
                .distinctOn(partners.table(), Expression.of(partners.table().fields()), List.of());
        return joins.join(
                side.undone(),
                distinct,
                new Join(kind, false, Join.semi(partners.equalities()).condition(), partners.equalities(), 0));
    }
}
