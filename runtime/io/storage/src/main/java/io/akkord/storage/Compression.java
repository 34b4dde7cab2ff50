package io.akkord.storage;

import io.akkord.storage.internal.Codecs;
import io.akkord.storage.internal.DecompressedStream;
import io.akkord.storage.internal.store.Location;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Identifies, reads and writes compression formats. Truncated or damaged input always causes an exception instead of a
 * shorter result.
 *
 * <pre>{@code
 * Storage storage = Storage.unguarded();
 * try (var in = Compression.open(storage, storage.stat("sales.csv.gz"))) {
 *     in.transferTo(System.out);
 * }
 * }</pre>
 */
public enum Compression {
    /** Leaves the data uncompressed. */
    NONE("", "(?!)"),
    /** Uses gzip, with the extension {@code .gz}. */
    GZIP(".gz", "1f8b08"),
    /** Uses Zstandard, with the extension {@code .zst}. */
    ZSTD(".zst", "28b52ffd|5.2a4d18"),
    /** Uses bzip2, with the extension {@code .bz2}. */
    BZIP2(".bz2", "425a683[1-9](314159265359|177245385090)"),
    /** Uses xz, with the extension {@code .xz}. */
    XZ(".xz", "fd377a585a00"),
    /** Reads a ZIP archive that contains exactly one file. This format cannot be written. */
    ZIP(".zip", "504b(0304|0506)");

    private static final int HEAD_BYTES = 10;
    private static final int BUFFER_BYTES = 1 << 16;

    private final String ending;
    private final Pattern magic;

    Compression(String ending, String magic) {
        this.ending = ending;
        this.magic = Pattern.compile(magic);
    }

    /** Returns the file extension including the dot, or an empty string for {@link #NONE}. */
    public String ending() {
        return ending;
    }

    /** Returns the compression that a file name's extension indicates, or {@link #NONE}. Case is ignored. */
    public static Compression ofName(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return first(kind -> kind != NONE && lower.endsWith(kind.ending)).orElse(NONE);
    }

    /** Detects the compression of a file by reading its first bytes, and falls back to its extension. */
    public static Compression of(Storage storage, StoredFile file) throws IOException {
        return of(storage.read(file, 0, HEAD_BYTES), file.name());
    }

    /**
     * Detects the compression from a file's first bytes, and falls back to the extension of its name.
     *
     * @param head the start of the file; ten bytes are sufficient
     */
    public static Compression of(byte[] head, String name) {
        String hex = HexFormat.of().formatHex(head, 0, Math.min(head.length, HEAD_BYTES));
        return first(kind -> kind.magic.matcher(hex).lookingAt()).orElseGet(() -> ofName(name));
    }

    /** Removes the compression extension from a name, so {@code a.csv.gz} becomes {@code a.csv}. */
    static String withoutEnding(String name) {
        return name.substring(0, name.length() - ofName(name).ending.length());
    }

    /** Opens a file and decompresses it if necessary. The caller must close the stream. */
    public static InputStream open(Storage storage, StoredFile file) throws IOException {
        return of(storage, file)
                .decompress(storage.open(file), Location.of(file.url()).toString());
    }

    /**
     * Returns a stream of the decompressed bytes. Closing it also closes the underlying stream.
     *
     * @param name the file name to use in error messages
     */
    public InputStream decompress(InputStream compressed, String name) throws IOException {
        return this == NONE
                ? compressed
                : new DecompressedStream(this, new BufferedInputStream(compressed, BUFFER_BYTES), name);
    }

    /**
     * Returns a stream that compresses the bytes written to it. The caller must close it, which also closes the
     * underlying stream.
     *
     * @throws IOException if writing fails or an optional compression library is missing
     * @throws IllegalArgumentException if this format is {@link #ZIP}
     */
    public OutputStream compress(OutputStream out) throws IOException {
        try {
            return switch (this) {
                case NONE -> out;
                case GZIP -> new GZIPOutputStream(out, BUFFER_BYTES);
                default -> Codecs.encoder(this, out);
            };
        } catch (LinkageError e) {
            throw librariesMissing(e);
        }
    }

    IOException librariesMissing(LinkageError cause) {
        return new IOException(
                "The library for " + ending + " files does not load (" + cause + "). Add the dependencies"
                        + " org.apache.commons:commons-compress, org.tukaani:xz and com.github.luben:zstd-jni, and let java.io.tmpdir allow execution",
                cause);
    }

    private static Optional<Compression> first(Predicate<Compression> fits) {
        return Arrays.stream(values()).filter(fits).findFirst();
    }
}
