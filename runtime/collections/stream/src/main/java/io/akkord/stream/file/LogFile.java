package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.EncodedText;
import io.akkord.api.internal.os.LocalPath;
import io.akkord.formats.text.BinaryFormat;
import io.akkord.formats.text.TextEncoding;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A file of lines as it was listed. Offsets refer to its content after decompression. For one thread. */
final class LogFile {

    static final int HEAD_BYTES = 1024;
    static final int BLOCK = 64 * 1024;

    private static final Set<Charset> WIDE = Set.of(UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE);

    /**
     * What a listing tells about a file.
     *
     * @param version is the modification time of a local file
     * @param inode is empty if it is unknown
     */
    record Stamp(long size, String version, String inode) {}

    private final String name;
    private final String url;
    private final Stamp stamp;
    private final Instant modified;
    private final Optional<Charset> charset;
    private byte @Nullable [] storedHead;
    private byte @Nullable [] head;
    private @Nullable Compression compression;
    private @Nullable Fingerprint fingerprint;
    private long length = -1;

    private LogFile(String name, String url, Stamp stamp, Instant modified) {
        this(name, url, stamp, modified, Optional.empty());
    }

    private LogFile(String name, String url, Stamp stamp, Instant modified, Optional<Charset> charset) {
        this.charset = charset;
        this.name = name;
        this.url = url;
        this.stamp = stamp;
        this.modified = modified;
    }

    static LogFile local(String name, Path path, BasicFileAttributes found) {
        // The key reads "(dev=801,ino=12)". The device is left out, because it differs between the clients of a file
        // server.
        String key = Objects.toString(found.fileKey(), "");
        String inode = key.substring(key.lastIndexOf('=') + 1).replace(")", "");
        Stamp stamp = new Stamp(found.size(), found.lastModifiedTime().toString(), inode);
        return new LogFile(
                name,
                LocalPath.withSlashes(path.toString()),
                stamp,
                found.lastModifiedTime().toInstant());
    }

    static LogFile remote(String name, StoredFile file) {
        return new LogFile(name, file.url(), new Stamp(file.size(), file.version(), ""), Instant.EPOCH);
    }

    static Optional<LogFile> find(String folder, String name) throws IOException {
        if (Storage.isUrl(folder)) {
            return Storage.guarded().find(Storage.resolve(folder, name)).map(file -> remote(name, file));
        }
        try {
            Path path = Path.of(folder, name);
            return Optional.of(local(name, path, Files.readAttributes(path, BasicFileAttributes.class)));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }

    static void requireLineEnds(Charset charset) {
        if (!WIDE.contains(charset)
                && !(charset.canEncode() && Arrays.equals("\r\n".getBytes(charset), "\r\n".getBytes(UTF_8)))) {
            throw new IllegalArgumentException("lines cannot be found in " + charset
                    + "; give a charset that extends ASCII, or one of UTF-16LE, UTF-16BE, UTF-32LE and UTF-32BE");
        }
    }

    /** Returns this file with the encoding of its source. */
    LogFile in(Optional<Charset> given) {
        return new LogFile(name, url, stamp, modified, given);
    }

    Optional<Charset> charset() {
        return charset;
    }

    /**
     * Returns the form of Unicode in which line ends are searched, where UTF-8 stands for all that extend ASCII. Zeros count even if
     * no encoding is given, so that a file has the same lines before and after its source gets one.
     *
     * @param text the first bytes after any hole
     */
    TextEncoding codeUnits(byte[] text) {
        TextEncoding marked = TextEncoding.ofMark(text);
        return marked.markBytes() > 0
                ? marked
                : new TextEncoding(
                        charset.filter(WIDE::contains)
                                .orElse(
                                        !EncodedText.isUnmarkedUtf16(text)
                                                ? UTF_8
                                                : text[0] == 0 ? UTF_16BE : UTF_16LE),
                        0);
    }

    /** The path within the source's folder. */
    String name() {
        return name;
    }

    String url() {
        return url;
    }

    Stamp stamp() {
        return stamp;
    }

    Instant modified() {
        return modified;
    }

    boolean isRemote() {
        return Storage.isUrl(url);
    }

    boolean isCompressed() throws IOException {
        return compression() != Compression.NONE;
    }

    private Compression compression() throws IOException {
        if (compression == null) {
            compression = BinaryFormat.compression(storedHead(), name);
        }
        return compression;
    }

    private byte[] storedHead() throws IOException {
        if (storedHead == null) {
            try (InputStream in = openStored(0, HEAD_BYTES)) {
                storedHead = in.readNBytes((int) Math.min(HEAD_BYTES, stamp.size()));
            }
        }
        return storedHead;
    }

    private InputStream openStored(long from, long to) throws IOException {
        if (storedHead != null && to <= storedHead.length) {
            return new ByteArrayInputStream(storedHead, (int) from, (int) (to - from));
        }
        if (isRemote()) {
            return Storage.guarded().open(new StoredFile(url, stamp.size(), stamp.version()), from, to - from);
        }
        if (storedHead == null) {
            Storage.guarded().find(url); // Checks that the worker may read it. Storage itself refuses files that grow.
        }
        return Channels.newInputStream(FileChannel.open(Path.of(url)).position(from));
    }

    /** Opens a part of the content. The stream may continue after that part. */
    InputStream open(long from, long to) throws IOException {
        if (!isCompressed()) {
            return openStored(from, to);
        }
        InputStream in = new BufferedInputStream(openStored(0, stamp.size()));
        try {
            in = compression().decompress(in, name);
            in.skipNBytes(from);
            return in;
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    byte[] read(long from, long to) throws IOException {
        try (InputStream in = open(from, to)) {
            return in.readNBytes((int) (to - from));
        }
    }

    byte[] head() throws IOException {
        if (head == null) {
            head = isCompressed() ? read(0, HEAD_BYTES) : storedHead();
        }
        return head;
    }

    long length() throws IOException {
        if (length < 0 && isCompressed()) {
            try (InputStream in = open(0, Long.MAX_VALUE)) {
                length = in.transferTo(OutputStream.nullOutputStream());
            }
        }
        return length < 0 ? stamp.size() : length;
    }

    /** Returns why the file cannot be decompressed. It may still be being written. */
    Optional<String> damage() throws IOException {
        try {
            length();
            return Optional.empty();
        } catch (IOException e) {
            if (e instanceof FileSystemException || e instanceof InterruptedIOException || !isCompressed()) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    Fingerprint fingerprint() throws IOException {
        if (fingerprint == null) {
            fingerprint = Fingerprint.of(this, holeBytes());
        }
        return fingerprint;
    }

    /** Counts the zeros that a writer leaves when it keeps its position in a truncated file. */
    private long holeBytes() throws IOException {
        if (head().length == 0 || head()[0] != 0) {
            return 0;
        }
        long zeros = 0;
        byte[] blank = new byte[BLOCK];
        try (InputStream in = open(0, length())) {
            int first;
            while ((first = Arrays.mismatch(in.readNBytes(BLOCK), blank)) < 0) {
                zeros += BLOCK;
            }
            zeros = Math.min(zeros + first, length());
        }
        // Text in UTF-16 or UTF-32 may begin with up to three zeros.
        return zeros < 4 && !codeUnits(head()).isUtf8() ? 0 : zeros;
    }
}
