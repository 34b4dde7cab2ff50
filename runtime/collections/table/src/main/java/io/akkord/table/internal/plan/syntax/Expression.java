package io.akkord.table.internal.plan.syntax;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A value for each row. Only the engine knows what it means.
 *
 * @param fields those that it reads
 * @param isVolatile whether it may give another value for the same row, as {@code random()} does
 */
public record Expression(String sql, List<Field> fields, boolean isVolatile) {
    public static final Expression TRUE = text("true");

    /** Returns one that is not volatile, and whose fields need not be tracked. */
    public static Expression text(String sql) {
        return new Expression(sql, List.of(), false);
    }

    public static Expression of(Field field) {
        return new Expression(field.sql(), List.of(field), false);
    }

    public static List<Expression> of(List<Field> fields) {
        return fields.stream().map(Expression::of).toList();
    }

    /** A text that is made of those of others. */
    public static Expression around(String sql, List<Expression> parts) {
        return new Expression(sql, fieldsOf(parts), parts.stream().anyMatch(Expression::isVolatile));
    }

    public static List<Field> fieldsOf(Collection<Expression> all) {
        return all.stream().flatMap(each -> each.fields.stream()).distinct().toList();
    }

    /** The field, if it is nothing else. */
    public Optional<Field> asField() {
        return fields.stream().filter(field -> field.sql().equals(sql)).findFirst();
    }

    /** How many different values it is expected to have at most. */
    public double distinct() {
        return isVolatile
                ? Double.MAX_VALUE
                : fields.stream().mapToDouble(Field::distinct).reduce(1, (a, b) -> a * b);
    }
}
