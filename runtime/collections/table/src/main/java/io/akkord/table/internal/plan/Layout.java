package io.akkord.table.internal.plan;

import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Repartitioning;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.util.List;

/**
 * Asks for the same rows in other partitions.
 *
 * @param keys the columns whose equal values belong together
 * @param partitions how many there are to be, or 0 if the size of the rows decides
 * @param isForFiles whether the rows of a large key may be divided, because the aim is only to write few files
 */
public record Layout(List<String> keys, int partitions, boolean isForFiles) {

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
