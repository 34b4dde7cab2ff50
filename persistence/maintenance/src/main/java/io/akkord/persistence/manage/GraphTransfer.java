package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.manage.GraphArchive.StoredResult;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.HistoryVerifier;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.Series;
import io.akkord.persistence.verify.CheckpointLedger;
import io.akkord.persistence.verify.CodeLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * Takes a graph out of one journal into a file, and puts it into another: the same graph, event by event, which goes on
 * there if it has not ended. Nobody may have the journal open that a graph is put into, or a directory that one is taken from.
 */
public final class GraphTransfer {

    private final String place;
    private final Supplier<GraphJournal> open;
    private final Supplier<HistoryEdit> edits;
    private final StoreLocation store;
    private final CheckpointStore checkpoints;

    private GraphTransfer(String place, Supplier<GraphJournal> open, Supplier<HistoryEdit> edits, StoreLocation store) {
        this.place = place;
        this.open = open;
        this.edits = edits;
        this.store = store;
        this.checkpoints = new CheckpointStore(store);
    }

    /** Of one coordinator's directories. */
    public GraphTransfer(Path journal, StoreLocation checkpoints) {
        this(journal.toString(), () -> JournalEdit.read(journal), () -> JournalEdit.open(journal), checkpoints);
    }

    /** Of a database and the place of the stored results. */
    public GraphTransfer(PostgresAccess database, StoreLocation checkpoints) {
        this(database.toString(), () -> GraphJournal.open(database), () -> PostgresEdit.open(database), checkpoints);
    }

    /**
     * Writes the graph as it is into a file; results that cannot be trusted are left out, and their tasks would run again.
     *
     * @param leftOut is told of each result that is left out, and why
     * @param lacking is told likewise of sent code and stream state
     * @throws GraphRejectedException if its history is damaged
     */
    public GraphArchive take(GraphId graph, Path file, Consumer<String> leftOut, Consumer<String> lacking)
            throws IOException {
        try (GraphJournal histories = open.get()) {
            String id = GraphHistories.idOf(graph);
            int[] events = new int[1];
            CheckpointLedger stored = new CheckpointLedger();
            CodeLedger sent = new CodeLedger();
            Optional<Damage> damage = histories.forEach(id, GraphEventSchema.INSTANCE, event -> {
                stored.apply(event.event());
                sent.apply(event.event());
                events[0]++;
            });
            damage.ifPresent(found -> {
                throw new GraphRejectedException(found.message());
            });
            HistoryVerifier<GraphEvent> verifier = new HistoryVerifier<>(id, GraphEventSchema.INSTANCE, null);
            histories.forEachStored(id, verifier::next);
            Series<JournalEntry> all = new Series<>(events[0], consumer -> histories.forEachStored(id, consumer));
            NeededFiles files = new NeededFiles(store, lacking);
            files.add(graph, sent.programs(graph));
            return new GraphArchive(id, verifier.head(), all, results(graph, stored, leftOut), files.all())
                    .writeTo(file);
        }
    }

    private Series<StoredResult> results(GraphId graph, CheckpointLedger stored, Consumer<String> leftOut) {
        List<Integer> tasks = new ArrayList<>();
        stored.digests().forEach((task, digest) -> {
            Optional<String> problem = checkpoints.problem(graph, task, digest);
            problem.ifPresentOrElse(what -> leftOut.accept("task " + task + ": " + what), () -> tasks.add(task));
        });
        return new Series<>(tasks.size(), consumer -> tasks.forEach(task -> consumer.accept(result(graph, task))));
    }

    private StoredResult result(GraphId graph, int task) {
        byte[] bytes = checkpoints
                .read(graph, task)
                .orElseThrow(() -> new GraphRejectedException("the result of task " + task + " of graph " + graph
                        + " was deleted while the graph was exported; export it again"));
        return new StoredResult(task, bytes);
    }

    /**
     * Puts a graph in, and enters it in the catalogue.
     *
     * @return whether it was put in; false if it is there already, exactly as it is
     * @throws GraphRejectedException with both digests if the id is taken by another content
     */
    public boolean put(GraphArchive archive, long wallMillis) {
        GraphId graph = GraphHistories.graphOf(archive.persistenceId());
        try (HistoryEdit edit = edits.get()) {
            Optional<ChainPosition> present = end(edit.histories(), archive.persistenceId());
            if (present.isPresent()) {
                if (present.get().equals(archive.end())) {
                    archive.files().forEach(file -> file.storeIn(store));
                    return false;
                }
                throw new GraphRejectedException("graph " + graph + " is in " + place + " already, and ends at "
                        + present.get() + ", while the exported graph ends at " + archive.digest()
                        + "; prune the existing graph first, or import into another directory");
            }
            requireOwnName(edit.histories(), graph, archive);
            if (checkpoints.isAnothers(graph, digests(archive))) {
                checkpoints.setAside(graph);
            }
            Reinstatement.of(archive.persistenceId(), archive.events(), checkpoints);
            archive.results().forEach(result -> checkpoints.store(graph, result.task(), result.bytes()));
            archive.files().forEach(file -> file.storeIn(store));
            CatalogueHistory catalogue = CatalogueHistory.read(edit.histories());
            edit.put(archive.persistenceId(), archive.events(), archive.end())
                    .put(
                            CatalogueHistory.ID,
                            catalogue.with(
                                    graph,
                                    completion(archive).map(end -> end.outcome().name()),
                                    wallMillis),
                            catalogue.end())
                    .apply();
        }
        return true;
    }

    private static Map<Integer, Integer> digests(GraphArchive archive) {
        Map<Integer, Integer> digests = new HashMap<>();
        archive.results().forEach(result -> {
            CRC32C crc = new CRC32C();
            crc.update(result.bytes());
            digests.put(result.task(), (int) crc.getValue());
        });
        return digests;
    }

    private static Optional<ChainPosition> end(GraphJournal histories, String id) {
        HistoryVerifier<GraphEvent> verifier = new HistoryVerifier<>(id, GraphEventSchema.INSTANCE, null);
        histories.forEachStored(id, verifier::next);
        return verifier.lastOfUse() == 0 && verifier.damage().isEmpty()
                ? Optional.empty()
                : Optional.of(verifier.head());
    }

    /** A pruned graph may get its history back. Any other graph, or an earlier state of it, would run under a taken name. */
    private void requireOwnName(GraphJournal histories, GraphId graph, GraphArchive archive) {
        String key = graph.key();
        histories.forEachName(name -> {
            if (name.key().equals(key)
                    && completion(archive)
                            .filter(end -> end.wallMillis() == name.endedMillis())
                            .isEmpty()) {
                throw new GraphRejectedException("the name " + graph + " is taken in " + place
                        + " by a graph that ended at " + Instant.ofEpochMilli(name.endedMillis())
                        + " and was pruned; free it with \"akkord delete\" first, or import into another directory");
            }
        });
    }

    private static Optional<GraphEvent.GraphCompleted> completion(GraphArchive archive) {
        HistoryVerifier<GraphEvent> verifier =
                new HistoryVerifier<>(archive.persistenceId(), GraphEventSchema.INSTANCE, null);
        AtomicReference<Optional<GraphEvent.GraphCompleted>> end = new AtomicReference<>(Optional.empty());
        archive.events()
                .forEach(entry -> verifier.next(entry)
                        .ifPresent(stored -> end.updateAndGet(before -> GraphEvent.endAfter(stored.event(), before))));
        return Objects.requireNonNull(end.get());
    }
}
