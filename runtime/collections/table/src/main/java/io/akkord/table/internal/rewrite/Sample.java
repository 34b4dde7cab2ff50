package io.akkord.table.internal.rewrite;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Ordered;
import io.akkord.table.internal.plan.exchange.Ranges;
import io.akkord.table.internal.plan.exchange.SortKey;
import io.akkord.table.internal.plan.exchange.Sorts;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.Summaries;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.List;
import java.util.Map;

/**
 * A USING SAMPLE clause. Each row draws a hash of the seed and its number, and those with the lowest draws are kept. The
 * choice thus depends neither on the partitions nor on the columns that a query reads, as that of the engine would.
 *
 * @param method as the engine names it
 * @param size a number of rows, or a percentage
 * @param seed negative if there is none
 */
public record Sample(String method, String size, boolean inPercent, long seed) {

    public Ordered of(Ordered input, Stages stages) {
        Ordered arranged = input.arranged(stages);
        Fragment all = Ranges.measuredIfFew(stages, arranged.rows());
        Field draw = stages.fields().fresh("draw");
        Fragment drawn = drawing(Ranges.count(stages, all) == 1 ? stages.gather(all) : all, draw, stages);
        double amount = Double.parseDouble(size);
        double rows = inPercent ? all.rows() * amount / 100 : Math.min(all.rows(), amount);
        List<SortKey> byDraw = List.of(new SortKey(Expression.of(draw), false, false));
        Fragment sampled;
        if (inPercent && !method.equals("Reservoir")) {
            sampled = drawn.where(Expression.text("(" + draw.sql() + " >> 11) < " + amount / 100 * 0x1p53), 1);
        } else if (!inPercent
                && stages.fitsOneTask(all.expecting(amount * all.partitions()).bytes())) {
            sampled = new Sorts(stages, false).top(drawn, byDraw, (long) amount, 0);
        } else {
            sampled = firstOf(new Sorts(stages, false).sort(drawn, byDraw), stages);
        }
        return arranged.after(sampled.keep(all.fields()).expecting(rows));
    }

    /** The hash is a permutation, so no two rows draw the same. */
    private Fragment drawing(Fragment rows, Field draw, Stages stages) {
        if (seed < 0) {
            return rows.extend(Map.of(draw, new Expression("hash(random())", List.of(), true)));
        }
        Field number = stages.fields().fresh("number");
        return counted(rows, number, stages)
                .extend(Map.of(
                        draw, Expression.text("hash(xor(hash(%s), hash(%s::BIGINT)))".formatted(number.sql(), seed))));
    }

    private Fragment firstOf(Fragment sorted, Stages stages) {
        Field rank = stages.fields().fresh("rank");
        Fragment ranked = counted(sorted, rank, stages);
        if (!inPercent) {
            return ranked.where(Expression.text(rank.sql() + " <= " + size), 1);
        }
        if (ranked.partitions() == 1) {
            return ranked.followedBy("QUALIFY " + isAmongShare(rank, "count(*) OVER ()"));
        }
        Fragment stored = Summaries.repeatable(stages, ranked);
        Summaries summaries = new Summaries(stages, stored);
        String condition = isAmongShare(rank, summaries.total(Summaries.Extent.ALL, "count(*)"));
        return summaries.attachTo(stored).where(Expression.text(condition), 1);
    }

    private String isAmongShare(Field rank, String all) {
        return rank.sql() + " <= " + Sql.cast(all + " / 100 * " + size, "BIGINT");
    }

    private static Fragment counted(Fragment rows, Field number, Stages stages) {
        return Ordered.of(rows, true, Ordered.NO_SOURCE).counted(stages, number).rows();
    }
}
