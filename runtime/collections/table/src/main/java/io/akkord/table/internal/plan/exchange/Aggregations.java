package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Plans groupings. Wherever it can be, each partition is reduced before its rows travel, so a key with most rows costs no more than another. */
public final class Aggregations {
    /** With fewer groups than this, too few tasks would have work if each group went to one. */
    public static final int MANY_GROUPS = 100;

    /** From so many rows of a group in each partition on, reducing them is worth a second exchange. */
    private static final int MANY_ROWS = 10;

    private final Stages stages;

    public Aggregations(Stages stages) {
        this.stages = stages;
    }

    /**
     * The keys, and the results of the calls. A sum whose last digits were others in a second run could send its row to another
     * task than in the first, which would lose or double it.
     */
    public Fragment aggregate(Fragment input, Grouping grouping, List<Aggregate> calls) {
        Fragment groups = grouped(input, grouping, calls);
        return calls.stream()
                        .anyMatch(call ->
                                call.dependsOnOrder() || call.rounds(() -> stages.types(input, call.arguments())))
                ? groups.byPartition(Determinism.NONE)
                : groups;
    }

    private Fragment grouped(Fragment input, Grouping grouping, List<Aggregate> calls) {
        if (input.spread().keepsTogether(grouping.common())) {
            return whole(input, grouping, calls);
        }
        boolean hasSets = grouping.sets().size() > 1;
        // Larger sets are merged from the smallest groups, which loses the order of the rows.
        boolean haveParts = calls.stream().allMatch(call -> call.hasParts() && !(hasSets && call.dependsOnOrder()));
        if (haveParts && !hasSets) {
            return inParts(input, grouping, calls);
        }
        Fragment needed = narrowed(input, grouping, calls);
        Fragment fewer = calls.stream().allMatch(Aggregate::ignoresDuplicates)
                        && !needed.fields().isEmpty()
                ? reduce(needed, Grouping.by(needed.fields()), Map.of())
                : needed;
        Fragment travelling = haveParts ? needed.expecting(rowsOfParts(input, Expression.of(grouping.keys()))) : fewer;
        boolean isInDoubt = grouping.common().isEmpty() && stages.mayBeTooLarge(travelling);
        if ((isInDoubt || Ranges.count(stages, travelling) > 1)
                && BranchedAggregation.supports(grouping, calls)
                && gainsByBranches(travelling, grouping, calls)) {
            return new BranchedAggregation(stages, needed, grouping).aggregate(calls);
        }
        return haveParts
                ? inParts(input, grouping, calls)
                : whole(stages.colocate(fewer, grouping.common()), grouping, calls);
    }

    /** Not if the groups are many and small, or if calls without parts make all columns travel anyway. */
    private static boolean gainsByBranches(Fragment rows, Grouping grouping, List<Aggregate> calls) {
        List<Aggregate> undivided =
                calls.stream().filter(Aggregate::needsAllRows).toList();
        double groups = rows.distinct(grouping.common());
        return (groups < MANY_GROUPS || groups * rows.partitions() * MANY_ROWS <= rows.rows())
                && (undivided.isEmpty()
                        || !narrowed(rows, grouping, undivided).fields().containsAll(rows.fields()));
    }

    /** Keeps the keys and the fields that the calls read. */
    static Fragment narrowed(Fragment input, Grouping grouping, List<Aggregate> calls) {
        return input.keep(Expression.fieldsOf(Stream.concat(
                        Expression.of(grouping.keys()).stream(), calls.stream().map(Aggregate::call))
                .toList()));
    }

    static Map<Field, Expression> unsplit(List<Aggregate> calls) {
        Map<Field, Expression> values = new LinkedHashMap<>();
        calls.forEach(call -> values.put(call.result(), call.call()));
        return values;
    }

    private Fragment whole(Fragment input, Grouping grouping, List<Aggregate> calls) {
        return group(input, grouping, unsplit(calls));
    }

    private Fragment inParts(Fragment input, Grouping grouping, List<Aggregate> calls) {
        Partials partials = new Partials(stages, input);
        Map<Field, Expression> merges = partials.merges(calls);
        Fragment parts = reduce(input, Grouping.by(grouping.keys()), partials.parts());
        return group(stages.colocate(parts, grouping.common()), grouping, merges);
    }

    /** Groups each partition by itself, where a group may occur in all of them. */
    Fragment reduce(Fragment input, Grouping grouping, Map<Field, Expression> calls) {
        return group(input, grouping, calls)
                .expecting(grouping.sets().stream()
                        .mapToDouble(set -> rowsOfParts(input, Expression.of(set)))
                        .sum());
    }

    Fragment group(Fragment input, Grouping grouping, Map<Field, Expression> calls) {
        Map<Field, Expression> values = Fragment.followed(grouping.keys(), calls);
        if (values.isEmpty()) {
            values.put(stages.fields().fresh("count"), Expression.around("count(*)", List.of()));
        }
        Fragment groups = input.select(values, grouping.sql())
                .expecting(grouping.groups(input))
                .guaranteeing(Guarantees.atMost(grouping.sets().stream()
                        .mapToDouble(set -> set.isEmpty()
                                ? input.partitions()
                                : input.guarantees().mostRows())
                        .sum()))
                .byPartition(Determinism.SAME_ROWS);
        return grouping.sets().size() == 1 && !grouping.keys().isEmpty()
                ? groups
                : groups.spread(groups.spread().unknown());
    }

    /** The first row for each value of the keys, by an order if there is one. */
    public Fragment distinctOn(Fragment input, List<Expression> keys, List<SortKey> order) {
        Fragment together = input.spread().keepsTogether(keys)
                ? input
                : stages.colocate(firstOfEach(input, keys, order).expecting(rowsOfParts(input, keys)), keys);
        return firstOfEach(together, keys, order).expecting(input.distinct(keys));
    }

    private static Fragment firstOfEach(Fragment input, List<Expression> keys, List<SortKey> order) {
        String select = "(SELECT DISTINCT ON (%s) %s\nFROM %s%s)"
                .formatted(
                        Sql.list(keys, Expression::sql),
                        Sql.list(input.fields(), Field::sql),
                        input.from(),
                        order.isEmpty() ? "" : "\n" + SortKey.clause(order));
        boolean choosesNothing = keys.containsAll(Expression.of(input.fields()));
        return input.reading(select).byPartition(choosesNothing ? Determinism.SAME_ROWS : Determinism.NONE);
    }

    /** Each partition may have each key. */
    private static double rowsOfParts(Fragment input, List<Expression> keys) {
        return Math.min(input.rows(), input.distinct(keys) * input.partitions());
    }
}
