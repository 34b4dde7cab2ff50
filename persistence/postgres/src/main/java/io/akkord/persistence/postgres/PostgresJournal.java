package io.akkord.persistence.postgres;

import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.japi.AsyncWriteJournal;
import io.akkord.api.Results;
import io.akkord.persistence.chain.DirectWrite;
import io.akkord.persistence.store.HistoryChangedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import scala.PartialFunction;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.runtime.BoxedUnit;

/** The journal plugin for PostgreSQL. Akka creates it from the settings, and it delegates to {@link PostgresDatabase}. */
public final class PostgresJournal extends AsyncWriteJournal {

    private final PostgresDatabase database = PostgresDatabase.of(context().system());
    private final ExecutionContext dispatcher = context().dispatcher();

    @Override
    public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
        DirectWrite.of(message).ifPresentOrElse(this::write, () -> super.aroundReceive(receive, message));
    }

    /** The timeouts of the pool and of its sockets limit the time. */
    private void write(DirectWrite write) {
        database.append(ChainedWrite.of(write.events())).whenComplete((done, error) -> {
            if (error == null) {
                write.succeeded();
            } else if (Results.causeOf(error) instanceof HistoryChangedException exists) {
                write.rejected(exists);
            } else {
                write.failed(Results.causeOf(error));
            }
        });
    }

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        List<Optional<Exception>> rejections = new ArrayList<>();
        CompletionStage<?> written = CompletableFuture.completedFuture(true);
        for (AtomicWrite write : writes) {
            written = written.thenCombine(
                    database.append(ChainedWrite.of(write)).handle((done, error) -> rejection(error)),
                    (earlier, rejection) -> rejections.add(rejection));
        }
        return toScala(written.thenApply(all -> rejections));
    }

    /** A history that exists already is no fault of the journal. Akka's circuit breaker does not count a rejection. */
    private static Optional<Exception> rejection(@Nullable Throwable error) {
        if (error == null) {
            return Optional.empty();
        }
        if (Results.causeOf(error) instanceof HistoryChangedException exists) {
            return Optional.of(exists);
        }
        throw new CompletionException(Results.causeOf(error));
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
        return toScala(database.highestSequenceNumber(id));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String id, long from, long to, long max, Consumer<PersistentRepr> entity) {
        return toScala(database.events().page(id, from, to, max))
                .flatMap(
                        page -> {
                            page.forEach(entity);
                            return EventTable.next(page, to)
                                    .map(next -> doAsyncReplayMessages(id, next, to, max - page.size(), entity))
                                    .orElseGet(() -> Future.successful(null));
                        },
                        dispatcher);
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String id, long last) {
        return toScala(database.events().deleteTo(id, last));
    }

    /** Unlike Scala's own converter, this removes the wrapper from a failure. */
    static <T> Future<T> toScala(CompletionStage<T> stage) {
        Promise<T> promise = Promise.apply();
        stage.whenComplete((value, error) -> {
            if (error == null) {
                promise.success(value);
            } else {
                promise.failure(Results.causeOf(error));
            }
        });
        return promise.future();
    }
}
