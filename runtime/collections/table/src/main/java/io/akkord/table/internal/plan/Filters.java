package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.Filter.Operator;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.schema.Column;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Translates conditions of the engine's plan into filters for a source. The engine has folded constants, and has cast both sides of
 * a comparison to one type.
 *
 * @param columns of the source, by the fields that have their values
 * @param isUtc whether the time zone of the query is UTC
 */
record Filters(Dialect dialect, Scope scope, Map<Field, Column> columns, boolean isUtc) {
    private static final Map<String, Operator> OPERATORS = Map.of(
            "COMPARE_EQUAL", Operator.EQUAL,
            "COMPARE_NOT_DISTINCT_FROM", Operator.EQUAL,
            "COMPARE_NOTEQUAL", Operator.NOT_EQUAL,
            "COMPARE_LESSTHAN", Operator.LESS,
            "COMPARE_LESSTHANOREQUALTO", Operator.AT_MOST,
            "COMPARE_GREATERTHAN", Operator.GREATER,
            "COMPARE_GREATERTHANOREQUALTO", Operator.AT_LEAST);

    /** Earlier offsets may have seconds, which the engine drops from the text of a constant. */
    private static final Instant WHOLE_MINUTES_SINCE = Instant.parse("1973-01-01T00:00:00Z");

    Pushdown.Term term(JsonNode condition) {
        Scope byName = new Scope(dialect);
        Set<Column> read = new HashSet<>();
        boolean readsOthers = false;
        for (JsonNode reference : Trees.columns(List.of(condition))) {
            Optional<Column> column = column(reference);
            column.ifPresent(read::add);
            column.ifPresent(known -> byName.define(reference, new Field(known.name(), 0, 1, 1)));
            readsOthers |= column.isEmpty();
        }
        Expression expression = byName.expression(condition);
        return new Pushdown.Term(
                readsOthers || expression.isVolatile() ? "true" : expression.sql(), read, of(condition));
    }

    private Filter of(JsonNode condition) {
        String type = Trees.type(condition);
        List<JsonNode> children = Trees.elements(condition.path("children")).toList();
        Operator operator = OPERATORS.get(type);
        if (operator != null) {
            return Filter.and(List.of(
                    compare(condition.path("left"), operator, List.of(condition.path("right"))),
                    compare(condition.path("right"), mirrored(operator), List.of(condition.path("left")))));
        }
        return switch (type) {
            case "CONJUNCTION_AND" -> Filter.and(children.stream().map(this::of).toList());
            case "CONJUNCTION_OR" -> Filter.or(children.stream().map(this::of).toList());
            case "COMPARE_IN" -> compare(children.getFirst(), Operator.EQUAL, children.subList(1, children.size()));
            case "COMPARE_BETWEEN" ->
                Filter.and(List.of(
                        compare(condition.path("input"), Operator.AT_LEAST, List.of(condition.path("lower"))),
                        compare(condition.path("input"), Operator.AT_MOST, List.of(condition.path("upper")))));
            case "OPERATOR_IS_NULL", "OPERATOR_IS_NOT_NULL" ->
                column(children.getFirst())
                        .<Filter>map(column -> new Filter.NullTest(column, type.equals("OPERATOR_IS_NULL")))
                        .orElse(Filter.ALL);
            case "COLUMN_REF" -> flag(condition, BigDecimal.ONE);
            case "OPERATOR_NOT" -> flag(children.getFirst(), BigDecimal.ZERO);
            default ->
                Set.of("prefix", "starts_with").contains(Trees.function(condition))
                        ? compare(
                                Trees.arguments(condition).getFirst(),
                                Operator.STARTS_WITH,
                                Trees.arguments(condition).subList(1, 2))
                        : Filter.ALL;
        };
    }

    private Filter flag(JsonNode operand, BigDecimal truth) {
        return column(operand)
                .filter(column -> column.type().equals("BOOLEAN"))
                .<Filter>map(column -> new Filter.Comparison(column, Operator.EQUAL, Value.of(truth)))
                .orElse(Filter.ALL);
    }

    /** Returns a filter that holds if the comparison holds for any of the constants. */
    private Filter compare(JsonNode operand, Operator operator, List<JsonNode> constants) {
        Column column = column(Trees.is(operand, "CAST") ? operand.path("child") : operand)
                .orElse(null);
        if (column == null || !constants.stream().allMatch(Filters::isConstant)) {
            return Filter.ALL;
        }
        return Filter.or(dialect.evaluate(constants).stream()
                .map(constant -> constant.text()
                        .flatMap(text -> Value.parse(constant.type(), text))
                        .map(value -> compare(column, operator, value, constant.type()))
                        .orElse(Filter.ALL))
                .toList());
    }

    private Filter compare(Column column, Operator operator, Value value, String type) {
        if (!isUtc
                && (Value.castUsesTimeZone(column.type(), type)
                        || (Value.isInstant(type) && value.asInstant().isBefore(WHOLE_MINUTES_SINCE)))) {
            return Value.isTime(column.type()) ? near(column, operator, value) : Filter.ALL;
        }
        if (Value.survivesCast(column.type(), type)) {
            return new Filter.Comparison(column, operator, value);
        }
        // A timestamp in nanoseconds may be rounded up into the next day.
        if (!type.equals("DATE") || !Value.survivesCast(column.type(), "TIMESTAMP")) {
            return Filter.ALL;
        }
        Value nextDay = value.plus(BigDecimal.valueOf(Value.SECONDS_A_DAY));
        return switch (operator) {
            case EQUAL ->
                Filter.and(List.of(
                        new Filter.Comparison(column, Operator.AT_LEAST, value),
                        new Filter.Comparison(column, Operator.LESS, nextDay)));
            case LESS, AT_LEAST -> new Filter.Comparison(column, operator, value);
            case AT_MOST -> new Filter.Comparison(column, Operator.LESS, nextDay);
            case GREATER -> new Filter.Comparison(column, Operator.AT_LEAST, nextDay);
            default -> Filter.ALL;
        };
    }

    /** Widens a comparison of times by more than any offset and any rounding to a date can shift them. */
    private static Filter near(Column column, Operator operator, Value value) {
        BigDecimal margin = BigDecimal.valueOf(2 * Value.SECONDS_A_DAY);
        Filter from = new Filter.Comparison(column, Operator.AT_LEAST, value.plus(margin.negate()));
        Filter until = new Filter.Comparison(column, Operator.AT_MOST, value.plus(margin));
        return switch (operator) {
            case EQUAL -> Filter.and(List.of(from, until));
            case LESS, AT_MOST -> until;
            case GREATER, AT_LEAST -> from;
            default -> Filter.ALL;
        };
    }

    private Optional<Column> column(JsonNode tree) {
        return scope.lookUp(tree).map(columns::get);
    }

    private static boolean isConstant(JsonNode tree) {
        return Trees.is(tree, "CONSTANT")
                || (Trees.is(tree, "CAST") && isConstant(tree.path("child")))
                || (Trees.function(tree).equals("-")
                        && Trees.arguments(tree).stream().allMatch(Filters::isConstant));
    }

    private static Operator mirrored(Operator operator) {
        return switch (operator) {
            case LESS -> Operator.GREATER;
            case AT_MOST -> Operator.AT_LEAST;
            case GREATER -> Operator.LESS;
            case AT_LEAST -> Operator.AT_MOST;
            default -> operator;
        };
    }
}
