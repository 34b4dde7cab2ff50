package io.akkord.actors.catalogue;

import java.util.Map;
import java.util.List;
import java.util.LinkedHashMap;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.api.GraphId;
import java.util.concurrent.Executor;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CompletableFuture;
import java.util.Comparator;
import io.akkord.persistence.catalogue.CatalogueState;
import java.util.ArrayList;
/**
 * The graphs that the index of the journal has. It is read page by page while graphs begin and end; their supervisors
 * tell the catalogue of that afterwards.
 */
final class IndexedGraphs {

    private static final int A_PAGE = 4096;

    private final List<String> open = new ArrayList<>();
    private final List<Map.Entry<String, CatalogueState.Closed>> ended = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();

    private IndexedGraphs() {}

    /** @param thread works on the pages, so that the journal's own thread does not */
    static CompletionStage<IndexedGraphs> read(GraphIndex index, Executor thread) {
        return new IndexedGraphs().behind("", index, thread);
    }

    private CompletionStage<IndexedGraphs> behind(String key, GraphIndex index, Executor thread) {
        return index.states(key, A_PAGE)
                .thenComposeAsync(
                        page -> {
                            page.forEach(each -> add(GraphId.ofKey(each.getKey()).value(), each.getValue()));
                            return page.size() < A_PAGE
                                    ? CompletableFuture.completedStage(this)
                                    : behind(page.get(page.size() - 1).getKey(), index, thread);
                        },
                        thread);
    }

    private void add(String graph, IndexedState state) {
        if (state.isEnded()) {
            ended.add(Map.entry(graph, new CatalogueState.Closed(state.name().intern(), state.endedMillis())));
        } else {
            (state.equals(IndexedState.OPEN) ? open : deleted).add(graph);
        }
    }

    /** Replaces the graphs that the catalogue has. */
    void giveTo(CatalogueState state) {
        Map<String, CatalogueState.Closed> oldestFirst = new LinkedHashMap<>();
        ended.sort(Comparator.comparingLong(each -> each.getValue().endedMillis()));
        ended.forEach(each -> oldestFirst.put(each.getKey(), each.getValue()));
        state.take(open, oldestFirst);
    }

    /** The graphs whose deletion was broken off. */
    List<String> deleted() {
        return deleted;
    }
}
