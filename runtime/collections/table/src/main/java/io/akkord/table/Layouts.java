package io.akkord.table;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.plan.Layout;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.value.Names;
import java.util.List;

/** Makes tables that have the same rows in other partitions. */
final class Layouts {
    private Layouts() {}

    static Table repartitioned(Table table, int partitions, String... columns) {
        if (partitions < 1 || partitions > Stages.MOST_BUCKETS) {
            throw new IllegalArgumentException(
                    "the number of partitions is " + partitions + "; it must be between 1 and " + Stages.MOST_BUCKETS);
        }
        return with(table, new Layout(Names.requireDistinct(List.of(columns)), partitions, false));
    }

    static Table repartitioned(Table table, String... columns) {
        if (columns.length == 0) {
            throw new IllegalArgumentException("repartition needs a number of partitions or at least one column");
        }
        return with(table, new Layout(Names.requireDistinct(List.of(columns)), 0, false));
    }

    static Table forPartitionedWrite(Table table, List<String> columns) {
        return new Table(table.runner, table.relation.forPartitionedWrite(columns), table.heading);
    }

    /** Plans {@link #forPartitionedWrite}, unless the job has a plan without a layout, or its workflow does not record its collections. */
    static Query planPartitionedWrite(Table table, List<String> columns) {
        if (columns.isEmpty() || Recorded.cannotRecordCollections()) {
            return table.plan();
        }
        try {
            return forPartitionedWrite(table, columns).plan();
        } catch (GraphRejectedException otherContent) {
            // Any other cause of the rejection applies to this plan too.
            return table.plan();
        }
    }

    private static Table with(Table table, Layout layout) {
        return new Table(table.runner, table.relation.in(layout), table.heading);
    }
}
