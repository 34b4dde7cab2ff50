package io.akkord.stream.table;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Location;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.files.FileContent;
import io.akkord.stream.internal.source.SourceSurvey;
import io.akkord.stream.internal.source.UntimedSurvey;
import io.akkord.stream.value.StreamException;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.internal.source.csv.CsvSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the rows of arriving CSV files as a stream source, and delivers them as JSON objects for {@code Streams.json}.
 * Each file is parsed separately, with the rules of {@code Tables.csv}. Offsets are measured in rows.
 *
 * <p>A file must be complete when it appears, so write it under a hidden name and then rename it. A file that changes
 * after its first rows were read fails the stream.
 *
 * @param pattern a directory, or a path or URL with wildcards
 * @param options the options for parsing each file
 */
public record CsvFiles(String pattern, CsvOptions options) implements Source {

    private static final int BATCH_ROWS = 100_000;

    /**
     * Returns a source that infers the format and column types of each file.
     *
     * @param pattern a directory, or a path or URL with wildcards
     */
    public static CsvFiles in(String pattern) {
        return in(pattern, CsvOptions.DEFAULT);
    }

    /**
     * Returns a source with explicit parsing options. Specify the column types to get the same types for all files.
     *
     * @param pattern a directory, or a path or URL with wildcards
     */
    public static CsvFiles in(String pattern, CsvOptions options) {
        var _ = CsvSource.of(List.of(pattern), options);
        return new CsvFiles(Storage.absolute(pattern), options);
    }

    @Override
    public String name() {
        return "CSV files " + Location.of(pattern);
    }

    @Override
    public String describe(Range range) {
        return Location.of(range.split()).toString();
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return survey(new UntimedSurvey(last, isFinal));
    }

    /** Returns the next range of rows for each file, in order of file name. */
    @Override
    public List<Range> survey(Survey survey) throws IOException {
        Map<String, Range> ranges = new LinkedHashMap<>();
        long left = BATCH_ROWS;
        List<StoredFile> files = files();
        Map<String, String> read = originals(survey, files);
        for (StoredFile file : files) {
            Range range = new CsvFile(file, options).look(survey);
            long rows = CsvFile.isResting(range) ? 0 : Math.min(left, range.end() - range.to());
            ranges.put(
                    range.split(), new Range(range.split(), range.to(), range.to() + rows, range.end(), range.memo()));
            left -= rows;
            if (rows > 0 && range.to() == 0) {
                reportIfCopied(survey, range, read, files);
            }
        }
        // A file that is renamed before it has rested was not yet a delivery, and is no loss.
        survey.last().values().stream()
                .filter(CsvFile::isResting)
                .forEach(range -> ranges.putIfAbsent(range.split(), new Range(range.split(), 0, 0, 0, "")));
        ranges.keySet().forEach(survey::idle);
        return List.copyOf(ranges.values());
    }

    /**
     * Names the files that were read, by checksum or else by version. Local files of one size and time may differ, so their versions
     * count only once they are gone.
     */
    private Map<String, String> originals(Survey survey, List<StoredFile> files) {
        Set<String> present = files.stream().map(StoredFile::url).collect(Collectors.toSet());
        Map<String, String> originals = new HashMap<>();
        for (Range last : survey.last().values()) {
            Optional<String> checksum = CsvFile.contentOf(last).map(FileContent::checksum);
            if (last.to() > 0 && (checksum.isPresent() || Storage.isUrl(pattern) || !present.contains(last.split()))) {
                originals.putIfAbsent(checksum.orElse(CsvFile.versionOf(last)), describe(last));
            }
        }
        return originals;
    }

    private void reportIfCopied(Survey survey, Range first, Map<String, String> originals, List<StoredFile> files) {
        CsvFile.contentOf(first)
                .map(content -> originals.putIfAbsent(content.checksum(), describe(first)))
                .or(() -> Optional.ofNullable(originals.get(CsvFile.versionOf(first))))
                .ifPresent(original -> SourceSurvey.copies(
                        survey,
                        describe(first),
                        original,
                        files.stream()
                                .noneMatch(file ->
                                        Location.of(file.url()).toString().equals(original))));
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        Optional<StoredFile> file = Storage.guarded().find(range.split());
        if (file.isPresent()) {
            new CsvFile(file.get(), options).read(range, each);
        } else {
            each.lost(describe(range)
                    + " is gone, and its rows are still needed; put it back, and start the stream again");
        }
    }

    /** A pattern may match nothing yet, and a bucket has no empty folders. A local folder must exist. */
    private List<StoredFile> files() throws IOException {
        try {
            return Storage.guarded().list(pattern).stream()
                    .filter(file -> file.size() > 0)
                    .toList();
        } catch (NoSuchFileException none) {
            String folder = pattern.replaceFirst("(?s)[^/]*[*?{].*", "");
            if (Storage.isUrl(pattern) || Files.isDirectory(Path.of(folder))) {
                return List.of();
            }
            throw new StreamException(
                    "there is no folder " + folder + " on this worker; create it, or mount it there", none);
        }
    }
}
