package io.akkord.persistence.leveldb;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.PersistentRepr;
import akka.stream.javadsl.Source;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.persistence.store.PagedReadJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import scala.jdk.javaapi.FutureConverters;

/** The queries of a running {@link LevelDbJournal}. They see all that was given to be written before. */
public final class LevelDbReadJournal extends PagedReadJournal {

    private static final int PAGE = 64;

    /** A journal that has stopped does not answer. */
    private static final long PATIENCE_SECONDS = 120;

    private final LevelDbIndex jobs;

    public LevelDbReadJournal(ExtendedActorSystem system) {
        this.jobs = new LevelDbIndex(LevelDbJournal.of(system));
    }

    private <T> CompletionStage<T> ask(LevelDbIndex.Work<T> work) {
        return Delays.orTimeout(jobs.run(work).toCompletableFuture(), PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    protected CompletionStage<List<PersistentRepr>> page(String id, long from, long to) {
        List<PersistentRepr> page = new ArrayList<>();
        return ask((journal, keys) -> {
                    journal.writeWaitingOf(id);
                    return journal.doAsyncReplayMessages(id, from, to, PAGE, page::add);
                })
                .thenCompose(FutureConverters::asJava)
                .thenApply(done -> page);
    }

    @Override
    protected Optional<Long> next(List<PersistentRepr> page, long to) {
        return page.size() == PAGE
                ? Optional.of(page.get(PAGE - 1).sequenceNr() + 1).filter(next -> next <= to)
                : Optional.empty();
    }

    @Override
    public Source<String, NotUsed> currentPersistenceIds() {
        return Source.lazyCompletionStage(() -> ask((journal, keys) -> {
                    journal.writeWaiting();
                    return List.copyOf(journal.numbers().ids());
                }))
                .mapConcat(ids -> ids);
    }
}
