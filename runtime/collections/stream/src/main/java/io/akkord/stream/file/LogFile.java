package io.akkord.stream.file;

import io.akkord.formats.text.BinaryFormat;
import io.akkord.formats.text.LineEnds;
import io.akkord.formats.text.TextEncoding;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * A file of lines as it was seen; offsets are those of its content, if it is compressed.
 *
 * @param version changes with it
 */
record LogFile(Path path, long size, String version) {

    /** By so many of its first bytes it is known again. */
    static final int HEAD_BYTES = 1024;

    private static final int BLOCK = 64 * 1024;

    /** Those of a folder, by their names. Hidden ones are being written. */
    static List<LogFile> list(String folder, String glob) throws IOException {
        Storage guard = Storage.guarded();
        guard.find(Storage.resolve(folder, "any"));
        List<LogFile> files = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(Path.of(folder), glob)) {
            for (Path path : all) {
                if (!nameOf(path).startsWith(".") && Files.isRegularFile(path)) {
                    guard.find(path.toString())
                            .ifPresent(file -> files.add(new LogFile(path, file.size(), file.version())));
                }
            }
        }
        files.sort(Comparator.comparing(LogFile::name));
        return files;
    }

    private static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    String name() {
        return nameOf(path);
    }

    boolean isCompressed() throws IOException {
        try (InputStream file = new BufferedInputStream(Files.newInputStream(path), HEAD_BYTES)) {
            return compression(file) != Compression.NONE;
        }
    }

    private Compression compression(InputStream file) throws IOException {
        file.mark(HEAD_BYTES);
        byte[] head = file.readNBytes(HEAD_BYTES);
        file.reset();
        return BinaryFormat.compression(head, name());
    }

    InputStream open() throws IOException {
        InputStream file = new BufferedInputStream(Files.newInputStream(path), HEAD_BYTES);
        try {
            return compression(file).decompress(file, name());
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    byte[] head() throws IOException {
        try (InputStream in = open()) {
            return in.readNBytes(HEAD_BYTES);
        }
    }

    /** Whether the other file has all its content at its begin. */
    boolean isBeginOf(LogFile other) throws IOException {
        try (InputStream own = open();
                InputStream whole = other.open()) {
            for (byte[] block = own.readNBytes(HEAD_BYTES); block.length > 0; block = own.readNBytes(BLOCK)) {
                if (!Arrays.equals(block, whole.readNBytes(block.length))) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Of its content. */
    long length() throws IOException {
        if (!isCompressed()) {
            return size;
        }
        try (InputStream in = open()) {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** The offset behind the first line end at or behind one; -1 if there is none before the limit. */
    long lineEndFrom(long from, long limit) throws IOException {
        LineEnds ends = lineEnds();
        long start = Math.min(limit, ends.aligned(from));
        try (InputStream in = open()) {
            in.skipNBytes(start);
            for (long at = start; at < limit; at += BLOCK) {
                byte[] block = in.readNBytes((int) Math.min(BLOCK, limit - at));
                int end = ends.first(block, 0, block.length) + ends.width();
                if (end <= block.length) {
                    return at + end;
                }
            }
            return -1;
        }
    }

    /** The offset behind the last line end of a file that is not compressed; the first offset if there is none behind it. */
    long lastLineEnd(long from) throws IOException {
        LineEnds ends = lineEnds();
        for (long end = size - size % ends.width(); end > from; end -= BLOCK) {
            long start = Math.max(ends.aligned(from), end - BLOCK);
            try (InputStream in = open()) {
                in.skipNBytes(start);
                int after = ends.afterLast(in.readNBytes((int) (end - start)));
                if (after > 0) {
                    return start + after;
                }
            }
        }
        return from;
    }

    private LineEnds lineEnds() throws IOException {
        return LineEnds.of(TextEncoding.ofUnicode(head()));
    }
}
