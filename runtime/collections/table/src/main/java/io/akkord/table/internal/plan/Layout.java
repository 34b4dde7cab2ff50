package io.akkord.table.internal.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Repartitioning;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Asks for the same rows in other partitions. It travels as a comment in a {@link Definition.EachPartition} that changes nothing,
 * so that the planner of an earlier release still gives the right rows.
 *
 * @param keys the columns whose equal values belong together
 * @param partitions how many there are to be, or 0 if the size of the rows decides
 * @param isForFiles whether the rows of a large key may be divided, because the aim is only to write few files
 */
public record Layout(List<String> keys, int partitions, boolean isForFiles) {
    private static final String PREFIX = "FROM input -- layout ";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the layout that a query on each partition asks for. */
    public static Optional<Layout> of(String sql) {
        try {
            return sql.startsWith(PREFIX)
                    ? Optional.of(JSON.readValue(sql.substring(PREFIX.length()), Layout.class))
                    : Optional.empty();
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** JSON escapes line breaks, so no name can end the comment. */
    public String sql() {
        return PREFIX + JSON.valueToTree(this) + "\n";
    }

    Fragment apply(Fragment rows, List<Column> columns, Stages stages) {
        // A write that needs a missing column says so itself, and another fills it with NULL.
        List<Expression> values = keys.stream()
                .filter(key -> !isForFiles || Names.indexOf(key, Names.of(columns)) >= 0)
                .map(key -> Expression.of(rows.fields().get(Names.require(key, Names.of(columns), "the table"))))
                .toList();
        Repartitioning repartitioning = new Repartitioning(stages);
        if (isForFiles) {
            return values.isEmpty() ? rows : repartitioning.forFiles(rows, values);
        }
        return partitions == 0 ? stages.colocate(rows, values) : repartitioning.into(partitions, rows, values);
    }
}
