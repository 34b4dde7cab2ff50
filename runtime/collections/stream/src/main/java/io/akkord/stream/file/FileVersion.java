package io.akkord.stream.file;

import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Entry;
import io.akkord.stream.connect.Range;
import io.akkord.stream.internal.files.FileContent;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/**
 * What a stream remembers of a file of {@link WholeFiles}. A settled version has the last offset of its split, which is
 * {@code end - 1}. The text is short, because it is stored for every file in the folder.
 *
 * @param token the version that the store reports
 * @param content has a checksum once a batch has taken the file, except in a bucket, whose token is one
 * @param seenMillis when this version was first seen, or {@link #SETTLED} once it counts as complete
 */
record FileVersion(long size, String token, FileContent content, long seenMillis) {

    static final long SETTLED = -1;

    private static final String SEEN = "@";

    static FileVersion of(LogFile file, long seenMillis) throws IOException {
        return new FileVersion(file.stamp().size(), file.stamp().version(), FileContent.unread(file.url()), seenMillis);
    }

    static FileVersion of(Range range) {
        String[] parts = range.memo().split(" ", 3);
        String[] numbers = parts[0].split(SEEN);
        return new FileVersion(
                Long.parseLong(numbers[0]),
                parts[2],
                FileContent.parse(parts[1]),
                numbers.length > 1 ? Long.parseLong(numbers[1]) : SETTLED);
    }

    String text() {
        return size + (isSettled() ? "" : SEEN + seenMillis) + " " + content + " " + token;
    }

    boolean isSettled() {
        return seenMillis == SETTLED;
    }

    FileVersion settled() {
        return new FileVersion(size, token, content, SETTLED);
    }

    /** Adds the checksum, unless the file has changed or is gone. The batch or the next survey reports that. */
    FileVersion read(String url) throws IOException {
        try {
            return FolderListing.isBucket(url)
                    ? this
                    : new FileVersion(size, token, FileContent.read(new StoredFile(url, size, token)), seenMillis);
        } catch (Entry.Changed | NoSuchFileException changedOrGone) {
            return this;
        }
    }

    /** Is equal for a file and its copies. */
    String identity() {
        return size + " " + (content.checksum().isEmpty() ? token : content.checksum());
    }

    /** Returns this version with the present mark if the file still has it. A new mark alone may stem from new permissions. */
    Optional<FileVersion> foundIn(LogFile file) throws IOException {
        if (size != file.stamp().size() || !token.equals(file.stamp().version())) {
            return Optional.empty();
        }
        if (!content.isOutdatedBy(FileContent.unread(file.url()))) {
            return Optional.of(this);
        }
        return content.checksum().isEmpty()
                ? Optional.empty()
                : Optional.of(read(file.url())).filter(now -> now.identity().equals(identity()));
    }
}
