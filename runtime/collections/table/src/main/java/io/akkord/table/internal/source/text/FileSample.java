package io.akkord.table.internal.source.text;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Shows a sampler the beginnings of some files. Remote files are fetched concurrently, most by one request. For one thread. */
final class FileSample {
    private static final int USUAL_FILES = 32;
    private static final int FILES_OF_REMOTE_PARTITIONS = 12;
    private static final long SAMPLED_BYTES = 4 << 20;

    private static final long SAMPLED_ROWS = 20_000;
    private static final long BYTES_FOR_EMPTY_COLUMNS = 16 << 20;
    private static final int MOST_PREFETCHED = 512 << 10;

    private interface Action {
        void take(TextFile file) throws IOException;
    }

    private final Storage storage = Storage.guarded();
    private final TextSettings settings;
    private final Sampler sampler;

    /** The first files that have more rows than were sampled. */
    private final Map<StoredFile, TextFile> unfinished = new LinkedHashMap<>();

    private int filesLeft;
    private long rows;
    private long bytes;

    FileSample(TextSettings settings, Sampler sampler) {
        this.settings = settings;
        this.sampler = sampler;
    }

    /**
     * A query often needs only one of many remote folders {@code key=value}, so fewer of those are sampled. The sample does
     * not follow the query's filter, because types and skipped rows must be the same in all queries.
     */
    static int usualCount(List<StoredFile> files) {
        return files.size() > USUAL_FILES && files.getFirst().url().matches(".+://.+=.*/.+")
                ? FILES_OF_REMOTE_PARTITIONS
                : USUAL_FILES;
    }

    /** Samples the first file, the last, and some evenly between. Returns whether that were all rows of all files. */
    boolean read(List<StoredFile> files, int most) throws IOException {
        int count = Math.min(most, files.size());
        filesLeft = count;
        // Readers fill their buffers beyond the last sampled row.
        int prefetched = (int) Math.min(MOST_PREFETCHED, 2 * SAMPLED_BYTES / Math.max(1, count));
        open(
                IntStream.range(0, count)
                        .mapToObj(i -> files.get((int) (i * (files.size() - 1L) / Math.max(1, count - 1))))
                        .toList(),
                prefetched,
                this::sample);
        if (settings.sampleRows().isEmpty()) {
            searchEmptyColumns();
        }
        return count == files.size() && unfinished.isEmpty();
    }

    long expectedRows(double allBytes) {
        return Math.max(rows, Math.round(allBytes * rows / Math.max(1, bytes)));
    }

    /** Those of the files that can be cut into pieces. */
    Set<StoredFile> cuttable(List<StoredFile> files, RowFormat format) throws IOException {
        Set<StoredFile> cuttable = new HashSet<>();
        open(files, 0, file -> {
            if (file.isSeekable() && format.canCut(file)) {
                cuttable.add(file.stored());
            }
        });
        return cuttable;
    }

    /** What one file leaves of its share, the next ones get. */
    private void sample(TextFile file) throws IOException {
        long mostBytes = settings.sampleRows().isEmpty() ? SAMPLED_BYTES : Long.MAX_VALUE;
        Sampler.Extent share = new Sampler.Extent(
                (settings.sampleRows().orElse(SAMPLED_ROWS) - rows) / filesLeft, (mostBytes - bytes) / filesLeft);
        filesLeft--;
        try {
            Sampler.Extent read = sampler.sample(file, share);
            rows += read.rows();
            bytes += read.bytes();
            if (!share.isBeyond(read.rows(), read.bytes()) && unfinished.size() < USUAL_FILES) {
                unfinished.put(file.stored(), file);
            }
        } catch (BadRow bad) {
            throw bad.in(file, 0);
        }
    }

    private void searchEmptyColumns() throws IOException {
        for (TextFile file : unfinished.values()) {
            try {
                if (sampler.hasEmptyColumns()) {
                    sampler.sampleEmptyColumns(
                            file, new Sampler.Extent(Long.MAX_VALUE, BYTES_FOR_EMPTY_COLUMNS / unfinished.size()));
                }
            } catch (BadRow beyondSample) {
                // It fails only the queries that read so far.
            }
        }
    }

    private void open(List<StoredFile> files, int prefetched, Action action) throws IOException {
        boolean isRemote = files.stream().anyMatch(file -> Storage.isUrl(file.url()));
        int batch = isRemote ? Concurrently.REQUESTS : 1;
        for (int from = 0; from < files.size(); from += batch) {
            for (TextFile file : Concurrently.map(
                    files.subList(from, Math.min(files.size(), from + batch)),
                    stored -> open(stored, isRemote ? prefetched : 0))) {
                action.take(file);
            }
        }
    }

    private TextFile open(StoredFile file, int prefetched) throws IOException {
        TextFile known = unfinished.get(file);
        return known == null ? new TextFile(storage, file, settings.encoding(), prefetched) : known;
    }
}
