package io.akkord.persistence.manage;

import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalUnavailableException;
import java.util.Set;

/**
 * Ends the history of one id in a database behind an event that is intact, after a user has decided to do without the rest.
 * What is given up is copied to the table {@code given_up_events} beside the journal's. No coordinator may use it meanwhile.
 */
public final class DatabaseRepair {

    private DatabaseRepair() {}

    /**
     * Keeps events 1 to {@code last}; 0 forgets the id's whole history, and a graph's entry in the catalogue. The catalogue
     * then has every graph of which there are events, whatever it has lost.
     *
     * @throws JournalUnavailableException if coordinators use the journal, if it cannot be read or written, or if an event up to
     *     {@code last} is missing or damaged
     */
    public static <E> void keep(PostgresAccess access, String persistenceId, EventSchema<E> schema, long last) {
        try (PostgresEdit edit = PostgresEdit.open(access)) {
            IntactPart.require(edit.histories()::forEachStored, persistenceId, schema, last);
            edit.giveUp(persistenceId, last);
            if (persistenceId.equals(CatalogueHistory.ID)) {
                CatalogueHistory catalogue = CatalogueHistory.upTo(edit.histories(), last);
                put(edit, catalogue, Set.of(), GraphCensus.of(edit.histories()).graphs());
            } else if (last == 0
                    && GraphHistories.isGraph(persistenceId)
                    && edit.histories().persistenceIds().contains(CatalogueHistory.ID)) {
                put(
                        edit,
                        CatalogueHistory.read(edit.histories()),
                        Set.of(GraphHistories.graphOf(persistenceId).value()),
                        Set.of());
            }
            edit.apply();
        }
    }

    private static void put(PostgresEdit edit, CatalogueHistory catalogue, Set<String> without, Set<String> with) {
        edit.put(CatalogueHistory.ID, catalogue.changed(without, with, System.currentTimeMillis()), catalogue.end());
    }
}
