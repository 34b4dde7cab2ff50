package io.akkord.actors.node;

import io.akkord.api.GraphId;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryPage;
import io.akkord.persistence.store.IndexChanges;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.store.Tombstone;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;

/** Stands in for the index of a journal that has none, such as that of Akka's test kit. It has only the states that a test puts there. */
public final class EmptyIndex implements GraphIndex {

    private final NavigableMap<String, IndexedState> states = new ConcurrentSkipListMap<>();

    public void put(String key, IndexedState state) {
        states.put(key, state);
    }

    @Override
    public CompletionStage<Optional<StoredName>> name(GraphId graph) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletionStage<List<Map.Entry<String, IndexedState>>> states(String behind, int most) {
        return CompletableFuture.completedFuture(
                states.tailMap(behind, false).entrySet().stream().limit(most).toList());
    }

    @Override
    public CompletionStage<Void> used(GraphId graph, long millis) {
        return refusal();
    }

    @Override
    public CompletionStage<HistoryPage> events(GraphId graph, long from, int most, int mostBytes) {
        return refusal();
    }

    @Override
    public CompletionStage<Set<GraphId>> giveUp(List<Tombstone> graphs) {
        return refusal();
    }

    @Override
    public CompletionStage<Void> deleteEvents(List<Tombstone> graphs) {
        return refusal();
    }

    @Override
    public CompletionStage<Void> forget(List<Tombstone> graphs) {
        return refusal();
    }

    private static <T> CompletionStage<T> refusal() {
        return CompletableFuture.failedFuture(new IndexUnusableException("there is no index", null));
    }

    @Override
    public CompletionStage<Void> freeName(GraphId graph, long endedUntilMillis) {
        return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<Integer> expireNames(long beforeMillis, int most) {
        return CompletableFuture.completedFuture(0);
    }

    @Override
    public CompletionStage<List<StoredName>> names(String behind, int most) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public CompletionStage<Void> rest(GraphId graph, long lastEvent, byte[] entry) {
        return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<Map<GraphId, byte[]>> resting(List<GraphId> graphs) {
        return CompletableFuture.completedFuture(Map.of());
    }

    @Override
    public CompletionStage<Void> erased(GraphId graph, long lastEvent, boolean wholly) {
        return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<IndexChanges> changes(boolean fromStart) {
        return CompletableFuture.completedStage(new IndexChanges(true, List.of(), List.of()));
    }
}
