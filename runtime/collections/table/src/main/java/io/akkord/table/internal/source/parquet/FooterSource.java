package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.FileSource;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.PartitionPacking;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The table of {@code parquet_metadata} or a function like it. Only footers are fetched, and the engine describes copies of them. */
public record FooterSource(String function, FileSet files) implements FileSource {

    public static final Set<String> FUNCTIONS =
            Set.of("parquet_metadata", "parquet_schema", "parquet_file_metadata", "parquet_kv_metadata");

    /** The footers that one task describes. */
    public record Footers(String function, List<StoredFile> files) implements Partition {

        @Override
        public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
            List<String> selects = new ArrayList<>();
            for (StoredFile file : files) {
                selects.add(select(function, file, workspace));
            }
            return Sql.unionAll(selects);
        }
    }

    @Override
    public Listing listNow(long partitionBytes) throws IOException, SQLException {
        List<StoredFile> stored = files.list(Storage.guarded()).files();
        try (Workspace workspace = Workspace.open()) {
            String first = select(function, stored.get(0), workspace);
            long rows = stored.size() * Long.parseLong(workspace.text("SELECT count(*) FROM (" + first + ")"));
            return new Listing(
                    new TableFacts(
                            function + " of " + files.label(),
                            workspace.describe(first),
                            rows,
                            List.of(),
                            false,
                            List.of()),
                    PartitionPacking.packFiles(stored, file -> 1, partitionBytes).stream()
                            .<Partition>map(group -> new Footers(function, group))
                            .toList(),
                    0);
        }
    }

    /** The copy is sparse, and has the size of the file because that is among the columns. */
    private static String select(String function, StoredFile file, Workspace workspace) throws IOException {
        ByteBuffer tail = Footer.read(Storage.guarded(), file).tail().duplicate();
        Path copy = workspace.newFile(".parquet");
        try (FileChannel out = FileChannel.open(
                copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SPARSE)) {
            while (tail.hasRemaining()) {
                out.write(tail, file.size() - tail.remaining());
            }
        }
        return "SELECT * REPLACE (%s AS file_name) FROM %s(%s)"
                .formatted(Sql.text(FileSet.shown(file)), Sql.name(function), Sql.text(copy));
    }
}
