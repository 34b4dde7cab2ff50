package io.akkord.stream.file;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.stream.connect.Range;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Recognizes the content of a delivered whole file under another name. For one survey. */
final class DeliveredFiles {

    /** All files of a camera can have one size, and comparing each with all others would take quadratic time. */
    private static final int MOST_COMPARED = 4;

    private static final int BLOCK = 8 << 10;

    private final Map<FileVersion, String> byVersion = new HashMap<>();
    private final Map<Long, List<LogFile>> presentBySize = new HashMap<>();

    /** Notes a file that is still listed. Local files of one size and time may differ, whereas a bucket's version is a hash. */
    void addPresent(LogFile file) {
        if (FolderListing.isBucket(file.url())) {
            byVersion.put(FileVersion.of(file, FileVersion.SETTLED), file.name());
        } else {
            List<LogFile> newest = presentBySize.computeIfAbsent(file.stamp().size(), first -> new ArrayList<>());
            newest.add(file);
            newest.sort(Comparator.comparing(LogFile::modified).reversed());
            if (newest.size() > MOST_COMPARED) {
                newest.remove(MOST_COMPARED);
            }
        }
    }

    void addRemoved(Range last) {
        byVersion.put(FileVersion.of(last), last.split());
    }

    Optional<String> originalOf(LogFile file) {
        if (file.stamp().size() == 0) {
            return Optional.empty();
        }
        return Optional.ofNullable(byVersion.get(FileVersion.of(file, FileVersion.SETTLED)))
                .or(() -> presentBySize.getOrDefault(file.stamp().size(), List.of()).stream()
                        .filter(other -> haveSameBytes(file, other))
                        .map(LogFile::name)
                        .findFirst());
    }

    private static boolean haveSameBytes(LogFile one, LogFile other) {
        try (InputStream first = open(one);
                InputStream second = open(other)) {
            for (byte[] block = first.readNBytes(BLOCK); block.length > 0; block = first.readNBytes(BLOCK)) {
                if (!Arrays.equals(block, second.readNBytes(BLOCK))) {
                    return false;
                }
            }
            return true;
        } catch (IOException changedOrGone) {
            // A delivered file may be removed at any time, and the batch reports the problems of the new one.
            return false;
        }
    }

    private static InputStream open(LogFile file) throws IOException {
        return Storage.guarded()
                .open(new StoredFile(
                        file.url(), file.stamp().size(), file.stamp().version()));
    }
}
