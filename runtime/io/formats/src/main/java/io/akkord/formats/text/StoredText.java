package io.akkord.formats.text;

import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Location;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.regex.Pattern;

/** A text file whose compression and encoding have been told from its first bytes. A small file is fetched only once. */
public final class StoredText {

    private static final Pattern WEB = Pattern.compile("(?i)https?://");

    private final Storage storage;
    private final StoredFile file;
    private final Compression compression;
    private final byte[] first;
    private final byte[] head;
    private final TextEncoding encoding;

    /**
     * @param given the encoding of a file without a byte order mark; empty for UTF-8
     * @throws UnreadableText as {@link TextEncoding#of} does
     */
    public StoredText(Storage storage, StoredFile file, Optional<Charset> given) throws IOException {
        this(storage, file, given, 0);
    }

    /** @param prefetched so many bytes are fetched by the first request, and reading them needs no other */
    public StoredText(Storage storage, StoredFile file, Optional<Charset> given, int prefetched) throws IOException {
        this.storage = storage;
        this.file = file;
        this.first = storage.read(file, 0, Math.max(prefetched, TextEncoding.HEAD_BYTES));
        this.compression = BinaryFormat.compression(first, file.name());
        try (InputStream in = decompress(new PrefetchedStream(storage, file, first, file.size()))) {
            this.head = in.readNBytes(TextEncoding.HEAD_BYTES);
        }
        this.encoding = TextEncoding.of(head, given);
        if (WEB.matcher(file.url()).lookingAt()
                && given.filter(charset -> charset.newDecoder().isAutoDetecting())
                        .isPresent()
                && encoding.markBytes() == 0
                && !encoding.equals(TextEncoding.PLAIN_UTF_8)) {
            throw new UnreadableText(
                    "is not UTF-8, and its server may declare another encoding than the one that was detected", true);
        }
    }

    public TextEncoding encoding() {
        return encoding;
    }

    /** The first few thousand characters. */
    public String head() {
        return new String(head, encoding.markBytes(), head.length - encoding.markBytes(), encoding.charset());
    }

    /** Whether reading may begin in the middle of the file. */
    public boolean isSeekable() {
        return compression == Compression.NONE && encoding.extendsAscii();
    }

    /**
     * Returns a range of the stored bytes, decompressed and without the byte order mark, but still in their encoding. The range must be
     * the whole file unless that {@link #isSeekable}.
     */
    public InputStream open(long from, long to) throws IOException {
        boolean isInHead = head.length < TextEncoding.HEAD_BYTES && to - from == file.size();
        InputStream in = isInHead
                ? new ByteArrayInputStream(head)
                : decompress(
                        from == 0
                                ? new PrefetchedStream(storage, file, first, to)
                                : storage.open(file, from, to - from));
        in.skipNBytes(Math.max(0, encoding.markBytes() - from));
        return in;
    }

    private InputStream decompress(InputStream stored) throws IOException {
        return compression.decompress(stored, Location.of(file.url()).toString());
    }
}
