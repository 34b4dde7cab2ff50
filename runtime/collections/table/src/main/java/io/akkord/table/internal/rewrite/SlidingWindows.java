package io.akkord.table.internal.rewrite;

import io.akkord.table.internal.plan.exchange.Determinism;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.SortKey;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.Summaries;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.rewrite.WindowCall.Bound;
import io.akkord.table.internal.rewrite.WindowCall.Reach;
import io.akkord.table.internal.rewrite.WindowCall.Trait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Windows that look at a few rows near the current one or near an end of the table, over partitions that follow each other in the
 * window's order. The rows are numbered once, which decides ties. Each task then gets the first and last rows of all other partitions,
 * since its direct neighbours may be short or empty.
 */
final class SlidingWindows {
    private static final int MOST_ROWS = 1000;
    private static final Set<String> SHIFTS = Set.of("lag", "lead");
    private static final Set<String> VALUES = Set.of("first_value", "last_value", "nth_value");

    private final Stages stages;
    private final List<SortKey> order;
    private final List<WindowCall> calls;
    private final Field partition;
    private final Field position;
    private final Field isEdge;
    private final Field firstPeer;
    private final Field lastPeer;

    SlidingWindows(Stages stages, List<SortKey> order, List<WindowCall> calls) {
        this.stages = stages;
        this.order = order;
        this.calls = calls;
        this.partition = stages.fields().fresh("partition");
        this.position = stages.fields().fresh("position");
        this.isEdge = stages.fields().fresh("edge");
        this.firstPeer = stages.fields().fresh("first peer");
        this.lastPeer = stages.fields().fresh("last peer");
    }

    static boolean supports(WindowCall call) {
        if (reach(call) > MOST_ROWS || (hasOffset(call) && call.offset() < 0)) {
            return false;
        }
        return SHIFTS.contains(call.function())
                || (bounds(call).noneMatch(bound -> bound.reach() == Reach.OTHER)
                        && (VALUES.contains(call.function())
                                || (call.is(Trait.AGGREGATE) && bounds(call).noneMatch(Bound::isUnbounded))));
    }

    private static boolean hasOffset(WindowCall call) {
        return SHIFTS.contains(call.function()) || call.function().equals("nth_value");
    }

    private static Stream<Bound> bounds(WindowCall call) {
        return Stream.of(call.over().start(), call.over().end());
    }

    /** How many rows at each end of a partition other partitions may need. */
    private static long reach(WindowCall call) {
        return bounds(call).mapToLong(bound -> Math.abs(bound.rows())).max().orElseThrow()
                + (hasOffset(call) ? call.offset() : 1);
    }

    List<SortKey> byPosition() {
        return List.of(new SortKey(Expression.of(position), false, false));
    }

    /** Numbers and stores the rows, and marks those that other partitions may need. */
    Fragment numbered(Fragment ranges) {
        String over = " OVER (" + SortKey.clause(order) + ")";
        Map<Field, Expression> numbers = new LinkedHashMap<>(Map.of(partition, Summaries.TASK));
        numbers.put(position, Expression.text("row_number()" + over));
        if (calls.stream()
                .filter(call -> !SHIFTS.contains(call.function()))
                .flatMap(SlidingWindows::bounds)
                .anyMatch(bound -> bound.reach() == Reach.PEERS)) {
            numbers.put(firstPeer, Expression.text("rank()" + over));
            numbers.put(lastPeer, Expression.text("count(*)" + over));
        }
        String edge = calls.stream().flatMap(this::edges).distinct().collect(Collectors.joining(" OR "));
        Fragment marked = ranges.extend(numbers).extend(Map.of(isEdge, Expression.text(edge)));
        return stages.cut(order.isEmpty() ? marked.byOrder() : marked.byPartition(Determinism.NONE));
    }

    private Stream<String> edges(WindowCall call) {
        String rows = nearAnEnd(position.sql(), "*", reach(call));
        if (!call.is(Trait.IGNORES_NULLS)) {
            return Stream.of(rows);
        }
        String value = "(" + call.arguments().getFirst().sql() + ")";
        String place = "count" + value + " OVER (" + SortKey.clause(byPosition()) + ")";
        return Stream.of(rows, value + " IS NOT NULL AND " + nearAnEnd(place, value, reach(call)));
    }

    private static String nearAnEnd(String place, String counted, long reach) {
        return "(%1$s <= %3$s OR %1$s > count(%2$s) OVER () - %3$s)".formatted(place, counted, reach);
    }

    /** @param rows as {@link #numbered} returned them */
    Fragment extend(Fragment rows) {
        List<Field> needed = new ArrayList<>(List.of(partition, position, firstPeer, lastPeer));
        calls.forEach(call -> needed.addAll(call.asAggregate().call().fields()));
        long reach = calls.stream().mapToLong(SlidingWindows::reach).max().orElseThrow();
        Fragment edges = rows.where(Expression.of(isEdge), 1)
                .keep(rows.fields().stream().filter(needed::contains).toList())
                .expecting(Math.min(rows.rows(), 2.0 * rows.partitions() * (double) reach));
        String own = "(SELECT min(" + partition.sql() + ") FROM " + rows.from() + ")";
        Fragment others = stages.cut(stages.gather(edges))
                .rereadBy(rows.partitions())
                .where(Expression.text(partition.sql() + " <> " + own), 1);
        Map<Field, Expression> results = new LinkedHashMap<>();
        calls.forEach(call -> results.put(
                call.result(),
                Expression.text("%s OVER (ORDER BY %s, %s%s)"
                        .formatted(call.head(), partition.sql(), position.sql(), frame(call)))));
        // The rows of other partitions come without the mark.
        return Fragment.stacking(List.of(rows, others))
                .extend(results)
                .followedBy("WHERE " + isEdge.sql() + " IS NOT NULL " + SortKey.clause(byPosition()))
                .expecting(rows.rows());
    }

    private String frame(WindowCall call) {
        Bound start = call.over().start();
        Bound end = call.over().end();
        return SHIFTS.contains(call.function())
                ? ""
                : " ROWS BETWEEN %s AND %s"
                        .formatted(
                                start.reach() == Reach.PEERS
                                        ? distance(firstPeer, position) + " PRECEDING"
                                        : start.sql("PRECEDING"),
                                end.reach() == Reach.PEERS
                                        ? distance(position, lastPeer) + " FOLLOWING"
                                        : end.sql("FOLLOWING"));
    }

    private static String distance(Field from, Field to) {
        return "(" + to.sql() + " - " + from.sql() + ")";
    }
}
