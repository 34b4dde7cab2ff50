package io.akkord.table.internal.write;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.os.FileNames;
import io.akkord.api.internal.os.LocalPath;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.OutputFolder.Part;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.RecordedKeyTypes;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes each partition that has rows as a part of a folder, or as one below {@code key=value} for each value that it has. */
public record PartSink(OutputFolder folder, OutputFormat format, List<String> keys) implements Sink<List<Part>> {

    @Override
    public List<Part> take(Workspace workspace, String select, List<Column> columns, int partition)
            throws SQLException, IOException {
        Path written = workspace.newFile("");
        boolean marksKeys = !keys.isEmpty()
                && FileNames.ignoresCase(WorkerEnvironment.current().scratch());
        String rows = marksKeys ? MarkedKeys.select(select, columns, keys) : select;
        if (workspace.produced(Copy.ofParts(format, keys, columns).run(workspace, rows, columns, written)) == 0) {
            return List.of();
        }
        if (keys.isEmpty()) {
            return List.of(part(nameOf(partition), written, columns));
        }
        String types = RecordedKeyTypes.infix(keys.stream()
                .flatMap(key -> columns.stream().filter(column -> column.name().equals(key)))
                .toList());
        List<Column> inFiles =
                columns.stream().filter(column -> !keys.contains(column.name())).toList();
        List<Part> parts = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(written)) {
            for (Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
                String found = LocalPath.withSlashes(written.relativize(file.getParent()) + "/");
                String values = marksKeys ? MarkedKeys.unmarked(found) : found;
                parts.add(part(escaped(values) + nameOf(partition) + "-" + parts.size() + types, file, inFiles));
            }
        }
        return List.copyOf(parts);
    }

    /** All parts; if there is none, one without rows, which tells readers the columns. */
    public List<Part> atLeastOne(List<Column> columns, List<List<Part>> written) throws SQLException, IOException {
        List<Part> parts = written.stream().flatMap(List::stream).toList();
        if (!parts.isEmpty()) {
            return parts;
        }
        try (Workspace workspace = Workspace.open()) {
            Path file = workspace.newFile("");
            Copy.ofOneFile(format, true).run(workspace, Sql.empty(columns), columns, file);
            return List.of(part(nameOf(0), file, columns));
        }
    }

    /** Unless they are escaped, readers take the word NULL for no value, and leave out folders with hidden names. Windows drops a last dot. */
    private static String escaped(String folders) {
        return folders.replaceAll("=N(?=(?i:ULL)/)", "=%4E")
                .replaceAll("=n(?=(?i:ull)/)", "=%6E")
                .replaceAll("(?<=^|/)\\.|\\.(?=crc/)" + (OperatingSystem.IS_WINDOWS ? "|\\.(?=/)" : ""), "%2E");
    }

    private static String nameOf(int partition) {
        return String.format(Locale.ROOT, "part-%06d", partition);
    }

    private Part part(String name, Path file, List<Column> columns) throws IOException {
        return folder.write(name + format.ending(), OutputFile.ofPart(format, columns, file));
    }
}
