package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A call of an aggregate function.
 *
 * @param function its name; empty for GROUPING
 * @param filter the condition of its FILTER clause, or {@link Expression#TRUE}
 * @param isOrdered whether it has an ORDER BY of its own
 * @param result stands for its value
 */
public record Aggregate(
        String function,
        List<Expression> arguments,
        Expression filter,
        boolean isDistinct,
        boolean isOrdered,
        Expression call,
        Field result) {
    /** Functions whose partial results are merged in the same way. */
    enum Family {
        GROUPING(""),
        COUNT("count count_star regr_count"),
        SUM("sum count_if countif"),
        /** They give the same for a value that comes twice, and for their own results. */
        IDEMPOTENT("min max bool_and bool_or bit_and bit_or"),
        /** They merge their own results. */
        ASSOCIATIVE("bit_xor product any_value"),
        POSITIONAL("first arbitrary last"),
        ARG_EXTREME("arg_min argmin min_by arg_min_null arg_min_nulls_last"
                + " arg_max argmax max_by arg_max_null arg_max_nulls_last"),
        /** The engine exports their states, which are small, and combines them as it does those of its own threads. */
        STATE("avg mean favg fsum kahan_sum sumkahan stddev stddev_samp stddev_pop variance var_samp var_pop sem"
                + " skewness kurtosis kurtosis_pop corr covar_pop covar_samp regr_avgx regr_avgy regr_intercept"
                + " regr_r2 regr_slope regr_sxx regr_sxy regr_syy approx_count_distinct decimal_average"),
        /** The same, with a constant as the second argument. Combined states of approx_top_k can lose its best value. */
        SKETCH("approx_quantile"),
        QUANTILE("median quantile quantile_cont quantile_disc mad"),
        OTHER("list string_agg");

        private final Set<String> functions;

        Family(String functions) {
            this.functions = Set.of(functions.split(" "));
        }
    }

    /** Exact for all but floating-point numbers. */
    private static final Set<String> ADDING = Set.of("sum", "avg", "mean");

    /** Returns a call without DISTINCT and ORDER BY. */
    public static Aggregate of(String function, List<Expression> arguments, Expression filter, Field result) {
        return new Aggregate(
                function, arguments, filter, false, false, written(function, "", arguments, filter), result);
    }

    /** @param quantifier {@code "DISTINCT "} or nothing */
    public static Expression written(
            String function, String quantifier, List<Expression> arguments, Expression filter) {
        String call = function + "(" + quantifier + Sql.list(arguments, Expression::sql) + ")";
        return Expression.around(
                filter.equals(Expression.TRUE) ? call : call + " FILTER (" + filter.sql() + ")",
                Stream.concat(arguments.stream(), Stream.of(filter)).toList());
    }

    Family family() {
        return familyOf(function);
    }

    private static Family familyOf(String function) {
        return Stream.of(Family.values())
                .filter(family -> family.functions.contains(function))
                .findFirst()
                .orElse(Family.OTHER);
    }

    /** Whether the order of its rows may decide which values a function gives, and not only how it rounds. */
    public static boolean choosesByOrder(String function) {
        return switch (familyOf(function)) {
            case POSITIONAL, ARG_EXTREME, OTHER -> true;
            default -> function.equals("any_value");
        };
    }

    boolean isGrouping() {
        return function.isEmpty();
    }

    boolean isIdempotent() {
        return family() == Family.IDEMPOTENT && arguments.size() == 1;
    }

    boolean ignoresDuplicates() {
        return !call.isVolatile() && (isDistinct || isIdempotent() || isGrouping());
    }

    /** Whether its value follows from partial results for any parts of a group, given in their order. */
    boolean hasParts() {
        return !isOrdered && (!isDistinct || isIdempotent()) && hasMerge();
    }

    /** Whether it has DISTINCT, and its value follows from partial results for disjoint sets of arguments. */
    boolean hasPartsByValue() {
        return isDistinct && !isIdempotent() && arguments.size() == 1 && hasMerge() && !dependsOnOrder();
    }

    private boolean hasMerge() {
        return switch (family()) {
            case QUANTILE, OTHER -> false;
            case POSITIONAL, ARG_EXTREME, IDEMPOTENT, SKETCH ->
                isIdempotent() || (!call.isVolatile() && hasConstantOption());
            default -> true;
        };
    }

    /** Whether an argument such as the length of the resulting list is the same for all rows. */
    private boolean hasConstantOption() {
        int values = family() == Family.ARG_EXTREME ? 2 : 1;
        return arguments.stream()
                .skip(values)
                .allMatch(option -> option.fields().isEmpty());
    }

    public boolean dependsOnOrder() {
        return switch (family()) {
            case QUANTILE -> false;
            case POSITIONAL, ARG_EXTREME, SKETCH, OTHER -> true;
            default -> isOrdered || function.equals("any_value");
        };
    }

    /** Whether its last digits depend on the order in which its rows are added. */
    boolean rounds(Supplier<List<String>> argumentTypes) {
        return ADDING.contains(function)
                ? Set.of("DOUBLE", "FLOAT").containsAll(argumentTypes.get())
                : (function.equals("product") || (family() == Family.STATE && !isCount()));
    }

    boolean isCount() {
        return family() == Family.COUNT || function.equals("approx_count_distinct");
    }

    boolean needsAllRows() {
        return !hasParts() && !hasPartsByValue();
    }
}
