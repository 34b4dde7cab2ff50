package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.Bounds;
import io.akkord.table.internal.scan.PrunableSource;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.ListedFiles;
import io.akkord.table.internal.source.file.PathColumns;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Lists a table of Parquet files. It drops folders by their keys first, and row groups by the statistics in the other files' footers. */
final class ParquetListing implements PrunableSource {
    private static final int SAMPLED_FILES = 6;
    private static final long KEPT_BYTES = 4 << 20;

    /** Footers that are read together take about so much memory. */
    private static final long BATCH_BYTES = 4 << 20;

    private final Storage storage = Storage.guarded();
    private final FileSet set;
    private final Workspace workspace;
    private final long partitionBytes;
    private final Decoding decoding;
    private final MergedSchema schema;
    private final List<StoredFile> files;
    private final Map<StoredFile, Footer> kept = new ConcurrentHashMap<>();
    private final AtomicLong fetchedBytes = new AtomicLong();
    private final Set<StoredFile> seen = new HashSet<>();
    private final PathColumns paths;

    private interface FooterReader {
        void accept(StoredFile file, Footer footer) throws IOException, SQLException;
    }

    ParquetListing(FileSet set, GivenOptions options, Workspace workspace, long partitionBytes)
            throws IOException, SQLException {
        ParquetSettings settings = ParquetSettings.of(options);
        this.set = set;
        this.workspace = workspace;
        this.partitionBytes = partitionBytes;
        this.decoding = settings.decoding();
        this.schema = new MergedSchema(workspace, settings, set.unionByName());
        ListedFiles listed =
                set.list(storage).withoutPlaceholders(file -> footer(file).rows() > 0);
        this.files = listed.files();
        if (set.unionByName()) {
            readAllSchemas();
        } else {
            int count = Storage.isUrl(files.get(0).url()) ? Math.min(SAMPLED_FILES, files.size()) : 1;
            readFooters(
                    IntStream.range(0, count)
                            .mapToObj(i -> files.get((int) (i * (files.size() - 1L) / Math.max(1, count - 1))))
                            .toList(),
                    schema::add,
                    () -> false);
        }
        this.paths = new PathColumns(
                set,
                options,
                listed,
                schema.fields().stream().map(TableField::column).toList());
    }

    @Override
    public TableSource.Listing outline() throws IOException, SQLException {
        return list(files.subList(0, 1), Selection.ALL);
    }

    @Override
    public TableSource.Listing list(Pushdown pushdown) throws IOException, SQLException {
        // The engine may have found a condition impossible only for the types of the sampled files.
        if (pushdown.scans().isEmpty() || pushdown.equals(Pushdown.EVERYTHING)) {
            return list(files, Selection.ALL);
        }
        Selection selection = pushdown.selection();
        List<Column> keys = paths.columns();
        List<StoredFile> candidates = files.stream()
                .filter(file -> selection.mayInclude(
                        0,
                        column -> keys.contains(column)
                                ? Bounds.ofConstant(
                                        column.type(),
                                        paths.piece(file, 0, 0).pathValues().get(keys.indexOf(column)))
                                : Bounds.UNKNOWN))
                .toList();
        return list(
                pushdown.matchingKeys(
                        candidates, keys, file -> paths.piece(file, 0, 0).constants(keys), workspace),
                selection);
    }

    private TableSource.Listing list(List<StoredFile> wanted, Selection selection) throws IOException, SQLException {
        ParquetSurvey survey = new ParquetSurvey(schema, decoding, selection, partitionBytes);
        readFooters(wanted, survey::add, survey::isComplete);
        // Pruned files count for the types too, so any sign of drift has their footers read.
        if (schema.hasDrifted()) {
            readAllSchemas();
        }
        List<String> guesses = new ArrayList<>(schema.guesses());
        if (files.size() > seen.size() && !seen.containsAll(files)) {
            guesses.add("the files that the query does not need are taken to have the same column types as"
                    + " those that were looked at; to override, set union_by_name = true");
        }
        List<TableField> fields = schema.fields();
        return paths.listing(
                survey.facts(
                        set.label(),
                        TableField.columns(fields, workspace),
                        LocalParquet.inPlace(storage, files.get(0)).isPresent(),
                        guesses),
                survey.partitions(fields, paths));
    }

    private void readAllSchemas() throws IOException, SQLException {
        readFooters(files.stream().filter(file -> !seen.contains(file)).toList(), schema::add, () -> false);
    }

    /** The first footer tells how many to read at once. A local disk gains nothing from that. */
    private void readFooters(List<StoredFile> wanted, FooterReader reader, BooleanSupplier isDone)
            throws IOException, SQLException {
        int count = 1;
        int next = 0;
        while (next < wanted.size() && !isDone.getAsBoolean()) {
            List<StoredFile> batch = wanted.subList(next, Math.min(wanted.size(), next + count));
            for (Footer footer : Concurrently.map(batch, this::footer)) {
                StoredFile file = wanted.get(next++);
                reader.accept(file, footer);
                seen.add(file);
                count = Storage.isUrl(file.url())
                        ? (int) Math.min(
                                4 * Concurrently.REQUESTS,
                                1 + BATCH_BYTES / footer.tail().capacity())
                        : 1;
            }
        }
    }

    private Footer footer(StoredFile file) throws IOException {
        Footer footer = kept.get(file);
        if (footer == null) {
            footer = Footer.read(storage, file);
            if (fetchedBytes.getAndAdd(footer.tail().capacity()) < KEPT_BYTES) {
                kept.put(file, footer);
            }
        }
        return footer;
    }
}
