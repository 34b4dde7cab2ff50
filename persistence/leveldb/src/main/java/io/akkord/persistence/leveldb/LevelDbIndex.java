package io.akkord.persistence.leveldb;

import akka.actor.ActorRef;
import akka.actor.NoSerializationVerificationNeeded;
import io.akkord.api.GraphId;
import io.akkord.persistence.leveldb.StoredHistories.Remnant;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.HistoryPage;
import io.akkord.persistence.store.IndexChanges;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.ReadFailures;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.store.Tombstone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * The index of graphs in a running LevelDB journal. The journal's actor does the work, so everything happens in the order
 * in which it was asked for, also in relation to the events of the same graph.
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
                done.complete(work.with(journal, new IndexKeys(journal.db())));
            } catch (IOException | UncheckedIOException | DBException e) {
                String message =
                        "the index of the journal " + journal.directory() + " cannot be used: " + e.getMessage();
                done.completeExceptionally(
                        ReadFailures.isDamage(e)
                                ? new IndexUnusableException(message + "; run: akkord journal verify", e)
                                : new JournalUnavailableException(message, e));
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        }
    }

    private final ActorRef actor;

    LevelDbIndex(ActorRef actor) {
        this.actor = actor;
    }

    <T> CompletionStage<T> run(Work<T> work) {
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
        try (WriteBatch batch = journal.db().createWriteBatch()) {
            T result = changes.apply(batch);
            journal.numbers().commit(batch, isDurable ? journal.durably() : new WriteOptions());
            return result;
        }
    }

    @Override
    public CompletionStage<Boolean> isUnused(GraphId graph) {
        return run((journal, keys) -> journal.lastEvent(GraphHistories.idOf(graph)) == 0
                && keys.name(graph.key()).isEmpty());
    }

    @Override
    public CompletionStage<Optional<StoredName>> name(GraphId graph) {
        return run((journal, keys) -> keys.name(graph.key()));
    }

    @Override
    public CompletionStage<Void> freeName(GraphId graph, long endedUntilMillis) {
        return run((journal, keys) -> {
                    Optional<StoredName> name =
                            keys.name(graph.key()).filter(it -> it.endedMillis() <= endedUntilMillis);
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
            for (GraphId graph : graphs) {
                String key = graph.key();
                keys.entry(key)
                        .filter(entry -> entry.lastEvent() == journal.numbers().lastEvent(GraphHistories.idOfKey(key)))
                        .ifPresent(entry -> found.put(graph, entry.bytes()));
            }
            return found;
        });
    }

    @Override
    public CompletionStage<HistoryPage> events(GraphId graph, long from, int most, int mostBytes) {
        String history = GraphHistories.idOf(graph);
        return run((journal, keys) -> {
            journal.writeWaitingOf(history);
            return new StoredHistories(journal.db(), journal.numbers()).page(history, from, most, mostBytes);
        });
    }

    private static StoredHistories histories(LevelDbJournal journal) {
        journal.writeWaiting();
        return new StoredHistories(journal.db(), journal.numbers());
    }

    @Override
    public CompletionStage<Set<GraphId>> giveUp(List<Tombstone> graphs) {
        return run((journal, keys) -> {
            StoredHistories histories = histories(journal);
            List<Tombstone> unchanged =
                    graphs.stream().filter(histories::canTake).toList();
            return write(journal, true, batch -> {
                for (Tombstone each : unchanged) {
                    histories.append(batch, each);
                    journal.changed().note(each.graph().key());
                    each.name().ifPresent(name -> IndexKeys.put(batch::put, name));
                    IndexKeys.put(batch::put, each.graph().key(), IndexedState.DELETED);
                }
                return unchanged.stream().map(Tombstone::graph).collect(Collectors.toSet());
            });
        });
    }

    @Override
    public CompletionStage<Void> deleteEvents(List<Tombstone> graphs) {
        return run((journal, keys) -> {
                    StoredHistories histories = histories(journal);
                    return write(journal, true, batch -> {
                        graphs.stream()
                                .filter(histories::endsWith)
                                .forEach(each -> histories.deleteBefore(batch, each));
                        return graphs;
                    });
                })
                .thenRun(() -> {});
    }

    @Override
    public CompletionStage<Void> forget(List<Tombstone> graphs) {
        return run((journal, keys) -> {
                    List<Remnant> remnants = graphs.stream()
                            .filter(histories(journal)::endsWith)
                            .map(each -> new Remnant(each.graph(), each.event().sequenceNumber(), each.stays()))
                            .toList();
                    return forget(journal, remnants);
                })
                .thenRun(() -> {});
    }

    @Override
    public CompletionStage<Void> erased(GraphId graph, long lastEvent, boolean wholly) {
        return change(
                graph, lastEvent, (journal, keys) -> forget(journal, List.of(new Remnant(graph, lastEvent, !wholly))));
    }

    private static int forget(LevelDbJournal journal, List<Remnant> remnants) throws IOException {
        histories(journal).forget(remnants, journal.durably());
        return remnants.size();
    }

    @Override
    public CompletionStage<List<Map.Entry<String, IndexedState>>> states(String behind, int most) {
        return run((journal, keys) -> {
            List<Map.Entry<String, IndexedState>> page = new ArrayList<>();
            keys.states(behind, (key, state) -> page.add(Map.entry(key, state)) && page.size() < most);
            return page;
        });
    }

    @Override
    public CompletionStage<Void> used(GraphId graph, long millis) {
        return run((journal, keys) -> write(journal, false, batch -> {
                    keys.state(graph.key())
                            .ifPresent(state -> IndexKeys.put(batch::put, graph.key(), state.usedAt(millis)));
                    return graph;
                }))
                .thenRun(() -> {});
    }

    @Override
    public CompletionStage<IndexChanges> changes(boolean fromStart) {
        return run((journal, keys) -> journal.changed().take(keys, fromStart));
    }
}
