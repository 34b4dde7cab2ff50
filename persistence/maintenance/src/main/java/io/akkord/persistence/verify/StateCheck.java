package io.akkord.persistence.verify;

import io.akkord.core.catalogue.CatalogueState;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexedState;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the states in the index with the histories, once the catalogue relies on them. For one thread. */
final class StateCheck {

    private static final String CATALOGUE = "catalogue";

    private final GraphJournal histories;
    private final Consumer<Finding> findings;
    private final String advice;

    private StateCheck(GraphJournal histories, Consumer<Finding> findings) {
        this.histories = histories;
        this.findings = findings;
        this.advice = "; to rebuild the index, stop the coordinators and run: akkord journal repair " + CATALOGUE
                + " --keep 0";
    }

    /** There may be very many graphs, so only disagreements are reported. A damaged history is not judged. */
    static void run(GraphJournal histories, Predicate<String> wanted, Consumer<Finding> findings) {
        CatalogueState catalogue = new CatalogueState();
        if (histories.persistenceIds().contains(CATALOGUE)) {
            histories.forEach(CATALOGUE, CatalogueEventSchema.INSTANCE, stored -> catalogue.apply(stored.event()));
        }
        if (catalogue.isIndexed()) {
            new StateCheck(histories, findings).run(wanted);
        }
    }

    private void run(Predicate<String> wanted) {
        try {
            histories
                    .states()
                    .ifPresent(states -> Stream.concat(
                                    histories.persistenceIds().stream().filter(GraphHistories::isGraph),
                                    states.keySet().stream().map(GraphHistories::idOfKey))
                            .distinct()
                            .filter(wanted)
                            .sorted()
                            .forEach(id -> check(id, Optional.ofNullable(states.get(GraphHistories.keyOf(id))))));
        } catch (UncheckedIOException e) {
            findings.accept(new Finding.State("", "the states of graphs cannot be read: " + e.getMessage() + advice));
        }
    }

    private void check(String id, Optional<IndexedState> stored) {
        String key = GraphHistories.keyOf(id);
        IndexedStates.Tracker tracker = new IndexedStates.Tracker();
        histories.forEachStored(id, event -> tracker.next(event.record()));
        // A deletion removes the events and the state in separate steps.
        IndexedState indexed = stored.orElse(IndexedState.DELETED);
        IndexedState derived = tracker.state(key, indexed.endedMillis()).orElse(IndexedState.DELETED);
        if (!indexed.equals(derived)
                && histories.forEach(id, GraphEventSchema.INSTANCE, event -> {}).isEmpty()) {
            findings.accept(new Finding.State(
                    key,
                    "the index says " + stored.map(IndexedState::toString).orElse("nothing") + " of graph " + key
                            + ", but its history says " + derived + advice));
        }
    }
}
