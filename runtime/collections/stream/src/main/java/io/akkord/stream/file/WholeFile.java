package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Entry;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.files.FileContent;
import io.akkord.stream.value.StreamException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the version of a file that a range of {@link WholeFiles} stands for, and never another one. */
final class WholeFile {

    /** The bytes are copied when they are sent on or stored, and other tasks need the heap too. */
    private static final long MOST_BYTES =
            Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 8);

    private final Storage storage = Storage.guarded();
    private final String folder;
    private final Range range;
    private final FileVersion version;
    private final StoredFile file;

    WholeFile(WholeFiles source, Range range) {
        this.folder = source.folder().path();
        this.range = range;
        this.version = FileVersion.of(range);
        this.file = new StoredFile(source.describe(range), version.size(), version.token());
    }

    static void requireFits(String url, long size) {
        if (size > MOST_BYTES) {
            throw new StreamException(url + " has " + size + " bytes, and this worker reads at most " + MOST_BYTES
                    + " bytes as one record, which is an eighth of its heap or 1 GiB; give the workers more heap, move"
                    + " the file away, or leave it out with matching(...)");
        }
    }

    /**
     * A change is reported as a loss although the next survey finds the new version, because another attempt at this
     * batch may have read the old one.
     */
    void read(Source.Receiver each) throws Exception {
        if (!hasOffset(range.to() - 1) || range.from() < range.to() - 1) {
            each.lost(file.url() + " was replaced, and an earlier version of it is still needed");
        }
        if (!hasOffset(range.to() - 1)) {
            return;
        }
        requireFits(file.url(), file.size());
        byte[] bytes;
        try {
            bytes = storage.read(file, 0, (int) file.size());
        } catch (Entry.Changed | NoSuchFileException gone) {
            requireFolder();
            each.lost(change());
            return;
        }
        String planned = version.content().checksum();
        if (!planned.isEmpty() && !planned.equals(FileContent.checksumOf(new ByteArrayInputStream(bytes)))) {
            each.lost(change());
            return;
        }
        Optional<Instant> modified = FolderListing.isBucket(folder) ? Optional.empty() : storage.lastModified(file);
        each.accept(
                new SourceRecord(file.url(), range.to() - 1, file.url().getBytes(UTF_8), bytes, List.of(), modified));
    }

    private String change() {
        return file.url() + " was changed or removed after a batch had been planned with it; resume the stream"
                + " to read the file as it is now, and if it was still being written, use a longer settle time";
    }

    void requireKept() throws IOException {
        Optional<LogFile> present = hasOffset(range.from()) ? LogFile.find(folder, range.split()) : Optional.empty();
        if (present.isEmpty() || version.foundIn(present.get()).isEmpty()) {
            throw new StreamException(file.url()
                    + " was changed or removed, and the rewind needs it as it was; put it back, or give a later time");
        }
    }

    private boolean hasOffset(long offset) {
        return version.isSettled() && offset == range.end() - 1;
    }

    /** A folder that is not mounted tells nothing about its files. */
    private void requireFolder() throws IOException {
        if (!Storage.isUrl(folder) && !Files.isDirectory(Path.of(folder))) {
            throw new IOException("there is no folder " + folder + " on this worker; mount it there");
        }
    }
}
