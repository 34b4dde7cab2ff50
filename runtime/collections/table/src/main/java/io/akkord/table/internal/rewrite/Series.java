package io.akkord.table.internal.rewrite;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Partitioning;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.Summaries;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The values of {@code range} or {@code generate_series}.
 *
 * @param isTimestamp whether the numbers are microseconds since the epoch
 */
public record Series(long start, long step, long count, boolean isTimestamp) {
    public static final Set<String> FUNCTIONS = Set.of("range", "generate_series");

    private static final int MOST_TASKS = 1024;
    private static final int FEWEST_ROWS_OF_A_TASK = 10_000;

    /** Returns the series of a call with constant arguments, unless its steps vary in length or its span exceeds a BIGINT. */
    public static Optional<Series> of(String function, List<Expression> arguments, Dialect dialect) {
        if (arguments.stream().anyMatch(Expression::isVolatile)) {
            return Optional.empty();
        }
        String start = arguments.size() == 1 ? "0::BIGINT" : arguments.get(0).sql();
        String end = arguments.get(arguments.size() == 1 ? 0 : 1).sql();
        String step = arguments.size() == 3 ? arguments.get(2).sql() : "1";
        String type = dialect.types("SELECT " + start).getFirst();
        boolean isTimestamp = type.equals("TIMESTAMP");
        if (!isTimestamp && !type.equals("BIGINT")) {
            return Optional.empty();
        }
        String numbers = isTimestamp
                ? "epoch_us(%1$s), epoch_us(%2$s), if(CAST(%3$s AS VARCHAR) ~ '.*(year|month|-).*', NULL, epoch_us(%3$s))"
                : "%s, %s, %s";
        List<Long> values = dialect.evaluate(numbers.formatted(start, end, step)).stream()
                .flatMap(constant -> constant.text().stream())
                .map(Long::valueOf)
                .toList();
        return values.size() < 3 ? Optional.empty() : counted(values, function.equals("range"), isTimestamp);
    }

    private static Optional<Series> counted(List<Long> arguments, boolean excludesEnd, boolean isTimestamp) {
        long start = arguments.get(0);
        long step = arguments.get(2);
        BigInteger span = BigInteger.valueOf(arguments.get(1)).subtract(BigInteger.valueOf(start));
        if (step == 0 || span.signum() != Long.signum(step) || span.bitLength() > Long.SIZE - 2) {
            return Optional.empty();
        }
        long reach = span.longValue() - (excludesEnd ? span.signum() : 0);
        return Optional.of(new Series(start, step, reach / step + 1, isTimestamp));
    }

    public int tasks(Stages stages) {
        int tasks = 1;
        while (tasks < Math.min(MOST_TASKS, count / FEWEST_ROWS_OF_A_TASK)
                && !stages.fitsOneTask((double) count * Long.BYTES / tasks)) {
            tasks++;
        }
        return tasks;
    }

    /**
     * Each task generates a slice. It reads the start of its slice from a stage, so that it gives no rows where a union leaves its
     * inputs empty.
     *
     * @param fields for the value, and possibly for its ordinality
     */
    public Fragment spread(List<Field> fields, Stages stages) {
        int tasks = tasks(stages);
        long slice = (count - 1) / tasks + 1;
        Field first = stages.fields().fresh("first");
        Field offset = stages.fields().fresh("offset");
        Fragment slices = stages.cut(Fragment.constant(
                        Expression.text("(SELECT " + Summaries.TASK.sql() + " * " + slice + ")"), List.of(first), tasks)
                .spread(Partitioning.over(tasks)));
        Field index = stages.fields().fresh("index");
        // The optimizer may compute a value before it filters, and one beyond the end could overflow.
        String number = "%s::BIGINT + least(%s, %s) * %s::BIGINT"
                .formatted(Sql.text(start), index.sql(), count - 1, Sql.text(step));
        Map<Field, Expression> values = new LinkedHashMap<>();
        values.put(fields.getFirst(), Expression.text(isTimestamp ? "make_timestamp(" + number + ")" : number));
        fields.stream().skip(1).forEach(ordinality -> values.put(ordinality, Expression.text(index.sql() + " + 1")));
        return Fragment.constant(Expression.text("range(" + slice + ")"), List.of(offset), (double) count)
                .spread(slices.spread())
                .beside(slices)
                .select(Map.of(index, Expression.text(first.sql() + " + " + offset.sql())), "")
                .select(values, "WHERE " + index.sql() + " < " + count);
    }
}
