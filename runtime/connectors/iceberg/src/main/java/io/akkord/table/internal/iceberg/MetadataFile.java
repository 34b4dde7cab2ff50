package io.akkord.table.internal.iceberg;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.lake.SeekableFile;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;

/**
 * The metadata file that describes a table. Only a catalog knows for certain which one is current. In a folder it is the one with
 * the highest number, unless the folder has traces of a failed commit or of another table that make this doubtful.
 */
record MetadataFile(String url, TableMetadata metadata, List<String> guesses) {
    private static final Pattern NUMBERED = Pattern.compile("v?(\\d{1,18})(-.*?)?(\\.gz)?\\.metadata\\.json(\\.gz)?");

    static MetadataFile find(LakeSource source, Storage storage) throws IOException {
        String location = source.location();
        Optional<String> version = source.choice().version();
        if (location.matches("(?s).*\\.metadata\\.json(\\.gz)?")) {
            if (version.isPresent()) {
                throw new TableException(location
                        + " already identifies one version; specify the table's directory, or choose a snapshot");
            }
            return new MetadataFile(location, read(location, storage), List.of());
        }
        List<StoredFile> files = storage.files(location + "/metadata", 1).stream()
                .filter(file -> number(file) >= 0
                        && version.map(wanted -> isVersion(file, wanted)).orElse(true))
                .sorted(Comparator.comparingLong(MetadataFile::number)
                        .thenComparing(StoredFile::url)
                        .reversed())
                .toList();
        if (files.isEmpty()) {
            throw new TableException(
                    location
                            + version.map(wanted -> " has no Iceberg metadata file of version " + wanted)
                                    .orElse(
                                            " is not an Iceberg table: it has no metadata directory with a numbered metadata.json file"));
        }
        StoredFile last = files.getFirst();
        TableMetadata metadata = read(last.url(), storage);
        requireUnrivalled(files, metadata, storage);
        // A table without a catalog commits by creating the file with the next number.
        return new MetadataFile(
                last.url(),
                metadata,
                version.isPresent() || last.name().startsWith("v")
                        ? List.of()
                        : List.of(
                                last.url()
                                        + " is taken for the current version because it has the highest number; else name the metadata file that the catalog has"));
    }

    /** Looks at both ends of the files that are not known to precede the last one. */
    private static void requireUnrivalled(List<StoredFile> files, TableMetadata metadata, Storage storage) {
        StoredFile last = files.getFirst();
        Set<String> earlier = metadata.previousFiles().stream()
                .map(entry -> entry.file().replaceFirst("(?s).*/", ""))
                .collect(Collectors.toSet());
        List<StoredFile> others = files.stream()
                .skip(1)
                .filter(file -> !earlier.contains(file.name()))
                .toList();
        for (int i = 0; i < others.size(); i++) {
            StoredFile other = others.get(i);
            boolean isAtEnd = i == 0 || number(other) == number(others.getLast());
            if (number(other) == number(last)
                    || (isAtEnd && read(other.url(), storage).lastUpdatedMillis() > metadata.lastUpdatedMillis())) {
                throw new TableException("Only the catalog knows whether " + last.url() + " or " + other.name()
                        + " is current, as after a failed commit or when a table was created again;"
                        + " specify the metadata file instead of the directory");
            }
        }
    }

    private static boolean isVersion(StoredFile file, String wanted) {
        return wanted.matches("\\d{1,18}")
                ? number(file) == Long.parseLong(wanted)
                : file.name().startsWith(wanted + ".");
    }

    private static long number(StoredFile file) {
        Matcher name = NUMBERED.matcher(file.name());
        return name.matches() ? Long.parseLong(name.group(1)) : -1;
    }

    private static TableMetadata read(String url, Storage storage) {
        return TableMetadataParser.read(new IcebergFiles(storage), url);
    }

    /** Iceberg records absolute paths. A table counts as copied or moved if it has the snapshot's manifest list in its new place. */
    IcebergFiles filesOf(Snapshot snapshot, Storage storage) throws IOException {
        IcebergFiles moved = new IcebergFiles(
                storage,
                SeekableFile.urlOf(metadata.location()).replaceFirst("/+$", ""),
                url.replaceFirst("/metadata/[^/]+$", ""));
        String list = SeekableFile.urlOf(Objects.requireNonNullElse(snapshot.manifestListLocation(), ""));
        return !moved.root().equals(url)
                        && !moved.url(list).equals(list)
                        && storage.find(moved.url(list)).isPresent()
                ? moved
                : new IcebergFiles(storage);
    }
}
