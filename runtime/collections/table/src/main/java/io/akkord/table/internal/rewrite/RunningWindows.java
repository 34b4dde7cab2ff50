package io.akkord.table.internal.rewrite;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.exchange.Aggregate;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.SortKey;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.Summaries;
import io.akkord.table.internal.plan.exchange.Summaries.Extent;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.rewrite.WindowCall.Reach;
import io.akkord.table.internal.rewrite.WindowCall.Trait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Ranks and running aggregates over partitions that follow each other in the window's order, with peers in the same partition. Each
 * is a formula of windows within the row's partition and of {@link Summaries} of the others.
 */
final class RunningWindows {
    private static final String ROWS = "count(*)";

    /** How the aggregates of two sets of rows are combined, if neither is NULL. */
    private static final Map<String, String> COMBINED = Map.ofEntries(
            Map.entry("count", "%s + %s"),
            Map.entry("count_star", "%s + %s"),
            Map.entry("count_if", "%s + %s"),
            Map.entry("countif", "%s + %s"),
            Map.entry("sum", "%s + %s"),
            Map.entry("product", "%s * %s"),
            Map.entry("min", "if(%1$s < %2$s, %1$s, %2$s)"),
            Map.entry("max", "if(%1$s > %2$s, %1$s, %2$s)"),
            Map.entry("bool_and", "%s AND %s"),
            Map.entry("bool_or", "%s OR %s"),
            Map.entry("bit_and", "%s & %s"),
            Map.entry("bit_or", "%s | %s"),
            Map.entry("bit_xor", "xor(%s, %s)"));

    private static final Set<String> AVERAGES = Set.of("avg", "mean");
    private static final Set<String> VARIANCES =
            Set.of("stddev", "stddev_samp", "stddev_pop", "variance", "var_samp", "var_pop");

    private final Stages stages;
    private final Fragment rows;
    private final List<SortKey> order;
    private final List<SortKey> rowOrder;
    private final Summaries summaries;
    private final Map<Field, Expression> locals = new LinkedHashMap<>();

    /** @param rowOrder the order, or one that also decides its ties */
    RunningWindows(Stages stages, Fragment rows, List<SortKey> order, List<SortKey> rowOrder) {
        this.stages = stages;
        this.rows = rows;
        this.order = order;
        this.rowOrder = rowOrder;
        this.summaries = new Summaries(stages, rows);
    }

    static boolean supports(WindowCall call, Supplier<List<String>> argumentTypes) {
        String function = call.function();
        if (!call.is(Trait.AGGREGATE)) {
            return call.isRanking()
                    || Set.of("percent_rank", "cume_dist", "ntile").contains(function);
        }
        WindowCall.Over over = call.over();
        // The frame must hold all other partitions on one side, and no row of those on the other.
        boolean isRunning = (over.start().isUnbounded() && adjoins(over.end(), -1))
                || (over.end().isUnbounded() && adjoins(over.start(), 1));
        return isRunning
                && !call.is(Trait.DISTINCT)
                && call.arguments().size() <= 1
                && (COMBINED.containsKey(function)
                        || VARIANCES.contains(function)
                        || (AVERAGES.contains(function)
                                && argumentTypes.get().getFirst().matches(".*INT|INTEGER|DOUBLE|DECIMAL.*")));
    }

    private static boolean adjoins(WindowCall.Bound bound, int neighbour) {
        return bound.isCurrent() || bound.equals(new WindowCall.Bound(Reach.ROWS, neighbour));
    }

    /** @param target the rows, possibly with further fields */
    Fragment extend(Fragment target, List<WindowCall> calls) {
        Map<Field, Expression> results = new LinkedHashMap<>();
        calls.forEach(call -> results.put(call.result(), Expression.text(formula(call))));
        return calls.isEmpty()
                ? target
                : summaries.attachTo(target.extend(locals)).extend(results);
    }

    private String formula(WindowCall call) {
        if (call.is(Trait.AGGREGATE)) {
            if (VARIANCES.contains(call.function())) {
                return variance(call);
            }
            return AVERAGES.contains(call.function()) ? average(call) : running(call.function(), call);
        }
        return switch (call.function()) {
            case "row_number" -> shifted("row_number()", rowOrder);
            case "ntile" -> tile(call);
            default -> order.isEmpty() ? local(call.head(), "") : byPeers(call.function());
        };
    }

    private String byPeers(String function) {
        return switch (function) {
            case "rank" -> shifted("rank()", order);
            case "percent_rank" ->
                "(%s - 1) / greatest(%s - 1, 1)".formatted(shifted("rank()", order), summaries.total(Extent.ALL, ROWS));
            case "cume_dist" -> shifted(ROWS, order) + " / " + summaries.total(Extent.ALL, ROWS);
            default ->
                local("dense_rank()", SortKey.clause(order)) + " + "
                        + summaries.total(Extent.BEFORE, "count(DISTINCT " + SortKey.asBytes(order) + ")");
        };
    }

    private String shifted(String call, List<SortKey> by) {
        return "(" + local(call, SortKey.clause(by)) + " + " + summaries.total(Extent.BEFORE, ROWS) + ")";
    }

    /** The first tiles have one row more than the others. The local call only checks the argument. */
    private String tile(WindowCall call) {
        String all = summaries.total(Extent.ALL, ROWS);
        String tiles = "(" + call.arguments().getFirst().sql() + ")";
        return "CASE WHEN %4$s > 0 THEN 1 + CASE WHEN %1$s < %3$s * (%2$s + 1) THEN %1$s // (%2$s + 1) ELSE (%1$s - %3$s) // %2$s END END"
                .formatted(
                        "(" + shifted("row_number()", rowOrder) + " - 1)",
                        "(" + all + " // " + tiles + ")",
                        "(" + all + " % " + tiles + ")",
                        local(call.head(), SortKey.clause(rowOrder)));
    }

    private String running(String function, WindowCall call) {
        String inside = inside(function, call);
        String outside = outside(function, call);
        String both = Objects.requireNonNull(COMBINED.get(function)).formatted(inside, outside);
        return "CASE WHEN %1$s IS NULL THEN %2$s WHEN %2$s IS NULL THEN %1$s ELSE %3$s END"
                .formatted(inside, outside, both);
    }

    /** The engine divides with more digits than a DOUBLE has, so it is given the state, in which a decimal is unscaled. */
    private String average(WindowCall call) {
        String type = stages.types(rows, call.arguments()).getFirst();
        String sum = "coalesce(" + running("sum", call) + ", 0)";
        String value = type.startsWith("DECIMAL") ? "replace(" + sum + "::VARCHAR, '.', '')::HUGEINT" : sum;
        return "finalize(to_aggregate_state({'count': %s, 'value': %s}, 'avg', [%s]))"
                .formatted(running("count", call), value, Sql.text(type));
    }

    private String variance(WindowCall call) {
        return "finalize(combine(%s, %s))".formatted(moments(call, this::outside), moments(call, this::inside));
    }

    private static String moments(WindowCall call, BiFunction<String, WindowCall, String> side) {
        return "to_aggregate_state({'count': %1$s, 'mean': coalesce(%2$s, 0), 'dsquared': coalesce(%3$s * %1$s, 0)}, %4$s, ['DOUBLE'])"
                .formatted(
                        side.apply("count", call),
                        side.apply("avg", call),
                        side.apply("var_pop", call),
                        Sql.text(call.function()));
    }

    /** An aggregate of that part of the frame which lies in the row's partition. */
    private String inside(String function, WindowCall call) {
        WindowCall.Over over = call.over();
        boolean hasPeers = over.start().reach() == Reach.PEERS || over.end().reach() == Reach.PEERS;
        return local(
                Aggregate.written(function, "", call.arguments(), call.filter()).sql(),
                (hasPeers ? SortKey.clause(order) + " RANGE" : SortKey.clause(rowOrder) + " ROWS") + " BETWEEN "
                        + over.start().sql("PRECEDING") + " AND " + over.end().sql("FOLLOWING"));
    }

    private String outside(String function, WindowCall call) {
        return summaries.of(
                call.over().start().isUnbounded() ? Extent.BEFORE : Extent.AFTER,
                Aggregate.of(function, call.arguments(), call.filter(), call.result()));
    }

    private String local(String call, String over) {
        Field field = stages.fields().fresh("local");
        locals.put(field, Expression.text(call + " OVER (" + over + ")"));
        return field.sql();
    }
}
