package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Splits aggregates into partial results, which each partition computes, and the aggregates that merge those. */
final class Partials {
    private final Stages stages;
    private final Fragment input;
    private final Map<Expression, Field> parts = new LinkedHashMap<>();

    Partials(Stages stages, Fragment input) {
        this.stages = stages;
        this.input = input;
    }

    /** Returns the partial results that have been asked for, as aggregates of the input. */
    Map<Field, Expression> parts() {
        Map<Field, Expression> values = new LinkedHashMap<>();
        parts.forEach((value, field) -> values.put(field, value));
        return values;
    }

    /** Asks for a partial result, and returns the name of its field. */
    String part(Expression aggregate) {
        return parts.computeIfAbsent(aggregate, any -> stages.fields().fresh("part"))
                .sql();
    }

    /** Returns for the result of each call the aggregate that merges its partial results. */
    Map<Field, Expression> merges(List<Aggregate> calls) {
        Map<Field, Expression> merges = new LinkedHashMap<>();
        calls.forEach(call -> merges.put(call.result(), Expression.text(merge(call))));
        return merges;
    }

    /** @param call one that {@linkplain Aggregate#hasParts has parts} */
    String merge(Aggregate call) {
        String merged = switch (call.family()) {
            case GROUPING -> call.call().sql();
            case COUNT, SUM -> "sum(" + part(call.call()) + ")";
            case IDEMPOTENT -> call.isIdempotent() ? byItself(call) : extremes(call);
            case ASSOCIATIVE -> byItself(call);
            case POSITIONAL -> byItself(call) + ofPartsWithRows(call);
            case ARG_EXTREME -> argExtreme(call);
            case STATE, SKETCH -> byState(call);
            case QUANTILE, OTHER -> throw new IllegalArgumentException(call.function() + " has no parts");
        };
        String countType = call.function().equals("regr_count") ? "UINTEGER" : "BIGINT";
        return call.isCount() ? Sql.cast("coalesce(" + merged + ", 0)", countType) : merged;
    }

    private String byItself(Aggregate call) {
        return call.function() + "(" + part(call.call()) + ")";
    }

    /** A part without rows gives NULL, which must not be taken for the value of a row. */
    private String ofPartsWithRows(Aggregate call) {
        return " FILTER (" + part(Aggregate.written("count", "", List.of(), call.filter())) + " > 0)";
    }

    private String extremes(Aggregate call) {
        return "list_sort(%s, %s)[:%s]"
                .formatted(
                        concatenated(call.call()),
                        direction(call),
                        call.arguments().get(1).sql());
    }

    /** Each part gives its best argument, and the key by which that won. */
    private String argExtreme(Aggregate call) {
        List<Expression> arguments = new ArrayList<>(call.arguments());
        boolean keepsNull = call.function().contains("null");
        Expression counted = keepsNull
                ? call.filter()
                : Expression.text("(%s) AND (%s) IS NOT NULL"
                        .formatted(call.filter().sql(), arguments.get(0).sql()));
        if (arguments.size() == 2) {
            Expression key = Aggregate.written(isMax(call) ? "max" : "min", "", arguments.subList(1, 2), counted);
            return call.function() + "(" + part(call.call()) + ", " + part(key) + ")"
                    + (keepsNull ? ofPartsWithRows(call) : "");
        }
        arguments.set(0, arguments.get(1));
        Expression keys = Aggregate.written(call.function(), "", arguments, counted);
        return "list_select(%s, list_grade_up(%s, %s)[:%s])"
                .formatted(
                        concatenated(call.call()),
                        concatenated(keys),
                        direction(call),
                        arguments.get(2).sql());
    }

    private String concatenated(Expression lists) {
        return "flatten(list(%1$s) FILTER (%1$s IS NOT NULL))".formatted(part(lists));
    }

    private static boolean isMax(Aggregate call) {
        return call.function().contains("max");
    }

    private static String direction(Aggregate call) {
        return (isMax(call) ? "'DESC'" : "'ASC'") + ", 'NULLS LAST'";
    }

    /** A state is stored as a plain struct. That turns the NULL of some empty states into a struct of NULLs, which is undone. */
    private String byState(Aggregate call) {
        Expression state =
                Expression.around("struct_concat(" + call.call().sql() + " EXPORT_STATE)", List.of(call.call()));
        return "finalize(combine_aggr(to_aggregate_state(%s, %s, [%s]%s)))"
                .formatted(
                        "CASE WHEN struct_extract_at(%1$s, 1) IS NOT NULL THEN %1$s END".formatted(part(state)),
                        Sql.text(call.function()),
                        Sql.list(stages.types(input, call.arguments()), Sql::text),
                        call.family() == Aggregate.Family.SKETCH
                                ? ", [NULL, " + call.arguments().get(1).sql() + "]"
                                : "");
    }
}
