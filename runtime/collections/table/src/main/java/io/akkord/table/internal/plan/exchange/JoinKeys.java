package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys of one side of a join, as a table by which the rows of the other side can be tested for a partner.
 *
 * @param equalities compare the other side, on the left, with this table
 */
record JoinKeys(Fragment table, List<Join.Key> equalities) {
    /** The keys are searched once for each folder, which pays only if they are few. */
    private static final int MOST_PRUNING_BYTES = 4 << 20;

    /** @param keys their right expressions are those of the side */
    static JoinKeys of(Stages stages, Fragment side, List<Join.Key> keys) {
        Map<Field, Expression> values = new LinkedHashMap<>();
        List<Join.Key> equalities = new ArrayList<>();
        for (Join.Key key : keys) {
            Field value = stages.fields().of(key.right());
            values.put(value, key.right());
            equalities.add(new Join.Key(key.left(), Expression.of(value), key.matchesNull()));
        }
        return new JoinKeys(side.select(values, ""), equalities);
    }

    static List<Join.Key> swapped(List<Join.Key> keys) {
        return keys.stream()
                .map(key -> new Join.Key(key.right(), key.left(), key.matchesNull()))
                .toList();
    }

    /**
     * Dynamic partition pruning: the large side skips the files whose paths have no partner in the small side.
     *
     * @param keys their right expressions are those of the small side, which each task reads whole
     */
    static Fragment pruned(Fragment large, Fragment small, List<Join.Key> keys) {
        if (small.rereadBytes() > MOST_PRUNING_BYTES
                || small.inputs().stream().anyMatch(input -> input.keyFilters().isPresent())) {
            return large;
        }
        Fragment pruned = large;
        for (Join.Key key : keys) {
            if (!key.matchesNull()
                    && large.guarantees().pathFields().containsAll(key.left().fields())) {
                List<String> names =
                        key.left().fields().stream().map(Field::name).toList();
                String filter =
                        "(" + key.left().sql() + ") IN (SELECT " + key.right().sql() + " FROM " + small.from() + ")";
                pruned = pruned.withInputs(input ->
                        !names.isEmpty() && input.pathNames().containsAll(names) ? input.withKeyFilter(filter) : input);
            }
        }
        return pruned;
    }
}
