package io.akkord.persistence.leveldb;

import akka.actor.ActorRef;
import akka.actor.NoSerializationVerificationNeeded;
import io.akkord.api.GraphId;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.StoredName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * The index of graphs in a running LevelDB journal. The journal's actor does the work, so everything happens in the order
 * in which it was asked for, also in relation to the events.
 */
final class LevelDbIndex implements GraphIndex {

    /** Something to do in the journal's thread. */
    interface Work<T> {
        T with(LevelDbJournal journal, IndexKeys keys) throws IOException;
    }

    /** The message that carries it there. */
    record Job<T>(Work<T> work, CompletableFuture<T> done) implements NoSerializationVerificationNeeded {

        void runIn(LevelDbJournal journal) {
            try {
                done.complete(work.with(journal, new IndexKeys(journal.leveldb())));
            } catch (IOException | UncheckedIOException | DBException e) {
                done.completeExceptionally(new IndexUnusableException(
                        "the index of the journal " + journal.leveldbDir() + " cannot be used: " + e.getMessage()
                                + "; run: akkord journal verify",
                        e));
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        }
    }

    private final ActorRef actor;

    LevelDbIndex(ActorRef actor) {
        this.actor = actor;
    }

    private <T> CompletionStage<T> run(Work<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        actor.tell(new Job<>(work, done), ActorRef.noSender());
        return done;
    }

    /** Runs a change of one graph, if its history ends at this event. */
    private CompletionStage<Void> change(GraphId graph, long lastEvent, Work<?> change) {
        return run((journal, keys) -> {
                    if (journal.lastEvent(GraphHistories.idOf(graph)) != lastEvent) {
                        throw new HistoryChangedException(GraphHistories.idOf(graph), lastEvent);
                    }
                    return change.with(journal, keys);
                })
                .thenRun(() -> {});
    }

    private static <T> T write(LevelDbJournal journal, boolean isDurable, Function<WriteBatch, T> changes)
            throws IOException {
        try (WriteBatch batch = journal.leveldb().createWriteBatch()) {
            T result = changes.apply(batch);
            journal.leveldb().write(batch, isDurable ? journal.leveldbWriteOptions() : new WriteOptions());
            return result;
        }
    }

    @Override
    public CompletionStage<Optional<StoredName>> name(GraphId graph) {
        return run((journal, keys) -> keys.name(graph.key()));
    }

    @Override
    public CompletionStage<Void> keepName(StoredName name, long lastEvent) {
        return change(
                GraphId.ofKey(name.key()),
                lastEvent,
                (journal, keys) -> write(journal, true, batch -> {
                    IndexKeys.put(batch::put, name);
                    return name;
                }));
    }

    @Override
    public CompletionStage<Void> freeName(GraphId graph) {
        return run((journal, keys) -> {
                    Optional<StoredName> name = keys.name(graph.key());
                    return name.isPresent()
                            && write(journal, true, batch -> {
                                IndexKeys.delete(batch, name.get());
                                return true;
                            });
                })
                .thenRun(() -> {});
    }

    @Override
    public CompletionStage<Integer> expireNames(long beforeMillis, int most) {
        return run((journal, keys) -> write(journal, false, batch -> keys.expire(batch, beforeMillis, most)));
    }

    @Override
    public CompletionStage<List<StoredName>> names(String behind, int most) {
        return run((journal, keys) -> {
            List<StoredName> page = new ArrayList<>();
            keys.names(behind, name -> page.add(name) && page.size() < most);
            return page;
        });
    }

    @Override
    public CompletionStage<Void> rest(GraphId graph, long lastEvent, byte[] entry) {
        return change(
                graph,
                lastEvent,
                (journal, keys) -> write(journal, false, batch -> {
                    IndexKeys.put(batch::put, graph.key(), new IndexKeys.Entry(lastEvent, entry));
                    return entry;
                }));
    }

    @Override
    public CompletionStage<Map<GraphId, byte[]>> resting(List<GraphId> graphs) {
        return run((journal, keys) -> {
            journal.writeWaiting();
            Map<GraphId, byte[]> found = new HashMap<>();
            graphs.forEach(graph -> keys.entry(graph.key())
                    .filter(entry -> entry.lastEvent() == journal.numbers().lastEvent(GraphHistories.idOf(graph)))
                    .ifPresent(entry -> found.put(graph, entry.bytes())));
            return found;
        });
    }

    @Override
    public CompletionStage<Void> erased(GraphId graph, long lastEvent, boolean wholly) {
        return change(graph, lastEvent, (journal, keys) -> {
            write(journal, false, batch -> {
                IndexKeys.deleteEntry(batch, graph.key());
                return graph;
            });
            if (wholly) {
                journal.numbers().drop(GraphHistories.idOf(graph), lastEvent);
            }
            return graph;
        });
    }
}
