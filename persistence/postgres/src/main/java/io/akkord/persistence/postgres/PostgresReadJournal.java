package io.akkord.persistence.postgres;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.PersistentRepr;
import akka.stream.javadsl.Source;
import io.akkord.persistence.store.PagedReadJournal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The queries of a journal in PostgreSQL. */
public final class PostgresReadJournal extends PagedReadJournal {

    private final EventTable events;

    public PostgresReadJournal(ExtendedActorSystem system) {
        this.events = PostgresDatabase.of(system).events();
    }

    @Override
    protected CompletionStage<List<PersistentRepr>> page(String id, long from, long to) {
        return events.page(id, from, to, EventTable.PAGE);
    }

    @Override
    protected Optional<Long> next(List<PersistentRepr> page, long to) {
        return EventTable.next(page, to);
    }

    @Override
    public Source<String, NotUsed> currentPersistenceIds() {
        return paged("", events::ids, page -> page.stream().reduce((earlier, later) -> later));
    }
}
