package io.akkord.table.internal.write;

import io.akkord.api.Blob;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.Extent;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** A piece of one file that holds a whole table. */
public record FilePiece(Blob bytes, long rows) {

    /** Makes a piece of each partition; only the first has a header. */
    public record Writer(OutputFormat format) implements Sink<FilePiece> {
        @Override
        public FilePiece take(Workspace workspace, String select, List<Column> columns, int partition)
                throws SQLException, IOException {
            Path file = workspace.newFile("");
            long rows = Copy.ofOneFile(format, partition == 0).run(workspace, select, columns, file);
            return new FilePiece(Blob.take(file), workspace.produced(rows));
        }
    }

    /** One piece of all that {@link Rows.Keep} gave, as Parquet files cannot be appended to each other. */
    public static FilePiece parquet(List<Column> columns, List<Partition> kept) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            String all = Rows.open(kept.stream().map(Rows.class::cast).toList(), workspace, columns);
            return new Writer(OutputFormat.PARQUET).take(workspace, all, columns, 0);
        }
    }

    public Extent extent() {
        return new Extent(rows, bytes.size());
    }
}
