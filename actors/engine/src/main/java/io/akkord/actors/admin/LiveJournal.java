package io.akkord.actors.admin;

import akka.actor.typed.ActorSystem;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import akka.stream.javadsl.Sink;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.GraphId;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.RecordDecoder;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.JournalBackend;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;

/** Reads the journal of a running coordinator, beside those who write it. For any thread. */
public record LiveJournal(ActorSystem<?> system, JournalBackend backend) {

    /** Half of what a message may have. */
    private static final int PAGE_BYTES = 256 * 1024;

    private static final int PAGE_IDS = 2000;

    /** A stretch always fits in one read of Akka's, as {@link io.akkord.actors.inline.JournalInlineResults} says. */
    private static final int LONGEST_STRETCH = 64;

    CompletionStage<AdminReply> histories(String behind) {
        long now = System.currentTimeMillis();
        return Stages.detach(PersistenceQuery.get(system)
                        .getReadJournalFor(CurrentPersistenceIdsQuery.class, backend.readJournal())
                        .currentPersistenceIds()
                        .filter(id -> id.compareTo(behind) > 0)
                        .runWith(Sink.seq(), system))
                .thenApply(ids -> new AdminReply.Histories(
                        ids.stream().sorted().limit(PAGE_IDS).toList(), ids.size() > PAGE_IDS, now));
    }

    static CompletionStage<AdminReply> names(GraphIndex index, String behind) {
        return index.names(behind, PAGE_IDS).thenApply(names -> {
            int count = 0;
            for (int bytes = 0; count < names.size() && bytes < PAGE_BYTES / 2; count++) {
                bytes += names.get(count).key().length() + names.get(count).record().length;
            }
            return new AdminReply.Names(List.copyOf(names.subList(0, count)));
        });
    }

    /** Where a stretch is empty its events were deleted, and the first that is left is looked for. */
    CompletionStage<AdminReply> events(AdminCommand.ReadEvents wanted) {
        int count = Math.clamp(wanted.count(), 1, LONGEST_STRETCH);
        return read(wanted.history(), wanted.from(), Math.min(wanted.last(), wanted.from() + count - 1), count)
                .thenCompose(events -> events.isEmpty()
                        ? read(wanted.history(), wanted.from(), wanted.last(), 1)
                        : CompletableFuture.completedStage(events))
                .thenApply(events -> page(events, wanted));
    }

    private static AdminReply page(List<EventEnvelope> events, AdminCommand.ReadEvents wanted) {
        List<AdminReply.Piece> pieces = new ArrayList<>();
        int room = PAGE_BYTES;
        for (int i = 0; i < events.size() && room > 0; i++) {
            EventEnvelope event = events.get(i);
            byte[] record = ((JournalRecord) event.event()).bytes();
            int from = event.sequenceNr() == wanted.from() ? wanted.offset() : 0;
            int to = Math.min(record.length, from + room);
            pieces.add(new AdminReply.Piece(
                    event.sequenceNr(), event.timestamp(), Arrays.copyOfRange(record, from, to), to < record.length));
            room -= to - from;
        }
        return new AdminReply.Events(pieces);
    }

    /** When the first life of a graph began; 0 if that event was deleted. Before it stands at most the end of an earlier graph. */
    CompletionStage<Long> beganMillis(String history) {
        return read(history, 1, 1, 1)
                .thenCompose(first ->
                        first.isEmpty() ? read(history, 1, Long.MAX_VALUE, 2) : CompletableFuture.completedStage(first))
                .thenApply(LiveJournal::beganMillis);
    }

    private static long beganMillis(List<EventEnvelope> first) {
        for (EventEnvelope envelope : first) {
            GraphEvent event = RecordDecoder.decode((JournalRecord) envelope.event(), GraphEventSchema.INSTANCE);
            switch (event) {
                case GraphEvent.GraphPruned _ -> {}
                case GraphEvent.EpochStarted _ -> {
                    return envelope.timestamp();
                }
                case GraphEvent.EventsLost _,
                        GraphEvent.TimelineEntered _,
                        GraphEvent.ResultsCarried _,
                        GraphEvent.GraphRestated _,
                        GraphEvent.RunBegan _,
                        GraphEvent.RunRequested _,
                        GraphEvent.RunInherited _,
                        GraphEvent.OfSubmission _,
                        GraphEvent.OfAttempt _,
                        GraphEvent.OfIntervention _,
                        GraphEvent.OfResult _,
                        GraphEvent.OfWorker _,
                        GraphEvent.OfCall _,
                        GraphEvent.OfChoice _,
                        GraphEvent.OfWait _,
                        GraphEvent.OfCode _,
                        GraphEvent.OfControl _,
                        GraphEvent.OfEnd _,
                        GraphEvent.OfSchedule _ -> {
                    return 0;
                }
            }
        }
        return 0;
    }

    private CompletionStage<List<EventEnvelope>> read(String history, long from, long to, int most) {
        return Stages.detach(PersistenceQuery.get(system)
                .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, backend.readJournal())
                .currentEventsByPersistenceId(history, from, to)
                .take(most)
                .runWith(Sink.seq(), system));
    }

    /** Gives the time of a graph's first event, or 0 if that cannot be read. */
    public void readBeginning(GraphId graph, LongConsumer wallMillis) {
        beganMillis(GraphHistories.idOf(graph)).exceptionally(unreadable -> 0L).thenAccept(wallMillis::accept);
    }
}
