package io.akkord.table.internal.operand;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.value.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets a parameter with nanoseconds meet columns of any precision. The engine would refuse the pair, or convert the column to a
 * type that ends in the year 2262, or round the parameter up into the next day.
 *
 * <p>A comparison stays exact. Let {@code floor(p)} be the latest value of the column's type that is not after {@code p}, which a
 * cast from text yields. Then {@code x <= p} is {@code x <= floor(p)}, and {@code x < p} is {@code x <= floor(p - 1 ns)}. Functions
 * and casts that work with microseconds get the parameter without its last three digits.
 */
final class FineTimes {
    private static final Pattern TEXT = Pattern.compile("(.*\\.\\d{6})(\\d{1,3})(\\+00)?");
    private static final Pattern OF_MICROSECONDS =
            Pattern.compile("[-+]|age|date_?(add|diff|part|sub|trunc)|time_bucket"
                    + "|timezone|(iso)?year(week)?|quarter|month(name)?|week(day|ofyear)?|isodow|day(name|of\\w+)?|last_day"
                    + "|hour|minute|(milli|micro)?second|epoch(_[mu]s)?|generate_series|range");
    private static final Pattern CHOOSING = Pattern.compile("greatest|least|ifnull");

    /** The column is {@code a}, and {@code b} and {@code c} are the floors of the time and of the nanosecond before it. */
    private static final Map<String, String> COMPARISONS = Map.of(
            "COMPARE_LESSTHANOREQUALTO", "a <= b",
            "COMPARE_GREATERTHAN", "a > b",
            "COMPARE_LESSTHAN", "a <= c",
            "COMPARE_GREATERTHANOREQUALTO", "a > c",
            "COMPARE_EQUAL", "a > c AND a <= b",
            "COMPARE_NOTEQUAL", "a <= c OR a > b",
            "COMPARE_NOT_DISTINCT_FROM", "coalesce(a > c AND a <= b, false)",
            "COMPARE_DISTINCT_FROM", "coalesce(a <= c OR a > b, true)");

    /**
     * A parameter, possibly shifted by intervals.
     *
     * @param micros is its value without the last three digits
     * @param nanos are these digits, which are never all zero
     */
    private record Time(String type, JsonNode micros, int nanos) {}

    private final Syntax syntax;

    FineTimes(Syntax syntax) {
        this.syntax = syntax;
    }

    JsonNode rewrite(JsonNode tree) {
        return syntax.rewrite(tree, this::adapt);
    }

    private JsonNode adapt(JsonNode node) {
        String type = Trees.type(node);
        List<JsonNode> children = Trees.elements(node.path("children")).toList();
        String function = Trees.function(node).toLowerCase(Locale.ROOT);
        if (COMPARISONS.containsKey(type) && hasTime(List.of(node.path("left"), node.path("right")))) {
            return compare(type, node.path("left"), node.path("right"));
        } else if (type.equals("COMPARE_BETWEEN")
                && hasTime(List.of(node.path("input"), node.path("lower"), node.path("upper")))) {
            return rewrite(
                    syntax.build("a >= b AND a <= c", node.path("input"), node.path("lower"), node.path("upper")));
        } else if (type.matches("COMPARE_(NOT_)?IN") && hasTime(children)) {
            JsonNode any = anyEquals(children.getFirst(), children.subList(1, children.size()));
            return rewrite(type.equals("COMPARE_IN") ? any : syntax.build("NOT a", any));
        } else if (type.equals("OPERATOR_COALESCE") && hasTime(children)) {
            return choose("coalesce", children);
        } else if (CHOOSING.matcher(function).matches() && hasTime(Trees.arguments(node))) {
            return choose(function, Trees.arguments(node));
        } else if (OF_MICROSECONDS.matcher(function).matches() && hasTime(Trees.arguments(node))) {
            return Trees.mapChildren(node, this::withMicroseconds);
        } else if (castsToMicroseconds(node) && time(node.path("child")).isPresent()) {
            return Trees.mapChildren(node, this::withMicroseconds);
        }
        // The variable of a parameter that its type cannot hold is a text.
        return syntax.parameter(node)
                .filter(Parameter::exceedsItsType)
                .map(parameter -> syntax.build(Sql.cast("a", parameter.type()), node))
                .orElse(node);
    }

    private JsonNode compare(String type, JsonNode left, JsonNode right) {
        Optional<Time> time = time(right);
        if (time.isEmpty()) {
            String mirrored = type.contains("LESS") ? type.replace("LESS", "GREATER") : type.replace("GREATER", "LESS");
            return compare(mirrored, right, left);
        }
        JsonNode column = rewrite(left);
        return syntax.build(
                COMPARISONS.getOrDefault(type, ""), column, floor(time.get(), 0, column), floor(time.get(), 1, column));
    }

    /** The alternatives form a balanced tree, because the engine limits the depth of a query. */
    private JsonNode anyEquals(JsonNode value, List<JsonNode> candidates) {
        int half = candidates.size() / 2;
        return half == 0
                ? syntax.build("a = b", value, candidates.getFirst())
                : syntax.build(
                        "a OR b",
                        anyEquals(value, candidates.subList(0, half)),
                        anyEquals(value, candidates.subList(half, candidates.size())));
    }

    /** The result of such a function has the type of the other arguments. */
    private JsonNode choose(String function, List<JsonNode> arguments) {
        JsonNode other = rewrite(arguments.stream()
                .filter(argument -> time(argument).isEmpty() && !Trees.is(argument, "CONSTANT"))
                .findFirst()
                .orElseGet(() -> arguments.stream()
                        .filter(argument -> time(argument).isPresent())
                        .findFirst()
                        .orElseThrow()));
        List<JsonNode> adapted = new ArrayList<>();
        for (JsonNode argument : arguments) {
            adapted.add(time(argument).map(time -> floor(time, 0, other)).orElseGet(() -> rewrite(argument)));
        }
        return adapted.stream()
                .reduce((first, second) -> syntax.build(function + "(a, b)", first, second))
                .orElseThrow();
    }

    /** Returns the floor of a time minus some nanoseconds. Dates and coarser timestamps count as having microseconds. */
    private JsonNode floor(Time time, int earlier, JsonNode column) {
        String digits = Sql.text(String.format(Locale.ROOT, "%03d", time.nanos - earlier));
        String template = switch (time.type) {
            case "TIME" -> "strftime(DATE '2000-01-01' + a, '%H:%M:%S.%f') || " + digits + ", b";
            case "TIMESTAMP" -> "strftime(a, '%Y-%m-%d %H:%M:%S.%f') || " + digits + ", coalesce(NULL::TIMESTAMP, b)";
            default ->
                "strftime(a, '%Y-%m-%d %H:%M:%S.%f') || " + digits
                        + " || strftime(a, '%z'), coalesce(NULL::TIMESTAMP, b)";
        };
        return syntax.build("cast_to_type(" + template + ")", time.micros, column);
    }

    /** Rewrites the parts of a call or a cast. */
    private JsonNode withMicroseconds(JsonNode tree) {
        if (!tree.has("class")) {
            return Trees.mapChildren(tree, this::withMicroseconds);
        }
        return time(tree).map(Time::micros).orElseGet(() -> rewrite(tree));
    }

    private static boolean castsToMicroseconds(JsonNode node) {
        return Trees.is(node, "CAST")
                && node.at("/type_expr/type_name").asText().matches("(?i)(date|time)(?!.*_ns).*")
                && node.at("/type_expr/children").isEmpty();
    }

    private boolean hasTime(List<JsonNode> operands) {
        return operands.stream().anyMatch(operand -> time(operand).isPresent());
    }

    private Optional<Time> time(JsonNode tree) {
        String function = Trees.function(tree);
        List<JsonNode> terms = Trees.arguments(tree);
        if (terms.size() == 2 && (function.equals("+") || function.equals("-")) && isInterval(terms.get(1))) {
            return time(terms.get(0))
                    .map(time -> new Time(
                            time.type,
                            syntax.build("a " + function + " b", time.micros, rewrite(terms.get(1))),
                            time.nanos));
        }
        return syntax.parameter(tree).filter(Parameter::hasNanoseconds).map(this::split);
    }

    private Time split(Parameter parameter) {
        Matcher parts = TEXT.matcher(parameter.text());
        if (!parts.matches()) {
            throw new IllegalStateException("the time " + parameter.text() + " has no nanoseconds");
        }
        String type = parameter.type().replace("_NS", "");
        String micros = parts.group(1) + (type.equals("TIMESTAMPTZ") ? "+00" : "");
        return new Time(
                type,
                syntax.build(Sql.cast(Sql.text(micros), type)),
                Integer.parseInt((parts.group(2) + "00").substring(0, 3)));
    }

    private boolean isInterval(JsonNode tree) {
        return Trees.function(tree).matches("to_\\w+s|\\*")
                || tree.at("/type_expr/type_name").asText().equalsIgnoreCase("INTERVAL")
                || syntax.parameter(tree)
                        .filter(value -> value.type().equals("INTERVAL"))
                        .isPresent();
    }
}
