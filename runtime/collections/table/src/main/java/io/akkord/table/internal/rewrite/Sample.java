package io.akkord.table.internal.rewrite;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.exchange.Determinism;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Ranges;
import io.akkord.table.internal.plan.exchange.SortKey;
import io.akkord.table.internal.plan.exchange.Sorts;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.Summaries;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A USING SAMPLE clause.
 *
 * @param method as the engine names it
 * @param size a number of rows, or a percentage
 * @param seed negative if there is none
 */
public record Sample(String method, String size, boolean inPercent, long seed) {
    private static final String PLACE = "(" + Summaries.TASK.sql() + " << 40)";

    /** A small input is sampled in one task, where a seed chooses the same rows as in plain DuckDB. */
    public Fragment of(Fragment input, Stages stages) {
        return inPercent && seed < 0 && !isExact()
                ? input.followedBy(clause()).expecting(expectedRows(input)).byPartition(Determinism.NONE)
                : ofAllPartitions(Ranges.measuredIfFew(stages, input), stages);
    }

    private boolean isExact() {
        return method.equals("Reservoir");
    }

    private double expectedRows(Fragment input) {
        double amount = Double.parseDouble(size);
        return inPercent ? input.rows() * amount / 100 : Math.min(input.rows(), amount);
    }

    private Fragment ofAllPartitions(Fragment input, Stages stages) {
        double amount = Double.parseDouble(size);
        double rows = expectedRows(input);
        if (Ranges.count(stages, input) == 1) {
            return new Sorts(stages, false).choose(input, List.of(), clause()).expecting(rows);
        }
        Field draw = stages.fields().fresh("draw");
        Fragment sampled;
        if (inPercent && !isExact()) {
            sampled = drawing(input, draw).where(Expression.text(draw.sql() + " < " + amount / 100), 1);
        } else if (!inPercent
                && stages.fitsOneTask(
                        input.expecting(amount * input.partitions()).bytes())) {
            sampled = new Sorts(stages, false)
                    .top(
                            drawing(input, draw),
                            List.of(new SortKey(Expression.of(draw), false, false)),
                            (long) amount,
                            0);
        } else {
            sampled = byQuotas(Summaries.repeatable(stages, input), draw, stages);
        }
        return sampled.keep(input.fields()).expecting(rows);
    }

    private String clause() {
        return "USING SAMPLE " + method + "(" + size + (inPercent ? " PERCENT)" : " ROWS)")
                + (seed < 0 ? "" : " REPEATABLE (" + seed + ")");
    }

    private Fragment drawing(Fragment rows, Field draw) {
        return rows.extend(
                        Map.of(draw, new Expression(uniform(PLACE + " + row_number() OVER ()"), List.of(), seed < 0)))
                .byOrder();
    }

    /** A number from 0 to below 1. The engine's own seed would choose the same places in each partition. */
    private String uniform(String place) {
        return seed < 0
                ? "random()"
                : "((hash(xor(CAST(%s AS UBIGINT), hash(%s::BIGINT))) >> 11) / %s)".formatted(place, seed, 1L << 53);
    }

    /**
     * Each partition gives its proportional share. The shares are rounded from one random offset, so they add up to the size
     * exactly, and each row has the same chance.
     */
    private Fragment byQuotas(Fragment rows, Field draw, Stages stages) {
        Summaries summaries = new Summaries(stages, rows);
        String all = summaries.total(Summaries.Extent.ALL, "count(*)");
        String start = summaries.total(Summaries.Extent.BEFORE, "count(*)");
        String end = all + " - " + summaries.total(Summaries.Extent.AFTER, "count(*)");
        String offset =
                summaries.total(Summaries.Extent.ALL, Sql.cast(uniform(PLACE) + " * 1e13", "BIGINT")) + " % " + all;
        String wanted = Sql.cast(inPercent ? all + " / 100 * " + size : size, "HUGEINT");
        UnaryOperator<String> upTo = place -> "((%s) * %s + %s) // %s".formatted(place, wanted, offset, all);
        return summaries
                .attachTo(drawing(rows, draw))
                .followedBy("QUALIFY row_number() OVER (ORDER BY %s) <= %s - %s"
                        .formatted(draw.sql(), upTo.apply(end), upTo.apply(start)))
                .byPartition(Determinism.NONE);
    }
}
