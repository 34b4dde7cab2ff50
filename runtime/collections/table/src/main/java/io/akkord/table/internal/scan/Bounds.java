package io.akkord.table.internal.scan;

import java.util.Optional;

/**
 * What statistics say about a column in some rows. The bounds need not be values of the column.
 *
 * @param mayBeNaN writers leave NaN out of the bounds, but the engine orders it above all numbers
 */
public record Bounds(
        Optional<Value> min, Optional<Value> max, boolean mayBeNull, boolean mayHaveValue, boolean mayBeNaN) {
    public static final Bounds UNKNOWN = new Bounds(Optional.empty(), Optional.empty(), true, true, true);
    public static final Bounds ONLY_NULL = new Bounds(Optional.empty(), Optional.empty(), true, false, false);

    /** Of a column that has one value, such as a partition key. */
    public static Bounds ofConstant(String type, Optional<String> text) {
        // An instant without an offset depends on the time zone of the query.
        Optional<Value> value = text.filter(present -> !Value.isInstant(type) || present.matches(".*:.*[-+Z].*"))
                .flatMap(present -> Value.parse(type, present));
        return text.isEmpty() ? ONLY_NULL : new Bounds(value, value, false, true, false);
    }

    public Bounds withoutNaN() {
        return new Bounds(min, max, mayBeNull, mayHaveValue, false);
    }

    boolean mayMatch(Filter.Operator operator, Value value) {
        int least = min.map(bound -> bound.compareTo(value)).orElse(-1);
        int greatest = max.map(bound -> bound.compareTo(value)).orElse(1);
        return mayHaveValue
                && switch (operator) {
                    case EQUAL -> least <= 0 && greatest >= 0;
                    case NOT_EQUAL -> mayBeNaN || least != 0 || greatest != 0;
                    case LESS -> least < 0;
                    case AT_MOST -> least <= 0;
                    case GREATER -> mayBeNaN || greatest > 0;
                    case AT_LEAST -> mayBeNaN || greatest >= 0;
                    case STARTS_WITH -> greatest >= 0 && mayMatch(Filter.Operator.LESS, value.aboveExtensions());
                };
    }
}
