package io.akkord.persistence.manage;

import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import io.akkord.api.GraphId;
import io.akkord.core.name.NameRecord;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.Stragglers;
import io.akkord.core.supervisor.TaskResult;
import io.akkord.core.supervisor.event.InlineBatch;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.StoreRows;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.outbox.OutboxTable;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.LocalSnapshots;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.verify.CheckpointLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives the space of a coordinator's directories back, while nobody has them open: graphs that have ended and are not to be
 * kept, and what is left of deleted ones. Unfinished and damaged graphs are left alone, and stored results that the journal
 * does not know: others may keep theirs in the same directory.
 */
public final class Housekeeping {

    private final Supplier<GraphJournal> open;
    private final Supplier<HistoryEdit> edits;
    private final Optional<Path> snapshots;
    private final StoreLocation checkpoints;

    /** Has the outbox, whose graphs must still recognize a repeated delivery. */
    private final Optional<PostgresAccess> database;

    private Housekeeping(
            Supplier<GraphJournal> open,
            Supplier<HistoryEdit> edits,
            Optional<Path> snapshots,
            StoreLocation checkpoints,
            Optional<PostgresAccess> database) {
        this.database = database;
        this.open = open;
        this.edits = edits;
        this.snapshots = snapshots;
        this.checkpoints = checkpoints;
    }

    /** Of directories. */
    public Housekeeping(Path journal, Path snapshots, StoreLocation checkpoints) {
        this(
                () -> JournalEdit.read(journal),
                () -> JournalEdit.open(journal),
                Optional.of(snapshots),
                checkpoints,
                Optional.empty());
    }

    /** Of a database, which has the snapshots too. */
    public Housekeeping(PostgresAccess database, StoreLocation checkpoints) {
        this(
                () -> GraphJournal.open(database),
                () -> PostgresEdit.open(database),
                Optional.empty(),
                checkpoints,
                Optional.of(database));
    }

    /**
     * What goes.
     *
     * @param graphs ended graphs that go, the oldest first
     * @param freeIds ids whose graph was deleted before: what the journal still has of them goes too
     * @param kept graphs that stay
     * @param snapshotFiles snapshots in files that go: of those graphs, and older than the newest intact one of others
     * @param checkpointFolders those of these graphs whose folders of stored results go
     * @param unknownFolders paths or URLs of folders of stored results of others, of which the journal does not know; they stay
     */
    public record Plan(
            List<String> graphs,
            List<String> freeIds,
            int kept,
            List<Path> snapshotFiles,
            List<GraphId> checkpointFolders,
            List<String> unknownFolders) {

        public Plan {
            graphs = List.copyOf(graphs);
            freeIds = List.copyOf(freeIds);
            snapshotFiles = List.copyOf(snapshotFiles);
            checkpointFolders = List.copyOf(checkpointFolders);
            unknownFolders = List.copyOf(unknownFolders);
        }
    }

    /** Finds out what would go, and changes nothing. */
    public Plan plan(RetentionPolicy policy, long nowMillis) {
        try (GraphJournal histories = open.get()) {
            return plan(histories, policy, nowMillis);
        }
    }

    private Plan plan(GraphJournal histories, RetentionPolicy policy, long nowMillis) {
        GraphCensus census = GraphCensus.of(histories);
        Set<String> pending = database.map(OutboxTable::pendingGraphs).orElse(Set.of());
        List<String> expired = census.expired(policy, nowMillis).stream()
                .filter(graph -> !pending.contains(graph))
                .toList();
        Set<String> kept = new TreeSet<>(census.graphs());
        // removeAll would search the list once for each graph if all have expired.
        expired.forEach(kept::remove);
        Set<String> gone = new TreeSet<>(expired);
        gone.addAll(census.halfDeleted());
        // Rows belong to this journal alone, so they need no plan.
        CheckpointStore store = new CheckpointStore(new StoreLocation(checkpoints.url()));
        Map<Boolean, List<GraphId>> folders = store.graphs(graph -> !kept.contains(graph.value())).stream()
                .collect(partitioningBy(
                        graph -> gone.contains(graph.value()) && !store.isAnothers(graph, digests(histories, graph))));
        try {
            return new Plan(
                    expired,
                    census.freeIds(),
                    kept.size(),
                    staleSnapshots(kept),
                    folders.getOrDefault(true, List.of()),
                    folders.getOrDefault(false, List.of()).stream()
                            .map(graph -> checkpoints.resolve(graph.key()))
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException("the directories beside the journal cannot be listed", e);
        }
    }

    private List<Path> staleSnapshots(Set<String> kept) throws IOException {
        if (snapshots.isEmpty()) {
            return List.of();
        }
        LocalSnapshots stored = new LocalSnapshots(snapshots.get());
        List<Path> stale = new ArrayList<>();
        for (String id : stored.ids()) {
            List<LocalSnapshots.Candidate> all = stored.candidates(id);
            boolean wanted = !GraphHistories.isGraph(id)
                    || kept.contains(GraphHistories.graphOf(id).value());
            long newest = all.stream()
                    .filter(each -> wanted && each.problem().isEmpty())
                    .mapToLong(LocalSnapshots.Candidate::number)
                    .max()
                    .orElse(wanted ? 0 : Long.MAX_VALUE);
            all.stream().filter(each -> each.number() < newest).forEach(each -> stale.add(each.file()));
        }
        return stale;
    }

    /** Another cluster may have a graph of the same name, and store its results in the same folder. */
    private static Map<Integer, Integer> digests(GraphJournal histories, GraphId graph) {
        CheckpointLedger stored = new CheckpointLedger();
        histories.forEach(GraphHistories.idOf(graph), GraphEventSchema.INSTANCE, event -> stored.apply(event.event()));
        return stored.digests();
    }

    /**
     * Deletes what is to go now; a LevelDB journal is written anew, which also gives back what LevelDB has not yet. Nobody
     * can open the journal until all is done.
     *
     * @return what went
     */
    public Plan carryOut(RetentionPolicy policy, long nowMillis) {
        try (HistoryEdit edit = edits.get()) {
            GraphJournal histories = edit.histories();
            Plan plan = plan(histories, policy, nowMillis);
            plan.graphs()
                    .forEach(graph ->
                            edit.name(new GraphId(graph), takeLeave(histories, new GraphId(graph), policy, nowMillis)));
            change(edit, plan, nowMillis);
            deleteSnapshots(plan);
            StoreRows.of(checkpoints).ifPresent(rows -> new UnusedRows(rows, open, database).delete());
            return plan;
        }
    }

    /** Shuts out the attempts of a graph that may still run, and gives the record of its name, if one is due. */
    private Optional<StoredName> takeLeave(
            GraphJournal histories, GraphId graph, RetentionPolicy policy, long nowMillis) {
        String id = GraphHistories.idOf(graph);
        GraphState state = new GraphState();
        histories.forEach(id, GraphEventSchema.INSTANCE, stored -> state.apply(stored.event()));
        if (Stragglers.mayExist(state.view())) {
            new CheckpointStore(checkpoints).retire(graph, state.view().life());
        }
        if (!NameRecord.isDue(graph, state.view(), policy, nowMillis)) {
            return Optional.empty();
        }
        NameRecord.Draft draft = NameRecord.draft(graph, state.view());
        Set<Integer> tasks =
                draft.wanted().values().stream().map(TaskResult.InJournal::task).collect(toSet());
        Map<Integer, byte[]> values = new HashMap<>();
        histories.forEach(
                id,
                GraphEventSchema.INSTANCE,
                stored -> InlineBatch.of(stored.event()).collect(tasks, values));
        return Optional.of(IndexCodec.encode(draft.with(values)));
    }

    private void change(HistoryEdit edit, Plan plan, long nowMillis) {
        plan.graphs().forEach(graph -> edit.drop(GraphHistories.idOf(graph)));
        plan.freeIds().forEach(graph -> edit.drop(GraphHistories.idOf(graph)));
        plan.checkpointFolders().forEach(graph -> edit.delete(new StoredResults(checkpoints, graph)));
        if (edit.histories().persistenceIds().contains(CatalogueHistory.ID)) {
            CatalogueHistory catalogue = CatalogueHistory.read(edit.histories());
            edit.put(CatalogueHistory.ID, catalogue.without(Set.copyOf(plan.graphs()), nowMillis), catalogue.end());
        }
        edit.apply();
    }

    private static void deleteSnapshots(Plan plan) {
        try {
            for (Path file : plan.snapshotFiles()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the journal is smaller, but not all snapshots beside it could be deleted", e);
        }
    }

    /** Bytes of all files in a directory, 0 if there is none. */
    public static long bytes(Path directory) {
        if (Files.notExists(directory)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
