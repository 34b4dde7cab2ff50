package io.akkord.table.internal.rewrite;

import io.akkord.table.internal.plan.exchange.Aggregate;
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
import java.util.List;
import java.util.Map;

/** Divides joins that would otherwise send a large right side to each task: IN as a value, and ASOF without an equality. */
public final class JoinRewrites {
    /** The engine's name for the answer of a MARK join. */
    public static final String MARKER = "__mark_join_marker";

    /** The inequality of an ASOF join. */
    public record Inequality(Expression left, Expression right, boolean leftIsGreater) {}

    private final Stages stages;
    private final Joins joins;

    public JoinRewrites(Stages stages) {
        this.stages = stages;
        this.joins = new Joins(stages);
    }

    private Fragment measuredIfSmall(Fragment left, Fragment right) {
        return (left.partitions() > 1 || right.partitions() > 1) && stages.fitsOneTask(right.bytes())
                ? stages.measured(right)
                : right;
    }

    private boolean isWorthDividing(Fragment left, Fragment right) {
        return (left.partitions() > 1 || right.partitions() > 1) && !stages.fitsOneTask(right.bytes());
    }

    /** Returns the left rows of a MARK join, with its answer as a field. */
    public Fragment mark(Fragment left, Fragment right, Join join, Field answer) {
        // A right row that differs in a correlated column can make the answer neither true nor unknown.
        List<Join.Key> correlated =
                join.keys().stream().filter(Join.Key::matchesNull).toList();
        if (!correlated.isEmpty()) {
            int others = join.otherTerms() + join.keys().size() - correlated.size();
            return marked(left, right, new Join(Join.Kind.MARK, false, join.condition(), correlated, others), answer);
        }
        if (join.keys().size() != 1 || join.otherTerms() > 0) {
            return marked(left, right, join, answer);
        }
        Fragment values = measuredIfSmall(left, right);
        return isWorthDividing(left, values)
                        && isScalar(stages.types(values, join.rightKeys()).getFirst())
                ? in(left, values, join.keys().getFirst(), answer)
                : marked(left, values, join, answer);
    }

    /** A NULL within a nested value can make a comparison unknown too. */
    private static boolean isScalar(String type) {
        return !type.matches("(?s)(STRUCT|TUPLE|MAP|UNION|VARIANT).*|.*]");
    }

    private Fragment marked(Fragment left, Fragment right, Join join, Field answer) {
        return Joins.marked(joins.join(left, right, join), MARKER, answer);
    }

    /** Matches are found by key. One flag tells all tasks whether the right side has a NULL; it is NULL if that side is empty. */
    private Fragment in(Fragment left, Fragment right, Join.Key key, Field answer) {
        Fragment values = Summaries.repeatable(stages, right);
        Field hasNull = stages.fields().fresh("has null");
        Expression isNull = Expression.around("(" + key.right().sql() + ") IS NULL", List.of(key.right()));
        Fragment flag = stages.cut(new Aggregations(stages)
                .aggregate(
                        values,
                        Grouping.by(List.of()),
                        List.of(Aggregate.of("bool_or", List.of(isNull), Expression.TRUE, hasNull))));
        Field found = stages.fields().fresh("match");
        Fragment matched = marked(
                left,
                values.where(Expression.text("NOT (" + isNull.sql() + ")"), 1),
                Join.on(Join.Kind.MARK, List.of(new Join.Key(key.left(), key.right(), true))),
                found);
        String sql =
                "CASE WHEN %1$s THEN true WHEN %2$s IS NULL THEN false WHEN %2$s OR (%3$s) IS NULL THEN NULL ELSE false END"
                        .formatted(found.sql(), hasNull.sql(), key.left().sql());
        return matched.beside(flag.rereadBy(matched.partitions()))
                .keep(left.fields())
                .extend(Map.of(answer, Expression.text(sql)));
    }

    /**
     * An ASOF join whose only condition is its inequality. Both sides are divided into the same ranges. A left row without a partner
     * in its range finds it among the last right rows of the earlier ranges, which each task is given.
     */
    public Fragment asOf(Fragment left, Fragment estimated, Join join, Inequality by) {
        Fragment right = measuredIfSmall(left, estimated);
        int count = stages.readersFor(List.of(left, right));
        if (!join.mayBroadcastRight() || !isWorthDividing(left, right) || count == 1) {
            return joins.join(left, right, join);
        }
        Ranges.Side probing = side(left, by.left(), by);
        Ranges.Side probed =
                side(right.where(Expression.text("(" + by.right().sql() + ") IS NOT NULL"), 1), by.right(), by);
        Ranges ranges = new Ranges(stages, List.of(probing, probed), count);
        Field range = stages.fields().fresh("range", count);
        Fragment lasts = new Aggregations(stages)
                .distinctOn(
                        ranges.numbered(probed, range),
                        List.of(Expression.of(range)),
                        List.of(new SortKey(by.right(), by.leftIsGreater(), false)))
                .keep(right.fields());
        Fragment candidates =
                Fragment.stacking(List.of(stages.cut(stages.gather(lasts)).rereadBy(count), ranges.exchange(probed)));
        Fragment rows = ranges.exchange(probing);
        Fragment joined = Fragment.combining(
                        List.of(rows, candidates), join.sql(rows.from(), candidates.from()), rows.spread())
                .expecting(left.rows())
                .guaranteeing(left.guarantees())
                .byPartition(Determinism.NONE);
        return join.givesRightColumns() ? joined : joined.keep(left.fields());
    }

    private Ranges.Side side(Fragment rows, Expression key, Inequality by) {
        return new Ranges.Side(
                Summaries.repeatable(stages, rows), List.of(new SortKey(key, !by.leftIsGreater(), false)));
    }
}
