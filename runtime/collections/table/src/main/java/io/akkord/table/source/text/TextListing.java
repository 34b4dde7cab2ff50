package io.akkord.table.source.text;

import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.engine.Partition;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.GivenOptions;
import io.akkord.table.source.TableFacts;
import io.akkord.table.source.TableSource;
import io.akkord.table.source.file.ColumnNames;
import io.akkord.table.source.file.FileSet;
import io.akkord.table.source.file.PartitionPacking;
import io.akkord.table.source.file.PathColumns;
import io.akkord.table.source.file.Piece;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists a table of text files: samples a few of them, and cuts all by their sizes. For one thread. */
public final class TextListing {
    private static final int SAMPLED_FILES = 32;
    private static final long SAMPLED_BYTES = 4 << 20;
    private static final int COMPRESSION_RATIO = 4;

    private final FileSet set;
    private final TextSettings settings;
    private final GivenOptions additional;
    private final Map<Charset, String> encodingGuesses = new LinkedHashMap<>();
    private long sampledRows;
    private long sampledBytes;

    public TextListing(FileSet set, TextSettings settings, GivenOptions additional) {
        this.additional = additional;
        this.set = set;
        this.settings = settings;
    }

    public TableSource.Listing list(Sampler sampler, long partitionBytes) throws IOException, SQLException {
        List<StoredFile> files = set.list(Storage.guarded()).stream()
                .filter(file -> file.size() > 0)
                .toList();
        sample(sampler, files);
        double bytes = files.stream()
                .mapToDouble(file -> (double) plainBytes(file, file.size()))
                .sum();
        Sampler.Guess guess = sampler.guess(
                set.label(), Math.max(sampledRows, Math.round(bytes * sampledRows / Math.max(1, sampledBytes))));
        TableFacts own = guess.facts();
        if (own.columns().isEmpty() || own.columns().size() > ColumnNames.LIMIT) {
            throw new TableException(set.label()
                    + (own.columns().isEmpty()
                            ? " is empty: there is not even the name of a column"
                            : " has " + ColumnNames.TOO_MANY));
        }
        PathColumns paths = new PathColumns(set, additional, files, own.columns());
        List<Piece> pieces = new ArrayList<>();
        for (StoredFile file : files) {
            long count = pieceCount(file, guess.format(), partitionBytes);
            long step = file.size() / count;
            for (long i = 0; i < count; i++) {
                pieces.add(paths.piece(file, i * step, i + 1 == count ? file.size() : (i + 1) * step));
            }
        }
        List<String> guesses = Stream.concat(encodingGuesses.values().stream(), own.guesses().stream())
                .toList();
        return paths.listing(
                new TableFacts(own.label(), own.columns(), own.rows(), own.statistics(), false, guesses),
                PartitionPacking.packFiles(
                                pieces, piece -> plainBytes(piece.file(), piece.to() - piece.from()), partitionBytes)
                        .stream()
                        .<Partition>map(group -> new TextPartition(guess.format(), settings.encoding(), group))
                        .toList());
    }

    /** The first file, the last, and some evenly between; what one leaves of its share, the next ones get. */
    private void sample(Sampler sampler, List<StoredFile> files) throws IOException {
        boolean readsAll = settings.sampleRows() == Long.MAX_VALUE || set.unionByName();
        int count = readsAll ? files.size() : Math.min(SAMPLED_FILES, files.size());
        long bytes = settings.sampleRows() == TextSettings.USUAL_SAMPLE ? SAMPLED_BYTES : Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            TextFile file = new TextFile(
                    files.get((int) (i * (files.size() - 1L) / Math.max(1, count - 1))), settings.encoding());
            if (settings.encoding().isEmpty() && !file.charset().equals(StandardCharsets.UTF_8)) {
                encodingGuesses.putIfAbsent(
                        file.charset(),
                        FileSet.shown(file.stored()) + " is in " + file.charset() + "; else set encoding");
            }
            try {
                Sampler.Extent read = sampler.sample(
                        file,
                        new Sampler.Extent(
                                (settings.sampleRows() - sampledRows) / (count - i),
                                (bytes - sampledBytes) / (count - i)));
                sampledRows += read.rows();
                sampledBytes += read.bytes();
            } catch (BadRow bad) {
                throw bad.in(file, 0);
            }
        }
    }

    private long pieceCount(StoredFile stored, RowFormat format, long partitionBytes) throws IOException {
        if (stored.size() <= partitionBytes) {
            return 1;
        }
        TextFile file = new TextFile(stored, settings.encoding());
        return file.isSeekable() && format.canCut(file) ? (stored.size() - 1) / partitionBytes + 1 : 1;
    }

    private static long plainBytes(StoredFile file, long stored) {
        return Compression.ofName(file.url()) == Compression.NONE ? stored : COMPRESSION_RATIO * stored;
    }
}
