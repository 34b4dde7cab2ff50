package io.akkord.stream.table;

import io.akkord.formats.json.JsonText;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.files.FileContent;
import io.akkord.stream.internal.source.UntimedSurvey;
import io.akkord.stream.value.StreamException;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.csv.CsvSource;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.text.SkippingPartition;
import io.akkord.table.internal.value.FromEngine;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One split of {@link CsvFiles}. Its memo has the version of the file and, once the file has rested, the number of rows in each of its
 * partitions, so that a batch parses only those that it needs. Its {@link FileContent} follows these numbers, if that is known.
 */
record CsvFile(StoredFile file, CsvOptions options) {

    private static final long PARTITION_BYTES = 4 << 20;
    private static final long REST_MILLIS = 1000;

    /** Precedes, in place of the counts, the time at which the file has rested. */
    private static final String DUE = "due ";

    /** Stands in place of the counts once the change of a file was accepted as a loss. */
    private static final String SKIPPED = "skipped";

    private static final String CONTENT = " #";

    /** A resting file has a lag of one row, so that the stream waits for it. */
    static boolean isResting(Range range) {
        return range.memo().contains("\n" + DUE);
    }

    /** Returns a range that ends where reading goes on. A new file is not read until a later look finds it unchanged. */
    Range look(Source.Survey survey) throws IOException {
        Range last = survey.last().getOrDefault(file.url(), new Range(file.url(), 0, 0, 0, ""));
        long now = survey.now().toEpochMilli();
        Optional<Range> same = last.memo().startsWith(version()) ? withSameContent(last) : Optional.empty();
        if (same.isPresent()) {
            String state = last.memo().substring(version().length());
            boolean isDue =
                    isResting(last) && (survey.isFinal() || now >= Long.parseLong(state.substring(DUE.length())));
            return isDue || state.isEmpty() ? counted(survey.isFinal()) : same.get();
        }
        if (last.to() > 0) {
            survey.lost(change());
            return new Range(file.url(), last.to(), last.to(), last.to(), version() + SKIPPED);
        }
        if (survey.isFinal()) {
            return counted(true);
        }
        return survey instanceof UntimedSurvey
                ? new Range(file.url(), 0, 0, 0, version())
                : new Range(file.url(), 0, 0, 1, version() + DUE + (now + REST_MILLIS));
    }

    /** Returns the range with the present mark of the file, unless it has other bytes although its size and time are the same. */
    private Optional<Range> withSameContent(Range last) throws IOException {
        FileContent known = contentOf(last).orElse(null);
        if (known == null || !known.isOutdatedBy(FileContent.unread(file.url()))) {
            return Optional.of(last);
        }
        FileContent present = FileContent.read(file);
        String memo = last.memo().replace(CONTENT + known, CONTENT + present);
        return Optional.of(new Range(last.split(), last.from(), last.to(), last.end(), memo))
                .filter(any -> present.checksum().equals(known.checksum()));
    }

    static Optional<FileContent> contentOf(Range range) {
        int start = range.memo().indexOf(CONTENT, versionOf(range).length());
        return start < 0
                ? Optional.empty()
                : Optional.of(FileContent.parse(range.memo().substring(start + CONTENT.length())));
    }

    private Range counted(boolean isFinal) throws IOException {
        String content = CONTENT + FileContent.read(file);
        List<Long> counts = count(isFinal);
        return new Range(
                file.url(),
                0,
                0,
                counts.stream().mapToLong(Long::longValue).sum(),
                version() + counts.stream().map(String::valueOf).collect(Collectors.joining(" ")) + content);
    }

    /** Reads all cells, so that a bad file is refused before any of its rows is taken, and can be corrected. */
    private List<Long> count(boolean isFinal) throws IOException {
        try {
            TableSource.Listing listing = list();
            listing.facts().guesses().forEach(this::warn);
            reportSkippedRows(listing);
            List<Long> counts = new ArrayList<>();
            for (int partition = 0; partition < listing.partitions().size(); partition++) {
                try (Workspace workspace = Workspace.open()) {
                    counts.add(Long.valueOf(workspace.text("SELECT count(*) " + from(listing, partition, workspace))));
                }
            }
            return counts;
        } catch (IOException e) {
            // An archive that breaks off may still be being written, but a stream that ends does not wait for it.
            if (isFinal && e.getCause() instanceof EOFException && !(e instanceof FileSystemException)) {
                throw new StreamException(e.getMessage() + "; repair it, or move it away", e);
            }
            throw e;
        } catch (TableException | SQLException e) {
            throw new StreamException(String.valueOf(e.getMessage()), e);
        }
    }

    private void reportSkippedRows(TableSource.Listing listing) throws IOException, SQLException {
        long skipped = 0;
        for (Partition partition : listing.partitions()) {
            if (partition instanceof SkippingPartition skipping) {
                skipped += SkippingPartition.countRejects(
                                skipping, listing.facts().columns(), 0)
                        .stream()
                        .mapToLong(SkippingPartition.Tally::rejected)
                        .sum();
            }
        }
        if (skipped > 0) {
            warn("ignore_errors skips " + skipped + " of its rows; read the file as a table to see its rejects");
        }
    }

    private void warn(String message) {
        System.getLogger(CsvFiles.class.getName())
                .log(System.Logger.Level.WARNING, FileSet.shown(file) + ": " + message);
    }

    void read(Range range, Source.Receiver each) throws Exception {
        if (!range.memo().startsWith(version())
                || range.memo().endsWith(SKIPPED)
                || withSameContent(range).isEmpty()) {
            each.lost(change());
            return;
        }
        TableSource.Listing listing = list();
        String[] counts = range.memo().substring(version().length()).split(" ");
        long offset = range.from();
        long first = 0;
        for (int partition = 0; offset < range.to(); partition++) {
            long next = first + Long.parseLong(counts[partition]);
            if (offset < next) {
                for (byte[] json : rows(listing, partition, offset - first, Math.min(next, range.to()) - offset)) {
                    each.accept(offset++, json);
                }
            }
            first = next;
        }
    }

    private static List<byte[]> rows(TableSource.Listing listing, int partition, long skipped, long count)
            throws IOException, SQLException {
        List<Column> columns = listing.facts().columns();
        List<SqlType> types = FromEngine.types(columns);
        try (Workspace workspace = Workspace.open()) {
            return workspace.query(
                    FromEngine.select(
                            from(listing, partition, workspace) + " LIMIT " + count + " OFFSET " + skipped, types),
                    row -> {
                        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                        FromEngine.row(row, types)
                                .forEach(value ->
                                        fields.put(columns.get(fields.size()).name(), value));
                        return JsonText.of(fields);
                    });
        }
    }

    private static String from(TableSource.Listing listing, int partition, Workspace workspace)
            throws IOException, SQLException {
        List<Column> columns = listing.facts().columns();
        return "FROM ("
                + listing.partitions()
                        .get(partition)
                        .open(
                                workspace,
                                columns,
                                IntStream.range(0, columns.size()).boxed().collect(Collectors.toSet()))
                + ")";
    }

    private TableSource.Listing list() throws IOException, SQLException {
        TableSource.Listing listing = CsvSource.of(List.of(file.url()), options).listNow(PARTITION_BYTES);
        Storage.guarded().requireUnchanged(file);
        return listing;
    }

    static String versionOf(Range range) {
        return range.memo().substring(0, range.memo().indexOf('\n') + 1);
    }

    private String version() {
        return file.size() + " " + file.version() + "\n";
    }

    private String change() {
        return FileSet.shown(file)
                + " has changed after its rows were read; give each new file a new name, and move it into"
                + " the folder when it is complete";
    }
}
