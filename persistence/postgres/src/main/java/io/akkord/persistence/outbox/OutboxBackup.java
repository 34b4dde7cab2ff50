package io.akkord.persistence.outbox;

import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.scratch.Fsync;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The rows of the outbox in a backup, with one file for each. */
public record OutboxBackup(Path folder) {

    public static OutboxBackup beside(Path journal) {
        return new OutboxBackup(journal.resolveSibling("outbox"));
    }

    /**
     * Copies the rows. This must precede the copy of the histories, which then contain each request that is delivered meanwhile.
     *
     * @param rows returns the last row below an id
     */
    public void copy(LongFunction<Optional<OutboxRow>> rows) throws IOException {
        for (Optional<OutboxRow> row = rows.apply(Long.MAX_VALUE);
                row.isPresent();
                row = rows.apply(row.get().id())) {
            Path file = Files.createDirectories(folder)
                    .resolve(String.format(Locale.ROOT, "%019d.row", row.get().id()));
            Fsync.file(Files.write(file, row.get().encode()));
            Fsync.folder(folder);
        }
    }

    /** Returns the hashes of the sent code that the rows need, each with one of its graphs. */
    public Map<String, GraphId> programs() throws IOException {
        Map<String, GraphId> programs = new TreeMap<>();
        for (Path file : files()) {
            OutboxRow row = read(file);
            row.program().ifPresent(hash -> programs.put(hash, ApiAccess.INSTANCE.graphIdOfKey(row.graphKey())));
        }
        return programs;
    }

    /** Adds the rows to a journal. A repetition does no harm, because graphs recognize repeated requests. */
    public void restore(Optional<PostgresAccess> target) throws IOException {
        List<Path> files = files();
        if (files.isEmpty()) {
            return;
        }
        PostgresAccess database =
                target.orElseThrow(() -> new JournalUnavailableException("the backup has " + files.size()
                        + " undelivered starts or signals, which only a journal in PostgreSQL can take; restore it into one, or give them up by removing "
                        + folder));
        OutboxTable table = new OutboxTable(new IndexTables(database.schema()));
        try (Connection connection = database.connect("akkord restore")) {
            for (Path file : files) {
                table.restore(connection, read(file));
            }
        } catch (SQLException e) {
            throw PostgresProblems.explain(database, e);
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".row"))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException noRows) {
            return List.of();
        }
    }

    private static OutboxRow read(Path file) throws IOException {
        return OutboxRow.decode(Files.readAllBytes(file))
                .orElseThrow(() -> new JournalUnavailableException(file
                        + " is damaged; use another backup, or give up this start or signal by removing the file"));
    }
}
