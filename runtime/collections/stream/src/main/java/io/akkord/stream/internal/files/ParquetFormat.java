package io.akkord.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.formats.json.JsonText;
import io.akkord.storage.Storage;
import io.akkord.stream.internal.sink.RecordEncoding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.internal.write.FilePiece;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Writes Parquet with the engine of {@code akkord-table}. */
public record ParquetFormat(List<Column> columns) implements FileFormat {

    /** Lines are handed to the engine in pieces of this size, so that a file need not fit into the heap. */
    private static final int PIECE_CHARS = 8 << 20;

    @Override
    public String ending() {
        return ".parquet";
    }

    @Override
    public String schema() {
        return new String(JsonText.of(this), UTF_8);
    }

    @Override
    public byte[] line(Object record) {
        return GivenRows.of(List.of(record), columns, 1).getFirst().lines().getBytes(UTF_8);
    }

    @Override
    public ParquetFormat fitting(List<?> records) {
        if (records.isEmpty() || !(records.getFirst() instanceof Record first)) {
            return this;
        }
        List<String> names = Stream.of(first.getClass().getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        return names.equals(columns.stream().map(Column::name).toList())
                ? this
                : new ParquetFormat(TypeInference.columns(first.getClass(), List.of()));
    }

    /** @throws RejectedRecordsException if some records do not fit the columns */
    public GivenRows rows(List<?> records) throws IOException {
        try {
            return GivenRows.of(records, columns, Long.MAX_VALUE).getFirst();
        } catch (RuntimeException e) {
            var _ = RecordEncoding.all(records, this::line);
            throw e;
        }
    }

    public Storage.Content content(List<?> records) throws IOException, SQLException {
        try (Workspace workspace = Workspace.open()) {
            return parquet(workspace, rows(records).open(workspace, columns, Set.of()), columns);
        }
    }

    @Override
    public Storage.Content convert(Path lines, String schema) throws IOException, SQLException {
        List<Column> stored =
                JsonText.parse(ParquetFormat.class, schema.getBytes(UTF_8)).columns();
        try (Workspace workspace = Workspace.open();
                BufferedReader in = Files.newBufferedReader(lines)) {
            List<String> pieces = new ArrayList<>();
            for (String line = in.readLine(); line != null; ) {
                StringBuilder piece = new StringBuilder();
                for (; line != null && piece.length() < PIECE_CHARS; line = in.readLine()) {
                    piece.append(line).append('\n');
                }
                pieces.add(new GivenRows(piece.toString()).open(workspace, stored, Set.of()));
            }
            return parquet(workspace, String.join(" UNION ALL ", pieces), stored);
        }
    }

    private static Storage.Content parquet(Workspace workspace, String rows, List<Column> columns)
            throws IOException, SQLException {
        FilePiece file = new FilePiece.Writer(OutputFormat.PARQUET).take(workspace, rows, columns, 0);
        return out -> {
            try (InputStream in = file.bytes().open()) {
                in.transferTo(out);
            }
        };
    }
}
