package io.akkord.core.catalogue;

import io.akkord.core.time.Timers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records the graphs in the catalogue's own history, for a cluster whose journal has no index yet. A new graph is recorded before
 * it is acknowledged, while ends and deletions are recorded within a second.
 */
final class UnindexedRegister implements GraphRegister {
    private final CatalogueState state;
    private final CatalogueWriter writer;
    private final Timers timers;
    private final Set<String> opening = new LinkedHashSet<>();
    private final List<Runnable> acknowledgements = new ArrayList<>();
    private final Map<String, CatalogueEvent> ending = new LinkedHashMap<>();

    UnindexedRegister(CatalogueState state, CatalogueWriter writer, Timers timers) {
        this.state = state;
        this.writer = writer;
        this.timers = timers;
    }

    @Override
    public void open(String graph, Runnable then) {
        if (state.open().contains(graph) && !ending.containsKey(graph)) {
            then.run();
            return;
        }
        if (opening.isEmpty()) {
            // The graphs that are already in the mailbox share this write.
            timers.execute(() -> flush(() -> {}));
        }
        opening.add(graph);
        acknowledgements.add(then);
    }

    @Override
    public boolean isOpen(String graph) {
        return state.open().contains(graph) || opening.contains(graph);
    }

    @Override
    public void close(CatalogueEvent.GraphClosed closed) {
        if (opening.contains(closed.id())) {
            flush(() -> close(closed));
        } else {
            ending.putIfAbsent(closed.id(), closed);
        }
    }

    @Override
    public void forget(CatalogueEvent.GraphForgotten forgotten) {
        if (state.closed().containsKey(forgotten.id()) || ending.containsKey(forgotten.id())) {
            ending.put(forgotten.id(), forgotten);
        }
    }

    @Override
    public void flush(Runnable then) {
        List<CatalogueEvent> events = new ArrayList<>(ending.values());
        opening.forEach(graph -> events.add(new CatalogueEvent.GraphOpened(graph, timers.wallMillis())));
        List<Runnable> waiting = List.copyOf(acknowledgements);
        ending.clear();
        opening.clear();
        acknowledgements.clear();
        writer.write(events, () -> {
            waiting.forEach(Runnable::run);
            then.run();
        });
    }
}
