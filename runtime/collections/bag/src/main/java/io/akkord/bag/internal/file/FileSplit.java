package io.akkord.bag.internal.file;

import io.akkord.formats.text.StoredText;
import io.akkord.formats.text.TextEncoding;
import io.akkord.formats.text.UnreadableText;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.Listing;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The records of a file that begin in a range of its bytes; the last of them may end behind it.
 *
 * @param to {@link Long#MAX_VALUE} for the last range, as a compressed file has more bytes than its size
 */
public record FileSplit(StoredFile file, long from, long to) {
    static final String ENCODING_ADVICE =
            "; save the file as UTF-8, or read it with lines() and its charset, such as windows-1252";

    /** Opening a file has its cost too. */
    private static final int MOST_FILES = 256;

    /** About what text grows by when it is decompressed. */
    private static final int EXPANSION = 4;

    /** The splits of each partition, in the order of the files: large files are cut into equal ranges, small neighbours joined. */
    public static List<List<FileSplit>> list(String pattern, Format<?> format, long partitionBytes) throws IOException {
        Storage storage = Storage.guarded();
        List<List<FileSplit>> partitions = new ArrayList<>();
        long room = -1;
        Listing listing = Listing.of(storage, pattern);
        if (listing.doubt().isPresent()) {
            throw new IOException(listing.doubt().get());
        }
        listing.warnings()
                .forEach(warning -> System.getLogger("io.akkord.bag").log(System.Logger.Level.WARNING, warning));
        for (StoredFile file : listing.files()) {
            boolean cuts = file.size() > partitionBytes && format.canCut(storage, file);
            for (FileSplit split : cut(file, cuts ? (file.size() - 1) / partitionBytes + 1 : 1)) {
                long weight = Math.max(split.plainBytes(), partitionBytes / MOST_FILES);
                if (weight > room) {
                    partitions.add(new ArrayList<>());
                    room = partitionBytes;
                }
                partitions.getLast().add(split);
                room -= weight;
            }
        }
        return partitions;
    }

    private static List<FileSplit> cut(StoredFile file, long count) {
        long length = (file.size() - 1) / count + 1;
        return LongStream.range(0, count)
                .mapToObj(i -> new FileSplit(file, i * length, i == count - 1 ? Long.MAX_VALUE : (i + 1) * length))
                .toList();
    }

    private long plainBytes() {
        return (Math.min(to, file.size()) - from)
                * (Compression.ofName(file.name()) == Compression.NONE ? 1 : EXPANSION);
    }

    /** @param charset that of a file without a byte order mark; empty for UTF-8 */
    static StoredText text(Storage storage, StoredFile file, Optional<String> charset) throws IOException {
        try {
            return new StoredText(storage, file, charset.map(TextEncoding::charsetNamed));
        } catch (UnreadableText e) {
            throw new IOException(e.describe(Location.of(file.url()).toString(), ENCODING_ADVICE));
        }
    }

    StoredText text(Storage storage, Optional<String> charset) throws IOException {
        return text(storage, file, charset);
    }

    /** @param where such as {@code line 3}; may be empty */
    IOException fault(String where, String what) {
        return new IOException(Location.of(file.url()) + (where.isEmpty() ? "" : ", " + where) + ": " + what);
    }

    static String tooLarge(String what, int limit) {
        return what + " has more than the " + limit
                + " bytes that this worker reads in one piece; give it more heap or fewer slots";
    }
}
