package io.akkord.persistence.chain;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Encodes one slot of a high-water mark, big-endian: {@code AKMK} (4), format 1 (4), hash of the persistence id (8),
 * number (8), hash (8), CRC32C of the bytes before it (4).
 */
final class HighWaterMarkSlot {

    static final int LENGTH = 36;
    private static final int MAGIC = 0x414B4D4B;
    private static final int FORMAT = 1;

    private HighWaterMarkSlot() {}

    static ByteBuffer bytes(ChainPosition mark, String persistenceId) {
        ByteBuffer out = ByteBuffer.allocate(LENGTH);
        out.putInt(MAGIC)
                .putInt(FORMAT)
                .putLong(ChainPosition.origin(persistenceId).hash());
        out.putLong(mark.number()).putLong(mark.hash());
        return out.putInt(crc(out.array(), 0)).flip();
    }

    static Optional<ChainPosition> read(byte[] file, int at, String persistenceId) {
        ByteBuffer in = ByteBuffer.wrap(file);
        boolean valid = in.getInt(at) == MAGIC
                && in.getInt(at + 4) == FORMAT
                && in.getLong(at + 8) == ChainPosition.origin(persistenceId).hash()
                && in.getInt(at + LENGTH - 4) == crc(file, at);
        return valid ? Optional.of(new ChainPosition(in.getLong(at + 16), in.getLong(at + 24))) : Optional.empty();
    }

    /** Whether nothing was ever written to both slots. */
    static boolean areBlank(byte[] content) {
        return isBlank(Arrays.copyOf(content, LENGTH))
                && isBlank(
                        Arrays.copyOfRange(content, HighWaterMark.SLOT_DISTANCE, HighWaterMark.SLOT_DISTANCE + LENGTH));
    }

    static boolean isBlank(byte[] bytes) {
        for (byte each : bytes) {
            if (each != 0) {
                return false;
            }
        }
        return true;
    }

    private static int crc(byte[] bytes, int from) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, LENGTH - 4);
        return (int) crc.getValue();
    }
}
