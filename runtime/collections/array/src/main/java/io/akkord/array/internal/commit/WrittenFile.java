package io.akkord.array.internal.commit;

import io.akkord.storage.Storage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.OptionalLong;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/**
 * A file of an array that is not committed yet. A stack's file has a size and a checksum only if its name tells them.
 *
 * @param path where it was written, within the array's directory
 * @param target where it belongs, which may be the same
 */
public record WrittenFile(String path, String target, OptionalLong size, OptionalLong checksum) {

    public WrittenFile(String path, String target, long size, long checksum) {
        this(path, target, OptionalLong.of(size), OptionalLong.of(checksum));
    }

    public static long checksumOf(Storage.Content content) throws IOException {
        CRC32 checksum = new CRC32();
        content.writeTo(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
        return checksum.getValue();
    }

    boolean isStaged() {
        return !path.equals(target);
    }
}
