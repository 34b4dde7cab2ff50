package io.akkord.persistence.leveldb.file;

import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.api.internal.bytes.Varints;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.iq80.leveldb.WriteBatch;

/**
 * Changes that are written together, as one record of LevelDB's log: sequence number (8), count (4), then each put or
 * deletion. A batch copies the arrays that it is given.
 */
public final class Batch implements WriteBatch {

    private final PackedWriter changes =
            new PackedWriter(512).littleEndian(0, Long.BYTES).littleEndian(0, Integer.BYTES);
    private int count;

    @Override
    public WriteBatch put(byte[] key, byte[] value) {
        changes.littleEndian(KeyVersion.VALUE, 1).bytes(key).bytes(value);
        count++;
        return this;
    }

    @Override
    public WriteBatch delete(byte[] key) {
        changes.littleEndian(KeyVersion.DELETION, 1).bytes(key);
        count++;
        return this;
    }

    /** @param sequence the sequence number of the first change */
    public byte[] encode(long sequence) {
        return ByteBuffer.wrap(changes.toBytes())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(sequence)
                .putInt(count)
                .array();
    }

    /** The changes in a record; empty if the record is no batch. */
    public static Optional<List<KeyVersion>> decode(ByteBuffer record) {
        try {
            ByteBuffer in = record.duplicate().order(ByteOrder.LITTLE_ENDIAN);
            long sequence = in.getLong();
            int count = in.getInt();
            List<KeyVersion> versions = new ArrayList<>();
            while (in.hasRemaining()) {
                int kind = in.get();
                if (kind != KeyVersion.VALUE && kind != KeyVersion.DELETION) {
                    return Optional.empty();
                }
                byte[] key = Varints.bytes(in);
                byte[] value = kind == KeyVersion.VALUE ? Varints.bytes(in) : KeyVersion.NOTHING;
                versions.add(new KeyVersion(key, (sequence + versions.size()) << 8 | kind, value));
            }
            return versions.size() == count ? Optional.of(versions) : Optional.empty();
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {}
}
