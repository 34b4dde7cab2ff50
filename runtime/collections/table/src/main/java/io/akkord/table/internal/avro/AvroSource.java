package io.akkord.table.internal.avro;

import io.akkord.formats.avro.AvroReader;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.format.AvroOptions;
import io.akkord.table.format.Option;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.FileSource;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.source.file.DriftedTypes.Typed;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.ListedFiles;
import io.akkord.table.internal.source.file.PartitionPacking;
import io.akkord.table.internal.source.file.PathColumns;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A table of Avro container files. Listing reads the header and the first block of each. */
public record AvroSource(FileSet files, List<Option> options) implements FileSource {

    /** About how much larger the same rows are as text, for which the size of a partition is meant. */
    private static final int EXPANSION = 4;

    private static final int VALUE_BYTES = 16;

    private record Header(
            StoredFile file, List<Column> columns, AvroDefaults defaults, boolean hasWideDecimal, long rows) {}

    public static AvroSource of(List<String> patterns, AvroOptions options) {
        return GivenOptions.read(options.given(), given -> new AvroSource(FileSet.of(patterns, given), given.all()));
    }

    @Override
    public Listing listNow(long partitionBytes) throws IOException, SQLException {
        Storage storage = Storage.guarded();
        ListedFiles listed = files.list(storage);
        List<StoredFile> stored = listed.files();
        List<Header> headers = Concurrently.map(stored, file -> header(storage, file));
        Set<String> guesses = new LinkedHashSet<>();
        List<Column> columns;
        try (Workspace workspace = Workspace.open()) {
            DriftedTypes types = new DriftedTypes(workspace, files.unionByName(), false);
            columns = merge(headers, types);
            guesses.addAll(types.guesses());
        }
        guesses.addAll(AvroDefaults.guesses(
                headers.stream().map(Header::defaults).distinct().toList()));
        headers.stream()
                .filter(Header::hasWideDecimal)
                .findFirst()
                .ifPresent(header -> guesses.add(FileSet.shown(header.file)
                        + " has decimals of more than 38 digits, which are read as text; cast them in the query"));
        PathColumns paths = new PathColumns(files, GivenOptions.of(options), listed, columns);
        long storedBytes = Math.max(1, partitionBytes / EXPANSION);
        List<Piece> pieces = new ArrayList<>();
        for (StoredFile file : stored) {
            long count = (file.size() - 1) / storedBytes + 1;
            long step = (file.size() - 1) / count + 1;
            for (long from = 0; from < file.size(); from += step) {
                pieces.add(paths.piece(file, from, from + step));
            }
        }
        long rows = headers.stream().mapToLong(Header::rows).sum();
        return paths.listing(
                new TableFacts(
                        files.label(),
                        columns,
                        rows,
                        Collections.nCopies(columns.size(), new TableFacts.Statistics(Math.max(1, rows), VALUE_BYTES)),
                        false,
                        List.copyOf(guesses)),
                PartitionPacking.packFiles(pieces, piece -> piece.to() - piece.from(), storedBytes).stream()
                        .<Partition>map(AvroPartition::new)
                        .toList());
    }

    private static Header header(Storage storage, StoredFile file) throws IOException {
        try (AvroReader reader = AvroPartition.reader(storage, file, 0, file.size())) {
            AvroColumns own = new AvroColumns(file, reader.schema());
            return new Header(
                    file,
                    own.columns(),
                    AvroDefaults.of(reader.schema()),
                    own.hasWideDecimal(),
                    reader.next() ? reader.estimatedRecords() : 0);
        }
    }

    private List<Column> merge(List<Header> headers, DriftedTypes types) throws SQLException {
        Map<String, Typed> merged = new LinkedHashMap<>();
        Map<List<Column>, StoredFile> schemas = new LinkedHashMap<>();
        headers.forEach(header -> schemas.putIfAbsent(header.columns, header.file));
        for (Map.Entry<List<Column>, StoredFile> schema : schemas.entrySet()) {
            if (!files.unionByName()) {
                ColumnNames.requireSame(
                        headers.getFirst().file,
                        Names.of(headers.getFirst().columns),
                        schema.getValue(),
                        Names.of(schema.getKey()));
            }
            for (Column column : schema.getKey()) {
                String key = ColumnNames.key(column.name());
                Typed own = new Typed(column.name(), SqlType.parse(column.type()), schema.getValue());
                Typed known = merged.get(key);
                merged.put(key, known == null ? own : types.merge(known, own));
            }
        }
        if (merged.size() > ColumnNames.LIMIT) {
            throw new TableException(files.label() + " has " + ColumnNames.TOO_MANY);
        }
        return merged.values().stream()
                .map(column -> new Column(column.name(), column.type().toString()))
                .toList();
    }
}
