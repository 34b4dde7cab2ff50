package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An aggregation whose calls need different exchanges, or whose grouping sets are spread. It reads its input once.
 *
 * <ol>
 *   <li>Each partition is reduced in branches: one has the partial results of ordinary calls, one for each argument of DISTINCT has
 *       its values, and one has the arguments of calls without parts. The grouping set of a row becomes a further key.
 *   <li>The rows of all branches are exchanged by their keys and distinct values, and each branch is aggregated by itself.
 *   <li>The results of the branches meet by their keys.
 * </ol>
 */
final class BranchedAggregation {
    /**
     * @param sent its rows before the exchange
     * @param received aggregates them after it
     */
    private record Branch(Fragment sent, UnaryOperator<Fragment> received) {}

    private final Stages stages;
    private final Aggregations aggregations;
    private final Fragment input;
    private final Grouping grouping;

    /** The calls of GROUPING, including one that identifies the set. */
    private final Map<Field, Expression> setKeys = new LinkedHashMap<>();

    private final List<Field> distinctValues = new ArrayList<>();
    private final List<Branch> branches = new ArrayList<>();
    private final Map<Field, Expression> results = new LinkedHashMap<>();

    BranchedAggregation(Stages stages, Fragment input, Grouping grouping) {
        this.stages = stages;
        this.aggregations = new Aggregations(stages);
        this.input = input;
        this.grouping = grouping;
    }

    static boolean supports(Grouping grouping, List<Aggregate> calls) {
        boolean hasSets = grouping.sets().size() > 1 || calls.stream().anyMatch(Aggregate::isGrouping);
        return !hasSets || (grouping.identifiesSets() && calls.stream().noneMatch(Aggregate::needsAllRows));
    }

    Fragment aggregate(List<Aggregate> calls) {
        calls.stream().filter(Aggregate::isGrouping).forEach(call -> setKeys.put(call.result(), call.call()));
        if (grouping.sets().size() > 1) {
            setKeys.put(
                    stages.fields().fresh("set"),
                    Expression.text("GROUPING(" + Sql.list(grouping.keys(), Field::sql) + ")"));
        }
        List<Aggregate> ordinary = calls.stream()
                .filter(call -> call.hasParts() && !call.isGrouping())
                .toList();
        if (calls.stream().allMatch(Aggregate::hasParts)) {
            Partials partials = new Partials(stages, input);
            Map<Field, Expression> merges = partials.merges(ordinary);
            return finish(reduce(input, grouping, partials.parts()), merges);
        }
        Fragment shared = input.reading(stages.fields().fresh("rows").sql());
        // A filter or an empty input leaves no distinct value for some groups, and this branch has all groups.
        if (!ordinary.isEmpty()
                || grouping.sets().size() > 1
                || calls.stream().anyMatch(call -> !call.filter().equals(Expression.TRUE))) {
            addOrdinary(shared, ordinary);
        }
        calls.stream()
                .filter(Aggregate::hasPartsByValue)
                .collect(Collectors.groupingBy(
                        call -> List.of(call.arguments().getFirst(), call.filter()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .forEach(same -> addDistinct(shared, same));
        List<Aggregate> others = calls.stream().filter(Aggregate::needsAllRows).toList();
        if (!others.isEmpty()) {
            addUndivided(Aggregations.narrowed(shared, grouping, others), Aggregations.unsplit(others));
        }
        return finish(exchange(shared.from()), results);
    }

    private List<Field> keysAnd(Collection<Field> more) {
        return Stream.of(grouping.keys(), setKeys.keySet(), more)
                .<Field>flatMap(Collection::stream)
                .toList();
    }

    private Grouping byKeys() {
        return Grouping.by(keysAnd(List.of()));
    }

    private Fragment reduce(Fragment rows, Grouping by, Map<Field, Expression> parts) {
        Map<Field, Expression> values = new LinkedHashMap<>(setKeys);
        values.putAll(parts);
        return aggregations.reduce(rows, by, values);
    }

    private void addOrdinary(Fragment shared, List<Aggregate> calls) {
        Partials partials = new Partials(stages, input);
        Map<Field, Expression> merges = partials.merges(calls);
        addUndivided(reduce(shared, grouping, partials.parts()), merges);
    }

    /**
     * Adds a branch in which one task gets all rows of a group, in their order. Without keys the other tasks give the value for no
     * rows. A list passes the value on unchanged, which {@code any_value} does not for every type.
     */
    private void addUndivided(Fragment sent, Map<Field, Expression> values) {
        Field count = stages.fields().fresh("count");
        Map<Field, Expression> received = new LinkedHashMap<>(Map.of(count, Expression.text("count(*)")));
        values.forEach((result, value) -> {
            Field done = stages.fields().fresh(result.label());
            received.put(done, value);
            results.put(
                    result,
                    Expression.text("(coalesce(list(%1$s) FILTER (%2$s > 0), list(%1$s) FILTER (%2$s = 0)))[1]"
                            .formatted(done.sql(), count.sql())));
        });
        branches.add(new Branch(sent, rows -> aggregations.group(rows, byKeys(), received)));
    }

    /** @param calls with the same argument and filter */
    private void addDistinct(Fragment shared, List<Aggregate> calls) {
        Expression argument = calls.getFirst().arguments().getFirst();
        Field value = stages.fields().of(argument);
        Partials partials = new Partials(stages, input.extend(Map.of(value, argument)));
        results.putAll(partials.merges(calls.stream()
                .map(call ->
                        Aggregate.of(call.function(), List.of(Expression.of(value)), Expression.TRUE, call.result()))
                .toList()));
        distinctValues.add(value);
        Fragment values = shared.where(calls.getFirst().filter(), 1).extend(Map.of(value, argument));
        branches.add(new Branch(
                reduce(values, grouping.and(value), Map.of()),
                rows -> aggregations.group(
                        aggregations.group(rows, Grouping.by(keysAnd(List.of(value))), Map.of()),
                        byKeys(),
                        partials.parts())));
    }

    private Fragment exchange(String shared) {
        Field number = stages.fields().fresh("branch");
        Fragment sent = Fragment.stacking(IntStream.range(0, branches.size())
                .mapToObj(i -> branches.get(i).sent().extend(Map.of(number, Expression.text(Integer.toString(i)))))
                .toList());
        String source = input.fields().isEmpty() ? "FROM " + input.from() : input.sql();
        String entry = shared + (branches.size() > 1 ? " AS MATERIALIZED (" : " AS (") + source + ")";
        Fragment met = stages.colocate(
                sent.reading("(" + Sql.with(List.of(entry), sent.sql()) + ")"), Expression.of(keysAnd(distinctValues)));
        Fragment received = Fragment.stacking(IntStream.range(0, branches.size())
                .mapToObj(i ->
                        branches.get(i).received().apply(met.where(Expression.text(number.sql() + " = " + i), 1)))
                .toList());
        return received.spread(distinctValues.isEmpty() ? met.spread() : received.spread())
                .expecting(Math.min(met.rows(), grouping.groups(input) * branches.size() * met.partitions()));
    }

    private Fragment finish(Fragment parts, Map<Field, Expression> merges) {
        return aggregations
                .group(stages.colocate(parts, byKeys().common()), byKeys(), merges)
                .expecting(grouping.groups(input));
    }
}
