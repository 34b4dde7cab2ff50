package io.akkord.persistence.postgres;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.japi.Pair;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.ReadJournalProvider;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import akka.persistence.query.scaladsl.ReadJournal;
import akka.stream.javadsl.Source;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The two queries of Akka Persistence that Akkord uses, in the Java API only. Akka creates it from the settings. */
public final class PostgresReadJournal
        implements ReadJournalProvider, CurrentEventsByPersistenceIdQuery, CurrentPersistenceIdsQuery {

    private final EventTable events;

    public PostgresReadJournal(ExtendedActorSystem system) {
        this.events = PostgresDatabase.of(system).events();
    }

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(String id, long from, long to) {
        return paged(from, next -> events.page(id, next, to, EventTable.PAGE), page -> EventTable.next(page, to))
                .map(event -> new EventEnvelope(
                        Offset.sequence(event.sequenceNr()),
                        id,
                        event.sequenceNr(),
                        event.payload(),
                        event.timestamp()));
    }

    @Override
    public Source<String, NotUsed> currentPersistenceIds() {
        return paged("", events::ids, page -> page.stream().reduce((earlier, later) -> later));
    }

    /** Reads each page when the stream demands it. */
    private static <K, T> Source<T, NotUsed> paged(
            K first, Function<K, CompletionStage<List<T>>> read, Function<List<T>, Optional<K>> next) {
        return Source.<Optional<K>, List<T>>unfoldAsync(
                        Optional.of(first),
                        key -> key.isEmpty()
                                ? CompletableFuture.completedFuture(Optional.empty())
                                : read.apply(key.get())
                                        .thenApply(page -> Optional.of(Pair.create(next.apply(page), page))))
                .mapConcat(page -> page);
    }

    @Override
    public PostgresReadJournal javadslReadJournal() {
        return this;
    }

    @Override
    public ReadJournal scaladslReadJournal() {
        return new ReadJournal() {};
    }
}
