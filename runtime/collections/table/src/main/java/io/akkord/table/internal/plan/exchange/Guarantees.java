package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Field;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is known of a fragment, as opposed to what is estimated.
 *
 * @param mostRows an upper bound, which only decides whether the rows are worth measuring
 * @param pathFields fields from the paths of files, such that leaving out a file removes only rows with its values
 */
public record Guarantees(double mostRows, List<Field> pathFields) {
    public static final Guarantees NONE = atMost(Double.POSITIVE_INFINITY);

    static Guarantees atMost(double rows) {
        return new Guarantees(Math.max(1, rows), List.of());
    }

    Guarantees withoutPaths() {
        return atMost(mostRows);
    }

    static Guarantees ofJoin(Guarantees left, Guarantees right, Join join) {
        boolean multiplies = join.givesRightColumns() && !join.isAsOf() && join.kind() != Join.Kind.SINGLE;
        double matches = multiplies ? left.mostRows * right.mostRows : left.mostRows;
        return new Guarantees(
                join.mayBroadcastRight() ? matches : matches + right.mostRows,
                Stream.concat(
                                left.pathFields.stream().filter(any -> join.mayBroadcastRight()),
                                right.pathFields.stream().filter(any -> join.mayBroadcastLeft()))
                        .toList());
    }
}
