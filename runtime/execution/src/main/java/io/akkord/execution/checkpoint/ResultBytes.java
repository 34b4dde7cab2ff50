package io.akkord.execution.checkpoint;

import java.io.IOException;
import java.io.OutputStream;

/**
 * An encoded result that is to be stored, and need not fit into memory.
 *
 * @param digest its CRC32C
 */
public record ResultBytes(long size, int digest, Writing writing) {

    /** Writes all bytes, any number of times, and leaves the stream open. */
    public interface Writing {
        void to(OutputStream out) throws IOException;
    }

    public static ResultBytes of(byte[] encoded) {
        return new ResultBytes(
                encoded.length, CheckpointHeader.crc(encoded, 0, encoded.length), out -> out.write(encoded));
    }
}
