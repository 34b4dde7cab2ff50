package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.persistence.outbox.OutboxTable;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.ReadFailures;
import io.akkord.persistence.verify.CodeLedger;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Deletes uploaded code that no graph names, while coordinators may be running. A program submits its graph some time after it has
 * found its files in the store, so one run only marks a file. A coordinator removes the mark when a program offers the file, and a later
 * run deletes the files that have kept their marks.
 *
 * @param database has the outbox, whose requests name code too
 */
public record UnusedCode(StoreLocation checkpoints, Optional<PostgresAccess> database) {

    /**
     * The files of a run, by their hashes.
     *
     * @param marked are unused, but not yet for long enough
     */
    public record Outcome(List<String> deleted, List<String> marked, int used) {}

    /** @throws IOException if it cannot be told which files are needed, in which case none is deleted */
    public Outcome prune(Supplier<GraphJournal> journal, Duration unusedFor, long nowMillis, boolean isDryRun)
            throws IOException {
        SupportFiles store = new SupportFiles(checkpoints);
        List<String> stored = store.code();
        Map<String, Long> marks = store.unusedSince();
        Set<String> named = named(journal, Set.copyOf(stored));
        List<String> deleted = new ArrayList<>();
        List<String> marked = new ArrayList<>();
        for (String hash : stored.stream().filter(file -> !named.contains(file)).toList()) {
            Long since = marks.get(hash);
            if (since == null || nowMillis - since < unusedFor.toMillis()) {
                marked.add(hash);
                if (since == null && !isDryRun) {
                    store.markUnused(hash, nowMillis);
                }
            } else if (isDryRun || store.deleteIfStillMarked(hash, since)) {
                deleted.add(hash);
            }
        }
        if (!isDryRun) {
            Set<String> outdated = new HashSet<>(marks.keySet());
            marked.forEach(outdated::remove);
            store.markUsed(outdated);
        }
        return new Outcome(deleted, marked, stored.size() - deleted.size() - marked.size());
    }

    /** Returns the files that a request or a history names. The outbox comes first, because a delivery moves a name to a history. */
    Set<String> named(Supplier<GraphJournal> journal, Set<String> stored) throws IOException {
        Set<String> programs = new HashSet<>(database.map(OutboxTable::programs).orElse(Set.of()));
        try (GraphJournal histories = journal.get()) {
            for (String id : histories.persistenceIds()) {
                if (GraphHistories.isGraph(id)) {
                    GraphId graph = GraphHistories.graphOf(id);
                    CodeLedger sent = ledgerOf(histories, graph);
                    programs.addAll(sent.programs(graph));
                    // A restored backup lacks the code of finished graphs.
                    sent.named().stream().filter(stored::contains).forEach(programs::add);
                }
            }
        }
        CodeFiles files = new CodeFiles(checkpoints);
        Set<String> named = new HashSet<>();
        for (String program : programs) {
            Optional<String> problem = files.problem(program);
            if (problem.isPresent()) {
                throw new IOException("a graph needs code from " + checkpoints + ", but " + problem.get());
            }
            named.addAll(files.of(program));
        }
        return named;
    }

    private static CodeLedger ledgerOf(GraphJournal histories, GraphId graph) throws IOException {
        CodeLedger sent = new CodeLedger();
        String damaged = "the history of graph " + graph + " is damaged, so it may need any file";
        try {
            if (histories
                    .forEach(
                            GraphHistories.idOf(graph), GraphEventSchema.INSTANCE, stored -> sent.apply(stored.event()))
                    .isPresent()) {
                throw new IOException(damaged);
            }
            return sent;
        } catch (RuntimeException e) {
            ReadFailures.rethrowUnlessDamage(e);
            throw new IOException(damaged, e);
        }
    }
}
