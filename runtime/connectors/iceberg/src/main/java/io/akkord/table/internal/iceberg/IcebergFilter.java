package io.akkord.table.internal.iceberg;

import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/**
 * Translates a filter, so that the library can apply it to manifests, to hidden partitions and to the statistics of files.
 *
 * @param read the schema of the snapshot
 * @param current the table's schema now; the library binds names against both, so only columns that are alike in them are compared
 */
record IcebergFilter(Schema read, Schema current) {
    Expression of(Filter filter) {
        if (filter instanceof Filter.And and) {
            return balanced(and.terms(), Expressions.alwaysTrue(), Expressions::and);
        } else if (filter instanceof Filter.Or or) {
            return balanced(or.terms(), Expressions.alwaysFalse(), Expressions::or);
        } else if (filter instanceof Filter.NullTest test) {
            String name = test.column().name();
            return typeOf(name)
                    .<Expression>map(any -> test.wantsNull() ? Expressions.isNull(name) : Expressions.notNull(name))
                    .orElse(Expressions.alwaysTrue());
        }
        Filter.Comparison comparison = (Filter.Comparison) filter;
        return typeOf(comparison.column().name())
                .flatMap(type -> literal(type, comparison.value()))
                .map(literal -> compare(comparison.column().name(), comparison.operator(), literal))
                .orElse(Expressions.alwaysTrue());
    }

    /** The library walks expressions by recursion, and an IN list may be long. */
    private Expression balanced(List<Filter> terms, Expression neutral, BinaryOperator<Expression> combine) {
        int half = terms.size() / 2;
        return half == 0
                ? terms.stream().findFirst().map(this::of).orElse(neutral)
                : combine.apply(
                        balanced(terms.subList(0, half), neutral, combine),
                        balanced(terms.subList(half, terms.size()), neutral, combine));
    }

    private static Expression compare(String name, Filter.Operator operator, Object literal) {
        // The engine orders NaN above all numbers.
        Expression isNaN = literal instanceof Double ? Expressions.isNaN(name) : Expressions.alwaysFalse();
        return switch (operator) {
            case EQUAL -> Expressions.equal(name, literal);
            case NOT_EQUAL -> Expressions.or(isNaN, Expressions.notEqual(name, literal));
            case LESS -> Expressions.lessThan(name, literal);
            case AT_MOST -> Expressions.lessThanOrEqual(name, literal);
            case GREATER -> Expressions.or(isNaN, Expressions.greaterThan(name, literal));
            case AT_LEAST -> Expressions.or(isNaN, Expressions.greaterThanOrEqual(name, literal));
            case STARTS_WITH -> Expressions.startsWith(name, literal.toString());
        };
    }

    private Optional<Type> typeOf(String name) {
        return Optional.ofNullable(read.asStruct().field(name))
                .filter(field ->
                        field.equals(current.findField(name)) && field.type().isPrimitiveType())
                .map(Types.NestedField::type);
    }

    /** Returns nothing for a value that the type does not have, and for a floating zero, which the library tells from -0.0. */
    private static Optional<?> literal(Type type, Value value) {
        BigDecimal number = value.number();
        try {
            return switch (type.typeId()) {
                case BOOLEAN -> Optional.of(number.signum() != 0);
                case INTEGER -> Optional.of(number.intValueExact());
                case LONG -> Optional.of(number.longValueExact());
                case DECIMAL -> Optional.of(number.setScale(((Types.DecimalType) type).scale()));
                case DATE ->
                    Optional.of(number.divide(BigDecimal.valueOf(Value.SECONDS_A_DAY))
                            .intValueExact());
                case TIMESTAMP -> Optional.of(number.movePointRight(6).longValueExact());
                case FLOAT ->
                    Optional.of(number.doubleValue()).filter(real -> real != 0 && real == (double) real.floatValue());
                case DOUBLE -> Optional.of(number.doubleValue()).filter(real -> real != 0);
                case STRING -> Optional.of(value.asText());
                default -> Optional.empty();
            };
        } catch (ArithmeticException notOfThatType) {
            return Optional.empty();
        }
    }
}
