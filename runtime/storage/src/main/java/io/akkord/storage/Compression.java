package io.akkord.storage;

import io.akkord.storage.store.Location;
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

/** How a file is compressed. Data that is cut off or damaged is an error, never fewer bytes. */
public enum Compression {
    NONE("", "(?!)"),
    GZIP(".gz", "1f8b08"),
    ZSTD(".zst", "28b52ffd|5.2a4d18"),
    BZIP2(".bz2", "425a683[1-9](314159265359|177245385090)"),
    XZ(".xz", "fd377a585a00"),
    /** An archive of exactly one file; only to read. */
    ZIP(".zip", "504b(0304|0506)");

    private static final int HEAD_BYTES = 10;
    private static final int BUFFER_BYTES = 1 << 16;

    private final String ending;
    private final Pattern magic;

    Compression(String ending, String magic) {
        this.ending = ending;
        this.magic = Pattern.compile(magic);
    }

    /** With its dot; empty for {@link #NONE}. */
    public String ending() {
        return ending;
    }

    /** By the ending alone. */
    public static Compression ofName(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return first(kind -> kind != NONE && lower.endsWith(kind.ending)).orElse(NONE);
    }

    /** By the first bytes, else by the ending. */
    public static Compression of(Storage storage, StoredFile file) throws IOException {
        return of(storage.read(file, 0, HEAD_BYTES), file.name());
    }

    /** By the first bytes of a file, of which ten are enough, else by the ending of its name. */
    public static Compression of(byte[] head, String name) {
        String hex = HexFormat.of().formatHex(head, 0, Math.min(head.length, HEAD_BYTES));
        return first(kind -> kind.magic.matcher(hex).lookingAt()).orElseGet(() -> ofName(name));
    }

    /** {@code a.csv} for {@code a.csv.gz}. */
    public static String withoutEnding(String name) {
        return name.substring(0, name.length() - ofName(name).ending.length());
    }

    /** The plain bytes of a file, compressed or not. */
    public static InputStream open(Storage storage, StoredFile file) throws IOException {
        return of(storage, file)
                .decompress(storage.open(file), Location.of(file.url()).toString());
    }

    /**
     * The plain bytes; closing them closes the stream.
     *
     * @param name of the file, for errors
     */
    public InputStream decompress(InputStream compressed, String name) throws IOException {
        return this == NONE
                ? compressed
                : new DecompressedStream(this, new BufferedInputStream(compressed, BUFFER_BYTES), name);
    }

    /** Takes plain bytes; it must be closed, which closes the stream. */
    public OutputStream compress(OutputStream out) throws IOException {
        try {
            return switch (this) {
                case NONE -> out;
                case GZIP -> new GZIPOutputStream(out, BUFFER_BYTES);
                default -> Codecs.encoder(this, out);
            };
        } catch (NoClassDefFoundError e) {
            throw librariesMissing(e);
        }
    }

    IOException librariesMissing(NoClassDefFoundError cause) {
        return new IOException(
                "For " + ending + " files add the dependencies org.apache.commons:commons-compress, org.tukaani:xz and"
                        + " io.airlift:aircompressor",
                cause);
    }

    private static Optional<Compression> first(Predicate<Compression> fits) {
        return Arrays.stream(values()).filter(fits).findFirst();
    }
}
