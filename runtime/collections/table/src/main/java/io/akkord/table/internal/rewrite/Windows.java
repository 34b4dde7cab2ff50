package io.akkord.table.internal.rewrite;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.exchange.Aggregations;
import io.akkord.table.internal.plan.exchange.Determinism;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Grouping;
import io.akkord.table.internal.plan.exchange.Join;
import io.akkord.table.internal.plan.exchange.Joins;
import io.akkord.table.internal.plan.exchange.Ranges;
import io.akkord.table.internal.plan.exchange.SortKey;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.Summaries;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans window functions. Usually the rows with equal keys meet in one task. A large input without keys is instead divided into
 * ranges of the window's order, and each task learns what it needs of the others from {@link RunningWindows} or {@link SlidingWindows}.
 */
public final class Windows {
    /** Up to this rank each partition is filtered first even if the estimates promise no gain, as they often know nothing. */
    private static final int FEW_RANKS = 1000;

    private final Stages stages;

    public Windows(Stages stages) {
        this.stages = stages;
    }

    /**
     * Adds the results of the calls. Those with the fewest keys come first: rows that have met for them often have for the others too.
     *
     * @param limits for some results, the greatest value that a later filter lets pass
     */
    public Fragment extend(Fragment input, List<WindowCall> calls, Map<Field, Long> limits) {
        Fragment rows = input;
        for (WindowCall call : calls) {
            Long limit = limits.get(call.result());
            if (limit != null
                    && calls.stream()
                            .allMatch(other -> other.isRanking() && other.over().equals(call.over()))) {
                rows = bestOfEachPartition(rows, call, limit);
            }
        }
        for (List<WindowCall> same : groups(calls, WindowCall.Over::keys)) {
            rows = withSameKeys(
                    same.getFirst().over().keys().isEmpty() ? Ranges.measuredIfStored(stages, rows) : rows, same);
        }
        return rows;
    }

    /** Whether each partition has one range of an order once the results of the calls are added. */
    public static boolean leaveRangesOf(List<SortKey> order, List<WindowCall> calls) {
        List<List<SortKey>> orders = calls.stream()
                .filter(call -> !call.isTotal())
                .map(call -> call.over().order())
                .filter(own -> !own.isEmpty())
                .toList();
        return calls.stream().allMatch(call -> call.over().keys().isEmpty())
                && !orders.isEmpty()
                && orders.stream().allMatch(own -> Collections.indexOfSubList(order, own) == 0);
    }

    private static Collection<List<WindowCall>> groups(List<WindowCall> calls, Function<WindowCall.Over, List<?>> by) {
        Map<List<?>, List<WindowCall>> groups = new LinkedHashMap<>();
        calls.stream()
                .sorted(Comparator.comparingInt(call -> by.apply(call.over()).size()))
                .forEach(call -> groups.computeIfAbsent(by.apply(call.over()), any -> new ArrayList<>())
                        .add(call));
        return groups.values();
    }

    /** A row's rank in its partition is at most its rank among all rows. */
    private static Fragment bestOfEachPartition(Fragment input, WindowCall call, long limit) {
        double kept = input.distinct(call.over().keys()) * input.partitions() * (double) limit;
        if (input.spread().keepsTogether(call.over().keys()) || (limit > FEW_RANKS && kept >= input.rows())) {
            return input;
        }
        WindowCall.Over over = call.over();
        // The engine keeps the best rows in a heap instead of sorting all, but only for one sort key.
        String rank = call.function().equals("row_number")
                        && over.order().size() > 1
                        && !over.keys().isEmpty()
                ? "row_number() OVER (PARTITION BY %s ORDER BY %s)"
                        .formatted(Sql.list(over.keys(), Expression::sql), SortKey.asBytes(over.order()))
                : call.call().sql();
        return input.followedBy("QUALIFY " + rank + " <= " + limit)
                .expecting(Math.min(input.rows(), kept))
                .byPartition(call.function().equals("row_number") ? Determinism.NONE : Determinism.SAME_ROWS);
    }

    private Fragment withSameKeys(Fragment input, List<WindowCall> calls) {
        List<Expression> keys = calls.getFirst().over().keys();
        if (!input.spread().keepsTogether(keys) && Ranges.count(stages, input) > 1) {
            if (keys.isEmpty() && calls.stream().allMatch(call -> canSpread(input, call))) {
                return withoutKeys(input, calls);
            }
            if (input.distinct(keys) < Aggregations.MANY_GROUPS
                    && calls.stream().allMatch(WindowCall::isTotal)) {
                return totals(input, keys, calls);
            }
        }
        Map<Field, Expression> values = new LinkedHashMap<>();
        calls.forEach(call -> values.put(call.result(), call.call()));
        return stages.colocate(input, keys).extend(values).byPartition(Determinism.NONE);
    }

    private boolean canSpread(Fragment input, WindowCall call) {
        return !call.is(WindowCall.Trait.IRREGULAR)
                && (call.isTotal()
                        || SlidingWindows.supports(call)
                        || RunningWindows.supports(call, () -> stages.types(input, call.arguments())));
    }

    /** Calls without an order come first, because they see the order of the input. */
    private Fragment withoutKeys(Fragment input, List<WindowCall> calls) {
        List<WindowCall> totals = calls.stream().filter(WindowCall::isTotal).toList();
        Fragment rows = totals.isEmpty() ? input : totals(input, List.of(), totals);
        for (List<WindowCall> same :
                groups(calls.stream().filter(call -> !call.isTotal()).toList(), WindowCall.Over::order)) {
            rows = withSameOrder(rows, same);
        }
        return rows;
    }

    /** The rows stay where they are, and are joined with their aggregates. */
    private Fragment totals(Fragment input, List<Expression> keys, List<WindowCall> calls) {
        Fragment rows = Summaries.repeatable(stages, input);
        Map<Field, Expression> copies = new LinkedHashMap<>();
        keys.forEach(key -> copies.put(stages.fields().of(key), key));
        Fragment totals = new Aggregations(stages)
                .aggregate(
                        keys.isEmpty() ? rows : rows.extend(copies),
                        Grouping.by(List.copyOf(copies.keySet())),
                        calls.stream().map(WindowCall::asAggregate).toList());
        if (keys.isEmpty()) {
            return rows.beside(stages.cut(totals).rereadBy(rows.partitions()));
        }
        List<Join.Key> equal = copies.entrySet().stream()
                .map(copy -> new Join.Key(copy.getValue(), Expression.of(copy.getKey()), true))
                .toList();
        return new Joins(stages)
                .join(rows, totals, Join.on(Join.Kind.LEFT, equal))
                .keep(withResults(input, calls));
    }

    private Fragment withSameOrder(Fragment input, List<WindowCall> calls) {
        List<SortKey> order = calls.getFirst().over().order();
        Fragment ranges = order.isEmpty() ? input : Ranges.exchange(stages, input, order, Ranges.count(stages, input));
        Map<Boolean, List<WindowCall>> bySliding =
                calls.stream().collect(Collectors.groupingBy(SlidingWindows::supports));
        List<WindowCall> sliding = bySliding.getOrDefault(true, List.of());
        SlidingWindows neighbours = new SlidingWindows(stages, order, sliding);
        Fragment rows = sliding.isEmpty() ? Summaries.repeatable(stages, ranges) : neighbours.numbered(ranges);
        RunningWindows running =
                new RunningWindows(stages, rows, order, sliding.isEmpty() ? order : neighbours.byPosition());
        Fragment result = running.extend(
                        sliding.isEmpty() ? rows : neighbours.extend(rows), bySliding.getOrDefault(false, List.of()))
                .keep(withResults(input, calls));
        return order.isEmpty() ? result.byOrder() : result.byPartition(Determinism.NONE);
    }

    private static List<Field> withResults(Fragment input, List<WindowCall> calls) {
        return Stream.concat(input.fields().stream(), calls.stream().map(WindowCall::result))
                .toList();
    }
}
