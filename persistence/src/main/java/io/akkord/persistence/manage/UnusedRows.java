package io.akkord.persistence.manage;

import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.StoreRows;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.ReadFailures;
import io.akkord.persistence.verify.CodeLedger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Deletes the results and the code in a database that no history names. No coordinator may run meanwhile. */
record UnusedRows(StoreRows rows, GraphJournal histories) {

    void delete() {
        Set<String> ids = Set.copyOf(histories.persistenceIds());
        rows.folders().stream()
                .filter(folder -> !folder.startsWith(".") && !ids.contains(GraphHistories.idOfKey(folder)))
                .forEach(rows::deleteFolder);
        List<String> code = rows.names(ProgramCode.FOLDER);
        if (!code.isEmpty()) {
            namedCode().ifPresent(named -> code.stream()
                    .filter(hash -> !named.contains(hash))
                    .map(CodeFiles::pathOf)
                    .forEach(rows::delete));
        }
    }

    /** Returns nothing if a history or a program cannot be read, because it may name any file. */
    private Optional<Set<String>> namedCode() {
        CodeFiles files = new CodeFiles(rows.place());
        Set<String> named = new HashSet<>();
        for (String id : histories.persistenceIds()) {
            Optional<List<String>> programs = GraphHistories.isGraph(id) ? programsOf(id) : Optional.of(List.of());
            if (programs.isEmpty()
                    || programs.get().stream()
                            .anyMatch(program -> files.problem(program).isPresent())) {
                return Optional.empty();
            }
            programs.get().forEach(program -> named.addAll(files.of(program)));
        }
        return Optional.of(named);
    }

    private Optional<List<String>> programsOf(String id) {
        CodeLedger sent = new CodeLedger();
        try {
            boolean isDamaged = histories
                    .forEach(id, GraphEventSchema.INSTANCE, stored -> sent.apply(stored.event()))
                    .isPresent();
            return isDamaged ? Optional.empty() : Optional.of(sent.named());
        } catch (RuntimeException e) {
            ReadFailures.rethrowUnlessDamage(e);
            return Optional.empty();
        }
    }
}
