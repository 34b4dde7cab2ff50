package io.akkord.table.internal.rewrite;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.exchange.Aggregate;
import io.akkord.table.internal.plan.exchange.SortKey;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.List;
import java.util.Set;

/**
 * A call of a window function.
 *
 * @param filter the condition of its FILTER clause, or {@link Expression#TRUE}
 * @param offset its second argument, if that is a constant number, as that of {@code lag}; otherwise -1
 * @param result stands for its value
 */
public record WindowCall(
        String function,
        List<Expression> arguments,
        Expression filter,
        long offset,
        Set<Trait> traits,
        Over over,
        Expression call,
        Field result) {
    public enum Trait {
        AGGREGATE,
        DISTINCT,
        IGNORES_NULLS,
        /** It has EXCLUDE, an ORDER BY among its arguments, or a volatile part. */
        IRREGULAR
    }

    /** The OVER clause. */
    public record Over(List<Expression> keys, List<SortKey> order, Bound start, Bound end) {}

    public enum Reach {
        UNBOUNDED,
        /** The current row and those that are equal in the order. */
        PEERS,
        /** A constant number of rows. */
        ROWS,
        OTHER
    }

    /**
     * One end of a frame.
     *
     * @param rows the distance from the current row, negative if preceding
     */
    public record Bound(Reach reach, long rows) {
        boolean isUnbounded() {
            return reach == Reach.UNBOUNDED;
        }

        boolean isCurrent() {
            return reach == Reach.PEERS || (reach == Reach.ROWS && rows == 0);
        }

        /** @param side PRECEDING for the start of a frame, and FOLLOWING for its end */
        String sql(String side) {
            if (isCurrent()) {
                return "CURRENT ROW";
            }
            return isUnbounded() ? "UNBOUNDED " + side : Math.abs(rows) + (rows < 0 ? " PRECEDING" : " FOLLOWING");
        }
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether its value counts rows or peer groups from the start of the window. */
    boolean isRanking() {
        return !is(Trait.IRREGULAR)
                && Set.of("row_number", "rank", "dense_rank", "rank_dense").contains(function);
    }

    /** Whether it is an ordinary aggregate of all rows with the same keys. */
    boolean isTotal() {
        return is(Trait.AGGREGATE)
                && !is(Trait.IRREGULAR)
                && over.start().isUnbounded()
                && over.end().isUnbounded()
                && (over.order().isEmpty() || !asAggregate().dependsOnOrder());
    }

    Aggregate asAggregate() {
        Expression written = Aggregate.written(function, is(Trait.DISTINCT) ? "DISTINCT " : "", arguments, filter);
        return new Aggregate(function, arguments, filter, is(Trait.DISTINCT), false, written, result);
    }

    /** Returns the call without its OVER clause. */
    String head() {
        return is(Trait.IGNORES_NULLS)
                ? function + "(" + Sql.list(arguments, Expression::sql) + " IGNORE NULLS)"
                : asAggregate().call().sql();
    }
}
