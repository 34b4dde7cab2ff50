package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives each row aggregates of other partitions, such as the number of rows before its own partition. One stage reduces each
 * partition to a row, and one task collects those. The input is read twice, so it must be {@linkplain #repeatable repeatable}.
 */
public final class Summaries {
    /** The partitions that are aggregated, relative to that of the row. */
    public enum Extent {
        BEFORE("%s < %s"),
        AFTER("%s > %s"),
        ALL("true");

        private final String condition;

        Extent(String condition) {
            this.condition = condition;
        }
    }

    /** The number of the task. It is that of the partition only until a union places other tasks before it. */
    public static final Expression TASK = Expression.text("CAST(getvariable('partition') AS BIGINT)");

    private final Stages stages;
    private final Fragment rows;
    private final Partials partials;
    private final Map<Extent, Map<Field, Expression>> wanted = new TreeMap<>();

    public Summaries(Stages stages, Fragment rows) {
        this.stages = stages;
        this.rows = rows;
        this.partials = new Partials(stages, rows);
    }

    /** Returns the same rows such that several stages can read them, cheaply and with the same result. */
    public static Fragment repeatable(Stages stages, Fragment input) {
        return isRepeatable(input) ? input : stages.cut(input);
    }

    static boolean isRepeatable(Fragment input) {
        return input.rereadBytes() <= 2 * input.bytes();
    }

    /** Asks for an aggregate that has parts, and returns the name of its field. */
    public String of(Extent extent, Aggregate call) {
        return ask(extent, partials.merge(call));
    }

    /** Asks for the sum of a number that each partition computes. */
    public String total(Extent extent, String aggregate) {
        return ask(extent, Sql.cast("coalesce(sum(" + partials.part(Expression.text(aggregate)) + "), 0)", "BIGINT"));
    }

    private String ask(Extent extent, String merge) {
        Field field = stages.fields().fresh("carry");
        wanted.computeIfAbsent(extent, any -> new LinkedHashMap<>()).put(field, Expression.text(merge));
        return field.sql();
    }

    /**
     * Adds the fields that were asked for. A task learns the number of its partition from its own summary.
     *
     * @param target has the partitions of the input
     */
    public Fragment attachTo(Fragment target) {
        if (wanted.isEmpty()) {
            return target;
        }
        Field partition = stages.fields().fresh("partition");
        Map<Field, Expression> values = new LinkedHashMap<>(Map.of(partition, TASK));
        values.putAll(partials.parts());
        Fragment summary = rows.select(values, "GROUP BY ()").expecting(rows.partitions());
        StoredTable each = stages.store(summary);
        // The collection is kept durably, so that all tasks see the same rounding and the same random numbers.
        StoredTable all =
                stages.store(stages.read(each, summary.fields()).rereadBy(1).byPartition(Determinism.NONE));
        Fragment result = target;
        for (Map.Entry<Extent, Map<Field, Expression>> same : wanted.entrySet()) {
            Field own = stages.fields().fresh("own");
            result = result.beside(stages.read(all, summary.fields())
                    .rereadBy(rows.partitions())
                    .beside(stages.read(each, List.of(own)))
                    .select(same.getValue(), "WHERE " + same.getKey().condition.formatted(partition.sql(), own.sql())));
        }
        return result.byPartition(Determinism.SAME_ORDER);
    }
}
