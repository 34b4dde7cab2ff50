package io.akkord.persistence.check;

import io.akkord.api.GraphId;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.check.GraphCheck;
import io.akkord.execution.check.Obstacle;
import io.akkord.execution.check.StoredGraph;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.manage.GraphArchive;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.HistoryVerifier;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Checks the open graphs of journals and exports against new code, one graph at a time, and collects what would stop them. */
public final class JournalReplayCheck {

    private final GraphCheck check;
    private final Predicate<GraphId> isWanted;
    private final List<Obstacle> obstacles = new ArrayList<>();
    private int graphs;

    public JournalReplayCheck(ClassLoader classes, Predicate<GraphId> isWanted) {
        this.check = new GraphCheck(classes);
        this.isWanted = isWanted;
    }

    /** @param place of the stored results; empty if it is not known */
    public void of(GraphJournal journal, Optional<StoreLocation> place) {
        Optional<CheckpointStore> store = place.map(CheckpointStore::new);
        journal.persistenceIds().stream()
                .filter(GraphHistories::isGraph)
                .filter(history -> isWanted.test(GraphHistories.graphOf(history)))
                .sorted()
                .forEach(history -> journal.readAgainIfChanged(history, () -> {
                    GraphId id = GraphHistories.graphOf(history);
                    StoredGraph graph = new StoredGraph(id, task -> store.flatMap(files -> files.read(id, task)));
                    check(graph, journal.forEach(history, GraphEventSchema.INSTANCE, into(graph)));
                }));
    }

    /** Checks the graph of a file that {@code akkord journal export} has written. */
    public void ofExport(Path file) {
        GraphArchive archive = GraphArchive.read(file);
        GraphId id = GraphHistories.graphOf(archive.persistenceId());
        if (!isWanted.test(id)) {
            return;
        }
        Map<Integer, byte[]> results = new HashMap<>();
        archive.results().forEach(result -> results.put(result.task(), result.bytes()));
        StoredGraph graph = new StoredGraph(id, task -> Optional.ofNullable(results.get(task)));
        HistoryVerifier<GraphEvent> verifier =
                new HistoryVerifier<>(archive.persistenceId(), GraphEventSchema.INSTANCE, null);
        archive.events().forEach(entry -> verifier.next(entry).ifPresent(into(graph)));
        check(graph, verifier.damage());
    }

    private static Consumer<StoredEvent<GraphEvent>> into(StoredGraph graph) {
        return stored -> graph.apply(stored.event(), stored.wallMillis());
    }

    /** The unreadable part of a history may have resumed a graph that seems to have ended. */
    private void check(StoredGraph graph, Optional<Damage> damage) {
        if (damage.isPresent()) {
            graphs++;
            obstacles.add(new Obstacle(
                    graph.id(), "", Obstacle.Reason.CANNOT_TELL, damage.get().message()));
        } else if (graph.isOpen()) {
            graphs++;
            obstacles.addAll(check.of(graph));
        }
    }

    /** Returns how many open graphs have been checked. */
    public int graphs() {
        return graphs;
    }

    public List<Obstacle> obstacles() {
        return List.copyOf(obstacles);
    }
}
