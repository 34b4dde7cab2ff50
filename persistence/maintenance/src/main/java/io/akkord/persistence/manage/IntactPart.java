package io.akkord.persistence.manage;

import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.HistoryVerifier;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;

/** The events of a damaged history that a repair can keep. */
final class IntactPart {

    /** Hands over what is stored of an id. */
    interface Entries {
        void forEach(String persistenceId, Consumer<JournalEntry> consumer);
    }

    private IntactPart() {}

    /**
     * The place of the last event to be kept.
     *
     * @throws JournalUnavailableException if an event up to it is missing or damaged
     */
    static <E> ChainPosition require(Entries stored, String persistenceId, EventSchema<E> schema, long last) {
        HistoryVerifier<E> verifier = new HistoryVerifier<>(persistenceId, schema, null);
        try {
            stored.forEach(persistenceId, entry -> {
                if (entry.sequenceNumber() <= last) {
                    verifier.next(entry);
                }
            });
        } catch (UncheckedIOException e) {
            verifier.fail(e);
        }
        Optional<Damage> damage = verifier.damage();
        long intact =
                damage.map(found -> found.number() - 1).orElse(verifier.head().number());
        if (intact != last) {
            throw new JournalUnavailableException("events 1 to " + last + " of " + persistenceId
                    + " cannot be kept, only " + intact + " are intact"
                    + damage.map(found -> ": " + found.what()).orElse("") + "; keep at most those");
        }
        return verifier.head();
    }
}
