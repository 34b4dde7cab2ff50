package io.akkord.actors.entity;

import io.akkord.actors.node.NodeSettings;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.chain.KnownEnds;
import io.akkord.persistence.schema.EventSchema;

/** Opens the journals of entities. */
public final class EntityJournals {

    private EntityJournals() {}

    /**
     * The journal of one entity; for {@code Behaviors.setup}.
     *
     * @param ends what this node knows of a journal that it shares
     */
    public static <E> ChainedJournal<E> open(
            NodeSettings.Storage storage, String persistenceId, EventSchema<E> schema, KnownEnds ends) {
        return storage.backend().isShared()
                ? ChainedJournal.withoutMark(persistenceId, schema, ends)
                : ChainedJournal.open(persistenceId, schema, HighWaterMark.directoryBeside(storage.journal()));
    }
}
