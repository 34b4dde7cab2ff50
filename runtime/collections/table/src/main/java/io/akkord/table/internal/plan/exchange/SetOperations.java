package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** UNION, INTERSECT and EXCEPT of fragments whose fields have the same types. */
public final class SetOperations {
    private final Stages stages;

    public SetOperations(Stages stages) {
        this.stages = stages;
    }

    /**
     * The partitions of one side after those of the other. A task of one side has empty inputs for the others. A fragment of several
     * partitions gives no rows then; a single one might, as a count does, so it is computed before.
     */
    public Fragment unionAll(List<Fragment> sides) {
        if (areSingle(sides)
                && stages.fitsOneTask(
                        sides.stream().mapToDouble(Fragment::bytes).sum())) {
            return combine(sides, Sql::unionAll, 1);
        }
        List<Fragment> placed = new ArrayList<>();
        int tasks = 0;
        for (Fragment side : sides) {
            int before = tasks;
            placed.add((side.partitions() == 1 ? stages.cut(side) : side).withInputs(input -> input.behind(before)));
            tasks += side.partitions();
        }
        return combine(placed, Sql::unionAll, tasks);
    }

    /** An operator for which equal rows must meet, such as {@code EXCEPT ALL}. */
    public Fragment compare(List<Fragment> sides, String operator) {
        List<Fragment> met = areSingle(sides)
                ? sides
                : new Exchanges(stages)
                        .colocate(sides.stream()
                                .map(side -> new Exchanges.Side(side, Expression.of(side.fields())))
                                .toList());
        int tasks = met.getFirst().partitions();
        Fragment result = combine(met, selects -> "(" + String.join(")\n" + operator + " (", selects) + ")", tasks);
        return result.reordered().spread(Partitioning.byHash(tasks, Expression.of(result.fields())));
    }

    private static boolean areSingle(List<Fragment> sides) {
        return sides.stream().allMatch(side -> side.partitions() == 1);
    }

    private Fragment combine(List<Fragment> sides, Function<List<String>, String> written, int tasks) {
        List<Field> fields = Stages.first(sides.getFirst().fields().size()).stream()
                .map(column -> stages.fields()
                        .ofAny(sides.stream()
                                .map(side -> side.fields().get(column))
                                .toList()))
                .toList();
        String from = "(" + written.apply(sides.stream().map(Fragment::sql).toList()) + ")" + Fragment.alias(fields);
        return Fragment.combining(sides, from, Partitioning.over(tasks))
                .keep(fields)
                .guaranteeing(Guarantees.atMost(sides.stream()
                        .mapToDouble(side -> side.guarantees().mostRows())
                        .sum()))
                .byPartition(Determinism.SAME_ORDER);
    }
}
