package io.akkord.stream.file;

import io.akkord.api.internal.Redaction;
import io.akkord.storage.Storage;
import io.akkord.storage.TableFormats;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.value.StreamException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A source whose records are the lines of the files in a folder: those that come, grow, are renamed or compressed. Blank lines are none.
 *
 * @param glob for the names; it must take those that rotation gives too
 * @param batchBytes of all files in one batch, about
 */
public record Folder(String path, String glob, long batchBytes) implements Source {

    public Folder {
        if (Storage.isUrl(path)) {
            throw new IllegalArgumentException("the folder is " + Redaction.address(path)
                    + "; give a path that all workers have, as files in buckets do not grow");
        }
        if (batchBytes < 1) {
            throw new IllegalArgumentException("a batch has " + batchBytes + " bytes; give at least 1");
        }
    }

    /** All files but hidden ones, 8 MiB at a time. */
    public static Folder of(String path) {
        return new Folder(Storage.absolute(path), "*", 8 << 20);
    }

    public Folder matching(String names) {
        return new Folder(path, names, batchBytes);
    }

    public Folder withBatchBytes(long bytes) {
        return new Folder(path, glob, bytes);
    }

    @Override
    public String name() {
        return "folder " + path;
    }

    @Override
    public String describe(Range range) {
        return Storage.resolve(path, Memo.parse(range.memo()).name());
    }

    /** A look during which files were renamed or emptied may have seen one twice, or not at all. */
    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        List<LogFile> files = files();
        TableFormats.whyNotRead(Storage.guarded(), path).ifPresent(why -> {
            throw new StreamException(why);
        });
        List<Range> ranges = new FolderSurvey(files, isFinal).next(last, batchBytes);
        requireNoRotation(files);
        return ranges;
    }

    private void requireNoRotation(List<LogFile> before) throws IOException {
        Map<String, Long> sizes = files().stream().collect(Collectors.toMap(LogFile::name, LogFile::size));
        if (before.stream().anyMatch(file -> sizes.getOrDefault(file.name(), -1L) < file.size())) {
            throw new IOException("files in " + path + " were rotated while they were looked at");
        }
    }

    private List<LogFile> files() throws IOException {
        try {
            return LogFile.list(path, glob);
        } catch (NoSuchFileException | NotDirectoryException none) {
            throw new StreamException(
                    "there is no folder " + path + " on this worker; make it, or mount it there", none);
        }
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        readLines(range, (offset, line, file) -> each.accept(offset, line));
    }

    void readLines(Range range, FileLines.LineReceiver each) throws Exception {
        Memo memo = Memo.parse(range.memo());
        List<LogFile> files = new ArrayList<>(files());
        files.sort(Comparator.comparing(file -> !file.name().equals(memo.name())));
        for (LogFile file : files) {
            if (file.size() > 0 && (file.size() >= range.to() || file.isCompressed())) {
                try (InputStream in = new BufferedInputStream(file.open())) {
                    in.mark(LogFile.HEAD_BYTES);
                    byte[] head = in.readNBytes(LogFile.HEAD_BYTES);
                    if (memo.begins(head)) {
                        in.reset();
                        FileLines.scan(file, in, range, each);
                        return;
                    }
                }
            }
        }
        requireNoRotation(files);
        throw new StreamException(describe(range) + " is gone, and its bytes " + range.from() + " to " + range.to()
                + " are still needed; put it back, and start the stream again");
    }
}
