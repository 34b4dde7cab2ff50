package io.akkord.persistence.schema;

import io.akkord.api.internal.OldData;
import io.akkord.core.supervisor.event.GraphEvent;
import org.jspecify.annotations.Nullable;

/**
 * The journal of one graph: every {@link GraphEvent} under its own type name.
 *
 * <p>A new fact is a record and its line in {@code addTo}, in one of the classes below. To change a fact: add a record of the
 * next version beside the old one, move {@code writes} there, move the old one with {@code reads} to the module
 * for old data, and add golden files. Golden files of older versions are never touched.
 */
public final class GraphEventSchema {

    public static final EventSchema<GraphEvent> INSTANCE =
            withCommonEvents(new SchemaTable<>(GraphEventSchema::completeOnce));

    /** A program starts sooner if the other events are loaded on first use. A holder class would stay unusable if the heap were full then. */
    private static volatile @Nullable SchemaTable<GraphEvent> complete;

    private GraphEventSchema() {}

    private static SchemaTable<GraphEvent> completeOnce() {
        SchemaTable<GraphEvent> table = complete;
        if (table == null) {
            table = complete();
            complete = table;
        }
        return table;
    }

    private static SchemaTable<GraphEvent> withCommonEvents(SchemaTable<GraphEvent> table) {
        GraphFactsV1.addTo(table);
        GraphFactsV4.addTo(table);
        TaskFactsV1.addTo(table);
        WorkerFactsV1.addTo(table);
        return table;
    }

    private static SchemaTable<GraphEvent> complete() {
        SchemaTable<GraphEvent> table = withCommonEvents(new SchemaTable<>());
        OldData.find(OldEvents.class).ifPresent(old -> old.addTo(table));
        CodeFactsV1.addTo(table);
        CallFactsV1.addTo(table);
        LossFactsV1.addTo(table);
        RestatementsV1.addTo(table);
        FutureFactsV1.addTo(table);
        WaitFactsV1.addTo(table);
        ReplayFactsV1.addTo(table);
        WorkflowFactsV1.addTo(table);
        PauseFactsV1.addTo(table);
        ScheduleFactsV1.addTo(table);
        DeathFactsV1.addTo(table);
        return table;
    }
}
