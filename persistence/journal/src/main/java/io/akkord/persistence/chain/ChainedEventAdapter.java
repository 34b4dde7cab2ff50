package io.akkord.persistence.chain;

import akka.persistence.typed.EventAdapter;
import akka.persistence.typed.EventSeq;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.schema.SchemaException;
import io.akkord.persistence.schema.StoredBody;
import java.util.IdentityHashMap;
import java.util.Optional;

/**
 * Links events on their way into the journal and verifies them on their way out.
 *
 * <p>It has state, which is sound because of how Akka's event-sourced behaviors work: {@code fromJournal} is called once
 * for each stored event in the order of replay; {@code toJournal} is called once for each event in the order of
 * persisting, on the entity's own thread, and no command is handled until the journal has confirmed. If persisting
 * fails the entity stops. So the adapter must be made anew for every incarnation: inside {@code Behaviors.setup}, with no
 * supervision that restarts around it. A second replay on the same adapter is refused.
 *
 * <p>Events are checked before they are decoded. The first finding ends the history: that event and all after it come out
 * as nothing, and {@link #damage} says why. The entity asks for it when recovery has completed.
 *
 * @param <E> the entity's events
 */
public final class ChainedEventAdapter<E> extends EventAdapter<E, JournalRecord> {

    private final EventSchema<E> schema;
    private final Chain chain;
    private final Runnable beforeWriting;
    private final IdentityHashMap<E, StoredBody> encoded = new IdentityHashMap<>(8);

    /** @param beforeWriting returns when an event may be written; called for each */
    ChainedEventAdapter(EventSchema<E> schema, Chain chain, Runnable beforeWriting) {
        this.schema = schema;
        this.chain = chain;
        this.beforeWriting = beforeWriting;
    }

    /** What ended the history before its time. */
    public Optional<Damage> damage() {
        return chain.damage();
    }

    /**
     * Encodes an event that is about to be persisted, and keeps the bytes for {@link #toJournal}. An exception from here
     * leaves the chain unchanged, whereas one from {@code toJournal} stops the entity.
     *
     * @throws SchemaException or any other exception of the schema, if the event cannot be encoded
     */
    public void encodeAhead(E event) {
        encoded.put(event, schema.encode(event));
    }

    /** The number that the event got is one more than the last: Akka's sequence number. */
    @Override
    public JournalRecord toJournal(E event) {
        beforeWriting.run();
        StoredBody body = encoded.remove(event);
        return chain.append(body == null ? schema.encode(event) : body);
    }

    /** Empty: the record itself names its type. */
    @Override
    public String manifest(E event) {
        return "";
    }

    @Override
    public EventSeq<E> fromJournal(JournalRecord record, String manifest) {
        return chain.accept(record).flatMap(this::decode).map(EventSeq::single).orElseGet(EventSeq::empty);
    }

    private Optional<E> decode(StoredBody body) {
        try {
            return Optional.of(schema.decode(body));
        } catch (SchemaException e) {
            chain.failUnreadable(e);
            return Optional.empty();
        }
    }
}
