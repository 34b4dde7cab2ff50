package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.core.catalogue.CatalogueState;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The catalogue's history, written anew as one restatement. So it stays as small as what it says. Its numbers go on behind
 * the last event: who wrote before, and was cut off meanwhile, finds his next number taken. One thread.
 */
final class CatalogueHistory {

    static final String ID = "catalogue";

    private final CatalogueState state = new CatalogueState();
    private ChainPosition end = ChainPosition.origin(ID);

    private CatalogueHistory() {}

    /**
     * Reads what there is.
     *
     * @throws JournalUnavailableException if it is damaged: it would be lost for good
     */
    static CatalogueHistory read(GraphJournal histories) {
        CatalogueHistory history = new CatalogueHistory();
        long[] last = new long[1];
        histories
                .forEach(ID, CatalogueEventSchema.INSTANCE, stored -> {
                    history.state.apply(stored.event());
                    last[0] = stored.number();
                })
                .ifPresent(damage -> {
                    throw new JournalUnavailableException(damage.message());
                });
        history.end = histories.marks(ID, Set.of(last[0])).getOrDefault(last[0], history.end);
        return history;
    }

    /** One that has never been written, and knows these facts. */
    static CatalogueHistory of(List<CatalogueEvent> facts) {
        CatalogueHistory history = new CatalogueHistory();
        facts.forEach(history.state::apply);
        return history;
    }

    /**
     * Reads what there is up to an event, and believes nothing behind it.
     *
     * @param last an event that is intact with all before it
     */
    static CatalogueHistory upTo(GraphJournal histories, long last) {
        CatalogueHistory history = new CatalogueHistory();
        histories.forEach(ID, CatalogueEventSchema.INSTANCE, stored -> {
            if (stored.number() <= last) {
                history.state.apply(stored.event());
            }
        });
        history.end = histories.marks(ID, Set.of(last)).getOrDefault(last, history.end);
        return history;
    }

    /**
     * Without some graphs, and with others.
     *
     * @param there those that it has not are entered as open: it finds out about them when it wakes them
     */
    Series<JournalEntry> changed(Set<String> gone, Set<String> there, long wallMillis) {
        there.stream()
                .filter(graph ->
                        !state.open().contains(graph) && !state.closed().containsKey(graph))
                .toList()
                .forEach(graph -> state.apply(new CatalogueEvent.GraphOpened(graph, wallMillis)));
        return without(gone, wallMillis);
    }

    /** With one more graph, closed if it has an outcome. */
    Series<JournalEntry> with(GraphId graph, Optional<String> outcome, long wallMillis) {
        state.apply(new CatalogueEvent.GraphOpened(graph.value(), wallMillis));
        outcome.ifPresent(how -> state.apply(new CatalogueEvent.GraphClosed(graph.value(), how, wallMillis)));
        return entries(wallMillis);
    }

    /** Without some graphs. */
    Series<JournalEntry> without(Set<String> graphs, long wallMillis) {
        graphs.forEach(graph -> state.apply(new CatalogueEvent.GraphForgotten(graph, wallMillis)));
        return entries(wallMillis);
    }

    /** The place of the last entry. */
    ChainPosition end() {
        return end;
    }

    private Series<JournalEntry> entries(long wallMillis) {
        Chain chain = new Chain(ID, null);
        chain.startAt(end);
        chain.endReplay(end.number());
        List<JournalEntry> entries = new ArrayList<>();
        for (CatalogueEvent event : state.restated(Integer.MAX_VALUE)) {
            JournalRecord record = chain.append(CatalogueEventSchema.INSTANCE.encode(event));
            entries.add(new JournalEntry(
                    chain.head().number(),
                    JournalRecordSerializer.IDENTIFIER,
                    record.bytes(),
                    "rewritten",
                    wallMillis));
        }
        end = chain.head();
        return Series.of(entries);
    }
}
