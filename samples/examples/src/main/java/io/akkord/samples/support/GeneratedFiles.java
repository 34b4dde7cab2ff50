package io.akkord.samples.support;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.storage.Storage;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A folder of files that tasks make once, and that are kept for further runs. Each file is there as a whole or not at all. */
public final class GeneratedFiles {
    private static final String NOTE = "_contents.txt";

    private final Path folder;
    private final List<Task<Long>> missing = new ArrayList<>();

    /** @param contents tells it from other data */
    public GeneratedFiles(Path folder, String contents) throws IOException {
        this.folder = Files.createDirectories(folder).toRealPath();
        Path note = folder.resolve(NOTE);
        try (Stream<Path> files = Files.list(folder)) {
            if (files.findAny().isEmpty()) {
                Files.writeString(note, contents);
            }
        }
        String found = Files.exists(note) ? Files.readString(note) : "other files";
        if (!found.equals(contents)) {
            throw new SettingsException(
                    "--data " + folder + " has " + found + ", not " + contents + "; give a new folder");
        }
    }

    /** Where data is kept unless {@code --data} says otherwise. */
    public static Path folder(@Nullable Path given, String name) {
        return given == null ? Path.of(".akkord", "data", name) : given;
    }

    /** @param maker of the task that {@linkplain #write writes} the file with this path */
    public void add(String table, int part, String format, Function<String, Task<Long>> maker) {
        Path file = folder.resolve(String.format(Locale.ROOT, "%s/%02d.%s", table, part, format));
        if (!Files.exists(file)) {
            missing.add(maker.apply(file.toString()).effect());
        }
    }

    /** @param columns in SQL, of the row's number {@code i} */
    public void addRows(String table, String format, int parts, long rows, String columns) {
        for (int part = 0; part < parts; part++) {
            String select = "SELECT " + columns + " FROM range(" + rows * part / parts + ", "
                    + rows * (part + 1) / parts + ") numbers(i)";
            add(table, part, format, file -> Task.call(GeneratedFiles::write, select, "FORMAT " + format, file));
        }
    }

    /** Makes what is missing, in this JVM, so that no worker that is measured afterwards is warmer for it. */
    public Path make(RunDirectory run, Terminal terminal) {
        if (!missing.isEmpty()) {
            terminal.say("generating " + missing.size() + " files in " + folder + "; they are kept for further runs");
            try (Session session = Akkord.local(run.path().resolve("generation"))) {
                session.compute(Task.gather(missing));
            }
        }
        return folder;
    }

    /** @param options of DuckDB's {@code COPY} */
    public static long write(String select, String options, String file) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            Path written = workspace.newFile("");
            long rows = workspace.execute("COPY (" + select + ") TO " + Sql.text(written) + " (" + options + ")");
            Storage.guarded().write(file, Storage.Content.of(written));
            return rows;
        }
    }
}
