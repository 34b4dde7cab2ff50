package io.akkord.persistence.leveldb.file;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/** The end of a table: the places of a block of metadata and of the index, zeroes, and a magic number. */
public final class Footer {

    public static final int SIZE = 48;
    private static final long MAGIC = 0xDB4775248B80FB57L;

    private Footer() {}

    /** The place of the index; empty if the bytes are no footer. */
    public static Optional<Block> index(byte[] footer) {
        ByteBuffer in = ByteBuffer.wrap(footer).order(ByteOrder.LITTLE_ENDIAN);
        if (footer.length != SIZE || in.getLong(SIZE - Long.BYTES) != MAGIC) {
            return Optional.empty();
        }
        try {
            Block.read(in);
            return Optional.of(Block.read(in));
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    static byte[] encode(Block metadata, Block index) {
        return ByteBuffer.allocate(SIZE)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(metadata.toBytes())
                .put(index.toBytes())
                .putLong(SIZE - Long.BYTES, MAGIC)
                .array();
    }
}
