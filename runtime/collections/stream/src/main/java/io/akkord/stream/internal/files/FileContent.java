package io.akkord.stream.internal.files;

import io.akkord.api.internal.os.FileTimes;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Recognizes a copy of a file, and a change that has kept its size and modification time. The text is short, because it is stored for
 * every file in a folder.
 *
 * @param mark a hash of the time at which a local file was last touched in any way. While it stays, so does the content
 * @param checksum of the stored bytes, or empty if they have not been read
 */
public record FileContent(String mark, String checksum) {

    private static final String SEPARATOR = ":";
    private static final int BLOCK_BYTES = 64 << 10;

    public static FileContent parse(String text) {
        int separator = text.indexOf(SEPARATOR);
        return new FileContent(text.substring(0, separator), text.substring(separator + 1));
    }

    /** Looks at a file without reading it. The versions that other stores report need no mark. */
    public static FileContent unread(String url) throws IOException {
        try {
            return new FileContent(
                    Storage.isUrl(url)
                            ? ""
                            : text(FileTimes.changed(Path.of(url)).toInstant().hashCode()),
                    "");
        } catch (NoSuchFileException gone) {
            // The next listing will miss it.
            return new FileContent("", "");
        }
    }

    /** The mark is taken first, so a change during the reading causes another one. */
    public static FileContent read(StoredFile file) throws IOException {
        String mark = unread(file.url()).mark;
        try (InputStream bytes = Storage.guarded().open(file)) {
            return new FileContent(mark, checksumOf(bytes));
        }
    }

    /** Two checksums of 32 bits are much faster than a cryptographic hash. */
    public static String checksumOf(InputStream bytes) throws IOException {
        CRC32 first = new CRC32();
        CRC32C second = new CRC32C();
        byte[] block = new byte[BLOCK_BYTES];
        for (int length = bytes.read(block); length >= 0; length = bytes.read(block)) {
            first.update(block, 0, length);
            second.update(block, 0, length);
        }
        return text((first.getValue() << Integer.SIZE) | second.getValue());
    }

    private static String text(long number) {
        return Long.toString(number, Character.MAX_RADIX);
    }

    /** Whether the file may have changed between this look and a later one. */
    public boolean isOutdatedBy(FileContent later) {
        return !later.mark.isEmpty() && !mark.equals(later.mark);
    }

    @Override
    public String toString() {
        return mark + SEPARATOR + checksum;
    }
}
