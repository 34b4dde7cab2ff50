package io.akkord.actors.catalogue;

import io.akkord.actors.node.NodeSettings;
import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import io.akkord.core.catalogue.Catalogue;
import io.akkord.core.catalogue.CatalogueState;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.IndexedState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The graphs that the index of the journal has. It is read page by page while graphs begin and end; their supervisors
 * tell the catalogue of that afterwards.
 */
final class IndexedGraphs {

    private static final int A_PAGE = 4096;

    private final List<String> open = new ArrayList<>();
    private final List<Map.Entry<String, CatalogueState.Closed>> ended = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();

    /** Histories that have a mark, and no state so far. */
    private final Set<String> unmatched = new HashSet<>();

    private IndexedGraphs() {}

    /** @param thread works on the pages, so that the journal's own thread does not; it may block */
    static CompletionStage<IndexedGraphs> read(GraphIndex index, NodeSettings.Storage storage, Executor thread) {
        IndexedGraphs graphs = new IndexedGraphs();
        if (storage.backend().isShared()) {
            return graphs.addAll(index.states("", A_PAGE), index, thread);
        }
        Path marks = HighWaterMark.directoryBeside(storage.journal());
        return CompletableFuture.runAsync(() -> graphs.unmatched.addAll(HighWaterMark.unsortedIds(marks)), thread)
                .thenCompose(listed -> graphs.addAll(index.states("", A_PAGE), index, thread))
                .thenComposeAsync(read -> graphs.withLost(index, marks), thread);
    }

    /**
     * A journal that has lost its end has lost the states in it too, but the marks remember. Such a graph counts as open,
     * so that it is listed, and its supervisor reports the damage.
     */
    private CompletionStage<IndexedGraphs> withLost(GraphIndex index, Path marks) {
        CompletionStage<?> all = CompletableFuture.allOf();
        for (String history : unmatched.stream().filter(GraphHistories::isGraph).toList()) {
            long committed = HighWaterMark.read(marks, history)
                    .map(ChainPosition::number)
                    .orElse(0L);
            GraphId graph = GraphHistories.graphOf(history);
            if (committed > 0) {
                all = all.thenCompose(before -> index.events(graph, committed, 1))
                        .handle((page, unreadable) ->
                                (unreadable != null || page.lastEvent() < committed) && open.add(graph.value()));
            }
        }
        return all.thenApply(done -> this);
    }

    /** The journal reads the next page while this one is added. */
    private CompletionStage<IndexedGraphs> addAll(
            CompletionStage<List<Map.Entry<String, IndexedState>>> first, GraphIndex index, Executor thread) {
        return first.thenComposeAsync(
                page -> {
                    Optional<CompletionStage<List<Map.Entry<String, IndexedState>>>> next = page.size() < A_PAGE
                            ? Optional.empty()
                            : Optional.of(index.states(page.getLast().getKey(), A_PAGE));
                    page.forEach(each -> add(each.getKey(), each.getValue()));
                    return next.map(rest -> addAll(rest, index, thread))
                            .orElseGet(() -> CompletableFuture.completedStage(this));
                },
                thread);
    }

    private void add(String key, IndexedState state) {
        unmatched.remove(GraphHistories.idOfKey(key));
        String graph = ApiAccess.INSTANCE.graphIdOfKey(key).value();
        if (state.isEnded()) {
            ended.add(Map.entry(graph, new CatalogueState.Closed(state.name().intern(), state.endedMillis())));
        } else {
            (state.equals(IndexedState.OPEN) ? open : deleted).add(graph);
        }
    }

    /** Replaces the graphs that the catalogue has. */
    void giveTo(Catalogue catalogue) {
        Map<String, CatalogueState.Closed> oldestFirst = new LinkedHashMap<>();
        ended.sort(Comparator.comparingLong(each -> each.getValue().endedMillis()));
        ended.forEach(each -> oldestFirst.put(each.getKey(), each.getValue()));
        catalogue.load(open, oldestFirst);
    }

    /** The graphs whose deletion was broken off. */
    List<String> deleted() {
        return deleted;
    }
}
