package io.akkord.actors.admin;

import akka.actor.typed.ActorSystem;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.akkord.actors.inline.JournalInlineResults;
import io.akkord.api.GraphId;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.explain.Explainer;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.RecordDecoder;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains tasks of a live graph to clients, from what its journal holds by now. The journal is read and replayed apart
 * from the supervisor, which goes on meanwhile. For any thread.
 */
public final class JournalExplanations {

    /** Events that are read at a time: a stretch always fits in one read of Akka's, as {@link JournalInlineResults} says. */
    private static final long STRETCH = 64;

    private final ActorSystem<?> system;
    private final GraphId graph;
    private final SchedulerSettings settings;
    private final String readJournal;

    /** @param readJournal path of the settings by which Akka reads the journal */
    public JournalExplanations(ActorSystem<?> system, GraphId graph, SchedulerSettings settings, String readJournal) {
        this.system = system;
        this.graph = graph;
        this.settings = settings;
        this.readJournal = readJournal;
    }

    /**
     * Answers a client, from the events between the two given, both included.
     *
     * @param present what the supervisor knows beside them
     */
    public void explain(
            String task, long firstEvent, long lastEvent, Optional<String> present, Recipient<ClientReply> client) {
        if (graph.isTransient()) {
            client.tell(new ClientReply.ResultMissing(
                    "graph " + graph + " has durability none: without a journal nothing can be explained"));
            return;
        }
        CurrentEventsByPersistenceIdQuery journal =
                PersistenceQuery.get(system).getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, readJournal);
        String id = GraphHistories.idOf(graph);
        var _ = Stages.detach(Source.range(0, (int) ((lastEvent - firstEvent) / STRETCH))
                        .flatMapConcat(n -> journal.currentEventsByPersistenceId(
                                id, firstEvent + n * STRETCH, Math.min(lastEvent, firstEvent + (n + 1) * STRETCH - 1)))
                        .runWith(Sink.fold(new Reading(task, present), this::add), system))
                .whenComplete(
                        (reading, error) -> client.tell(reply(reading == null ? null : reading.explainer, error)));
    }

    /** What was read so far. */
    private final class Reading {
        final String task;
        final Optional<String> present;
        Explainer explainer;
        long last;

        Reading(String task, Optional<String> present) {
            this.task = task;
            this.present = present;
            this.explainer = begin();
        }

        Explainer begin() {
            Explainer begun = new Explainer(task, settings);
            present.ifPresent(begun::note);
            return begun;
        }
    }

    /** The supervisor may delete the oldest events meanwhile: then there is a gap, and the history begins behind it. */
    private Reading add(Reading reading, EventEnvelope envelope) {
        if (reading.last > 0 && envelope.sequenceNr() != reading.last + 1) {
            reading.explainer = reading.begin();
        }
        reading.last = envelope.sequenceNr();
        reading.explainer.accept(
                envelope.sequenceNr(),
                envelope.timestamp(),
                RecordDecoder.decode((JournalRecord) envelope.event(), GraphEventSchema.INSTANCE));
        return reading;
    }

    private ClientReply reply(@Nullable Explainer explainer, @Nullable Throwable error) {
        if (explainer == null) {
            return new ClientReply.Refused("the journal of graph " + graph + " could not be read: " + error);
        }
        return explainer
                .explanation()
                .<ClientReply>map(ClientReply.Explained::new)
                .orElseGet(() -> new ClientReply.ResultMissing(explainer.unknown(graph.value())));
    }
}
