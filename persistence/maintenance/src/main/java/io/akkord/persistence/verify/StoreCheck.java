package io.akkord.persistence.verify;

import io.akkord.api.GraphId;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.ReadFailures;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks that a checkpoint store has what the graphs of a journal need: results, sent code and the state of streams. One thread. */
public final class StoreCheck {

    private final StoreLocation place;
    private final Function<byte[], @Nullable Object> decoder;
    private final CheckpointStore results;
    private final CodeFiles code;

    /** @param decoder decodes values of Akkord's own classes. If it returns null, the size of a stream's state is not compared */
    public StoreCheck(StoreLocation place, Function<byte[], @Nullable Object> decoder) {
        this.place = place;
        this.decoder = decoder;
        this.results = new CheckpointStore(place);
        this.code = new CodeFiles(place);
    }

    /** Checks the store of a journal that may be in use. Its files are deleted as graphs go on, so only damage that is found twice counts. */
    public void run(Supplier<GraphJournal> journal, Predicate<String> wanted, Consumer<Finding> findings) {
        Set<Finding> suspected = new HashSet<>();
        runOnce(journal, wanted, finding -> {
            if (finding.verdict() == Finding.Verdict.DAMAGED) {
                suspected.add(finding);
            } else {
                findings.accept(finding);
            }
        });
        if (!suspected.isEmpty()) {
            runOnce(journal, wanted, finding -> {
                if (suspected.contains(finding)) {
                    findings.accept(finding);
                }
            });
        }
    }

    private void runOnce(Supplier<GraphJournal> journal, Predicate<String> wanted, Consumer<Finding> findings) {
        try (GraphJournal histories = journal.get()) {
            histories.persistenceIds().stream()
                    .filter(GraphHistories::isGraph)
                    .filter(wanted)
                    .sorted()
                    .forEach(id -> graph(histories, id, findings));
            streams(histories).run(wanted, Map.of(), findings);
        }
    }

    /** Checks the results and the code of one graph. A history that cannot be interpreted is a finding too. */
    void graph(GraphJournal histories, String id, Consumer<Finding> findings) {
        GraphId graph = GraphHistories.graphOf(id);
        CheckpointLedger stored = new CheckpointLedger();
        CodeLedger sent = new CodeLedger();
        List<String> programs;
        try {
            histories.forEach(id, GraphEventSchema.INSTANCE, event -> {
                stored.apply(event.event());
                sent.apply(event.event());
            });
            programs = sent.programs(graph);
        } catch (RuntimeException e) {
            ReadFailures.rethrowUnlessDamage(e);
            findings.accept(new Finding.Support(
                    "graph",
                    graph.value(),
                    Optional.of(
                            "its results and code were not checked, because its events cannot be interpreted: " + e)));
            return;
        }

        stored.digests()
                .forEach((task, digest) -> findings.accept(
                        new Finding.Checkpoint(graph.value(), task, results.problem(graph, task, digest))));
        programs.forEach(program -> findings.accept(new Finding.Support("code", graph.value(), code.problem(program))));
    }

    StreamCheck streams(GraphJournal histories) {
        return new StreamCheck(histories, place, decoder);
    }
}
