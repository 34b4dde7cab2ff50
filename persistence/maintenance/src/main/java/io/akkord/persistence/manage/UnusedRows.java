package io.akkord.persistence.manage;

import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.StoreRows;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the results and the code in a database that no history names. No coordinator may run meanwhile. */
record UnusedRows(StoreRows rows, Supplier<GraphJournal> journal, Optional<PostgresAccess> database) {

    private static final Logger LOG = LoggerFactory.getLogger(UnusedRows.class);

    void delete() {
        try (GraphJournal histories = journal.get()) {
            Set<String> ids = Set.copyOf(histories.persistenceIds());
            rows.folders().stream()
                    .filter(folder -> !folder.startsWith(".") && !ids.contains(GraphHistories.idOfKey(folder)))
                    .forEach(rows::deleteFolder);
        }
        List<String> code = rows.names(ProgramCode.FOLDER);
        if (code.isEmpty()) {
            return;
        }
        try {
            Set<String> stored = Set.copyOf(new SupportFiles(rows.place()).code());
            Set<String> named = new UnusedCode(rows.place(), database).named(journal, stored);
            code.stream()
                    .filter(hash -> !named.contains(hash))
                    .map(CodeFiles::pathOf)
                    .forEach(rows::delete);
        } catch (IOException e) {
            LOG.warn("all uploaded code is kept: {}", e.getMessage());
        }
    }
}
