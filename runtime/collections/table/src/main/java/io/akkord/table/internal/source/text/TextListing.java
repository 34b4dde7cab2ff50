package io.akkord.table.internal.source.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.ListedFiles;
import io.akkord.table.internal.source.file.PartitionPacking;
import io.akkord.table.internal.source.file.PathColumns;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.schema.TableException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists a table of text files: samples a few of them, and cuts all by their sizes. For one thread. */
public final class TextListing {
    private static final int COMPRESSION_RATIO = 4;

    private final FileSet set;
    private final TextSettings settings;
    private final GivenOptions options;

    public TextListing(FileSet set, TextSettings settings, GivenOptions options) {
        this.options = options;
        this.set = set;
        this.settings = settings;
    }

    public TableSource.Listing list(Sampler sampler, long partitionBytes) throws IOException, SQLException {
        ListedFiles listed =
                set.list(Storage.guarded()).where(file -> file.size() > 0).withoutPlaceholders(this::hasRows);
        List<StoredFile> files = listed.files();
        FileSample sample = new FileSample(settings, sampler);
        boolean isComplete = sample.read(files, sampledFiles(files));
        double bytes = files.stream()
                .mapToDouble(file -> (double) plainBytes(file, file.size()))
                .sum();
        Sampler.Guess guess = sampler.guess(set.label(), sample.expectedRows(bytes), isComplete);
        TableFacts own = guess.facts();
        if (own.columns().isEmpty() || own.columns().size() > ColumnNames.LIMIT) {
            throw new TableException(set.label()
                    + (own.columns().isEmpty()
                            ? " is empty: it has no rows and no column names"
                            : " has " + ColumnNames.TOO_MANY));
        }
        PathColumns paths = new PathColumns(set, options, listed, own.columns());
        Set<StoredFile> cuttable = sample.cuttable(
                files.stream().filter(file -> file.size() > partitionBytes).toList(), guess.format());
        List<Piece> pieces = new ArrayList<>();
        for (StoredFile file : files) {
            long count = cuttable.contains(file) ? (file.size() - 1) / partitionBytes + 1 : 1;
            long step = file.size() / count;
            for (long i = 0; i < count; i++) {
                pieces.add(paths.piece(file, i * step, i + 1 == count ? file.size() : (i + 1) * step));
            }
        }
        return paths.listing(
                new TableFacts(own.label(), own.columns(), own.rows(), own.statistics(), false, own.guesses()),
                PartitionPacking.packFiles(
                                pieces, piece -> plainBytes(piece.file(), piece.to() - piece.from()), partitionBytes)
                        .stream()
                        .map(group -> partition(guess.format(), group))
                        .toList());
    }

    /** A single line may also be a row, unless it is the header of a CSV part that Akkord has written. */
    private boolean hasRows(StoredFile file) throws IOException {
        if (!OutputFolder.untagged(file.name()).equals("part-000000.csv")) {
            return true;
        }
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(new TextFile(file, settings.encoding()).open(), UTF_8))) {
            return lines.readLine() != null && lines.read() >= 0;
        }
    }

    private int sampledFiles(List<StoredFile> files) {
        boolean readsAll = settings.sampleRows().equals(Optional.of(Long.MAX_VALUE)) || set.unionByName();
        return readsAll
                ? Integer.MAX_VALUE
                : CommonOptions.sampledFiles(options).orElse(FileSample.usualCount(files));
    }

    private Partition partition(RowFormat format, List<Piece> pieces) {
        TextPartition text = new TextPartition(format, settings.encoding(), pieces);
        return SkipSettings.of(options)
                .<Partition>map(skips -> new SkippingPartition(text, skips))
                .orElse(text);
    }

    private static long plainBytes(StoredFile file, long stored) {
        return Compression.ofName(file.url()) == Compression.NONE ? stored : COMPRESSION_RATIO * stored;
    }
}
