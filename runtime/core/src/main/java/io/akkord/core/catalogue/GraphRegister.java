package io.akkord.core.catalogue;

import io.akkord.api.GraphId;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.time.Timers;
import java.util.List;

/** Follows the graphs in memory only, because each graph's own commit has already updated the journal's index. */
final class GraphRegister {
    private final CatalogueState state;
    private final CatalogueWriter writer;
    private final QuotaAccounting quotas;
    private final Timers timers;
    private final CatalogueHost host;
    private boolean hasChanged;

    GraphRegister(
            CatalogueState state, CatalogueWriter writer, QuotaAccounting quotas, Timers timers, CatalogueHost host) {
        this.state = state;
        this.writer = writer;
        this.quotas = quotas;
        this.timers = timers;
        this.host = host;
    }

    void open(String graph) {
        if (!isOpen(graph)) {
            note(new CatalogueEvent.GraphOpened(graph, 0));
        }
    }

    boolean isOpen(String graph) {
        return state.open().contains(graph);
    }

    void close(CatalogueEvent.GraphClosed closed) {
        note(closed);
        if (StandingGraphs.isScattered(closed.id())) {
            host.used(new GraphId(closed.id()), closed.wallMillis());
        }
    }

    void forget(CatalogueEvent.GraphForgotten forgotten) {
        if (state.closed().containsKey(forgotten.id())) {
            if (state.charges().containsKey(forgotten.id())) {
                quotas.release(forgotten.id());
            }
            note(forgotten);
        }
    }

    private void note(CatalogueEvent event) {
        state.note(event);
        hasChanged = true;
    }

    void flush(Runnable then) {
        writer.write(List.of(), then);
    }

    /**
     * A failover of the database may undo changes of which the catalogue was told. One write in each second with changes detects
     * this: it is refused if the preceding one was lost, and the next catalogue reads the index again.
     */
    void tick(Runnable then) {
        boolean probes = hasChanged && host.mayLoseCommits();
        hasChanged = false;
        writer.write(probes ? List.of(new CatalogueEvent.CatalogueIndexed(timers.wallMillis())) : List.of(), then);
    }
}
