package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.rows.FileRows;
import io.akkord.storage.Storage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * The files of a checkpoint store that graphs need beside their results: {@link CodeFiles} and {@link StateFiles}. They never
 * change, and are named by their paths relative to the store.
 */
public record SupportFiles(StoreLocation checkpoints) {

    /** A mark is named by the hash of a file of code and the time since which that is unused. */
    private static final String MARKS = ".unused-code";

    private static final Pattern MARK = Pattern.compile("([0-9a-f]{64})-(\\d{1,18})");

    /** Gives a file in parts of {@link StateFiles#PART_BYTES}. */
    public interface Parts {
        /** Empty if the file is missing. */
        Optional<byte[]> from(long offset);

        default void writeTo(OutputStream out) throws IOException {
            byte[] part;
            long offset = 0;
            do {
                part = from(offset).orElseThrow(() -> new NoSuchFileException("the file is missing"));
                out.write(part);
                offset += part.length;
            } while (part.length == StateFiles.PART_BYTES);
        }
    }

    /** @throws NoSuchFileException if the file is missing */
    public InputStream open(String path) throws IOException {
        Optional<FileRows.Row> row = row(path, 0, Integer.MAX_VALUE);
        if (row.isPresent()) {
            return new ByteArrayInputStream(row.get().bytes());
        }
        Storage storage = Storage.unguarded();
        return storage.open(storage.stat(urlOf(path)));
    }

    public long size(String path) throws IOException {
        Optional<FileRows.Row> row = row(path, 0, 0);
        return row.isPresent()
                ? row.get().size()
                : Storage.unguarded().stat(urlOf(path)).size();
    }

    private Optional<StoreRows> databaseOf(String path) {
        return CodeFiles.isPath(path) ? StoreRows.of(checkpoints) : Optional.empty();
    }

    private Optional<FileRows.Row> row(String path, long offset, int length) {
        return databaseOf(path).flatMap(rows -> rows.read(path, offset, length)).filter(row -> !row.isReference());
    }

    public void copy(String path, OutputStream out) throws IOException {
        try (InputStream in = open(path)) {
            in.transferTo(out);
        }
    }

    /** The CRC32C of the whole file. */
    public long checksum(String path) throws IOException {
        CRC32C crc = new CRC32C();
        copy(path, new CheckedOutputStream(OutputStream.nullOutputStream(), crc));
        return crc.getValue();
    }

    /**
     * Makes a file appear whole and durably, or not at all.
     *
     * @throws CodeFiles.WrongHashException if it is code whose bytes do not have the hash in its name
     */
    public void write(String path, Storage.Content content) throws IOException {

        Storage.Content checked = CodeFiles.isPath(path) ? CodeFiles.checked(path, content) : content;
        Optional<StoreRows> rows = databaseOf(path);
        if (rows.isEmpty()) {
            writeOutside(path, checked);
            return;
        }
        // The size decides on the place, and the content may be readable only once.
        Path copy = Files.createTempFile("akkord-code", null);
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                checked.writeTo(out);
            }
            writeCode(rows.get(), path, copy);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /** Stores a file of code whose hash was checked, in a store that uses the database. */
    public void writeCode(StoreRows rows, String path, Path file) throws IOException {
        long size = Files.size(file);
        if (size > 0 && size <= FileRows.MOST_BYTES) {
            rows.write(path, Files.readAllBytes(file), true, "");
            return;
        }
        Optional<String> refusal = rows.admitOutside(StoreRows.tooLarge("a jar", size));
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        try {
            writeOutside(path, Storage.Content.of(file));
        } catch (IOException e) {
            throw new StoreAwayException(checkpoints, e.toString(), e);
        }
        rows.refer(path, true, "");
    }

    private void writeOutside(String path, Storage.Content checked) throws IOException {
        String url = urlOf(path);
        if (checkpoints.directory().isEmpty()) {
            Storage.unguarded().write(url, checked);
        } else {
            DurableFiles.makeFolder(Path.of(url).resolveSibling(""));
            DurableFiles.write(Path.of(url), file -> checked.writeTo(Channels.newOutputStream(file)));
        }
    }

    Optional<byte[]> part(String path, long offset) throws IOException {
        Optional<FileRows.Row> row = row(path, offset, StateFiles.PART_BYTES);
        try {
            return Optional.of(
                    row.isPresent()
                            ? row.get().bytes()
                            : ResultFiles.of(checkpoints).range(path, offset, StateFiles.PART_BYTES));
        } catch (NoSuchFileException deleted) {
            return Optional.empty();
        }
    }

    /** Returns the hashes of the files of code. */
    public List<String> code() throws IOException {
        return files().names(ProgramCode.FOLDER).stream()
                .filter(name -> CodeFiles.isPath(CodeFiles.pathOf(name)))
                .toList();
    }

    /** Returns the time of the latest mark of each file of code that has one. */
    public Map<String, Long> unusedSince() throws IOException {
        return marks().stream()
                .collect(Collectors.toMap(mark -> mark.group(1), mark -> Long.valueOf(mark.group(2)), Long::max));
    }

    private List<Matcher> marks() throws IOException {
        return files().names(MARKS).stream()
                .map(MARK::matcher)
                .filter(Matcher::matches)
                .toList();
    }

    public void markUnused(String hash, long nowMillis) throws IOException {
        ResultBytes none = ResultBytes.of(new byte[0]);
        files().write(
                        markOf(hash, nowMillis),
                        new ResultFiles.Draft(CheckpointHeader.of(new GraphId("code"), 0, none), none, () -> {}),
                        true);
    }

    /** Removes the marks of these files of code. */
    public void markUsed(Collection<String> hashes) throws IOException {
        for (Matcher mark : marks()) {
            if (hashes.contains(mark.group(1))) {
                files().delete(MARKS + "/" + mark.group());
            }
        }
    }

    /** Deletes a file of code, unless its mark has been removed meanwhile. */
    public boolean deleteIfStillMarked(String hash, long sinceMillis) throws IOException {
        boolean isMarked = files().has(markOf(hash, sinceMillis));
        if (isMarked) {
            files().delete(CodeFiles.pathOf(hash));
        }
        return isMarked;
    }

    private static String markOf(String hash, long millis) {
        return MARKS + "/" + hash + "-" + millis;
    }

    private ResultFiles files() {
        return new TieredResults(checkpoints, ResultFiles.of(checkpoints), "");
    }

    private String urlOf(String path) throws IOException {
        if (!CodeFiles.isPath(path) && !StateFiles.isPath(path)) {
            throw new IOException(path + " is not the name of sent code or of a stream's state");
        }
        return checkpoints.resolve(path);
    }
}
