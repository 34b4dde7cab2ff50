package io.akkord.persistence.store;

import akka.NotUsed;
import akka.japi.Pair;
import akka.persistence.PersistentRepr;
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

/** The two queries of Akka Persistence that Akkord uses, in the Java API only. Akka creates a subclass from the settings. */
public abstract class PagedReadJournal
        implements ReadJournalProvider, CurrentEventsByPersistenceIdQuery, CurrentPersistenceIdsQuery {

    /** The first events of a history between two numbers, both included. */
    protected abstract CompletionStage<List<PersistentRepr>> page(String id, long from, long to);

    /** Where the next page begins; empty if this was the last one. */
    protected abstract Optional<Long> next(List<PersistentRepr> page, long to);

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(String id, long from, long to) {
        return paged(from, next -> page(id, next, to), page -> next(page, to))
                .map(event -> new EventEnvelope(
                        Offset.sequence(event.sequenceNr()),
                        id,
                        event.sequenceNr(),
                        event.payload(),
                        event.timestamp()));
    }

    /** Reads each page when the stream demands it. */
    protected static <K, T> Source<T, NotUsed> paged(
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
    public PagedReadJournal javadslReadJournal() {
        return this;
    }

    @Override
    public ReadJournal scaladslReadJournal() {
        return new ReadJournal() {};
    }
}
