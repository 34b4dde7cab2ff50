package io.akkord.table.internal.scan;

import io.akkord.table.schema.Column;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A condition that holds for all rows that a query needs, and perhaps for more: the query still applies its own. There is no
 * negation, so a source may replace any part that it does not understand with {@link #ALL}.
 */
public sealed interface Filter {
    Filter ALL = new And(List.of());
    Filter NONE = new Or(List.of());

    enum Operator {
        EQUAL,
        NOT_EQUAL,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST,
        STARTS_WITH
    }

    /** Whether rows with these statistics may include one that is needed. */
    boolean mayMatch(Function<Column, Bounds> statistics);

    static Filter and(List<Filter> terms) {
        List<Filter> left =
                terms.stream().filter(term -> !term.equals(ALL)).distinct().toList();
        return left.size() == 1 ? left.getFirst() : new And(left);
    }

    static Filter or(List<Filter> terms) {
        if (terms.contains(ALL)) {
            return ALL;
        }
        return terms.size() == 1 ? terms.getFirst() : new Or(List.copyOf(terms));
    }

    record And(List<Filter> terms) implements Filter {
        @Override
        public boolean mayMatch(Function<Column, Bounds> statistics) {
            return terms.stream()
                    .allMatch(term -> term.mayMatch(column ->
                            excludesNaN(column) ? statistics.apply(column).withoutNaN() : statistics.apply(column)));
        }

        private boolean excludesNaN(Column column) {
            return terms.stream()
                    .anyMatch(term -> term instanceof Comparison comparison
                            && comparison.column.equals(column)
                            && (comparison.operator == Operator.LESS || comparison.operator == Operator.AT_MOST));
        }
    }

    record Or(List<Filter> terms) implements Filter {
        @Override
        public boolean mayMatch(Function<Column, Bounds> statistics) {
            Map<Column, Bounds> known = new HashMap<>();
            return terms.stream().anyMatch(term -> term.mayMatch(column -> known.computeIfAbsent(column, statistics)));
        }
    }

    /** @param value it may be finer or larger than the column's type allows */
    record Comparison(Column column, Operator operator, Value value) implements Filter {
        @Override
        public boolean mayMatch(Function<Column, Bounds> statistics) {
            return statistics.apply(column).mayMatch(operator, value);
        }
    }

    record NullTest(Column column, boolean wantsNull) implements Filter {
        @Override
        public boolean mayMatch(Function<Column, Bounds> statistics) {
            Bounds bounds = statistics.apply(column);
            return wantsNull ? bounds.mayBeNull() : bounds.mayHaveValue();
        }
    }
}
