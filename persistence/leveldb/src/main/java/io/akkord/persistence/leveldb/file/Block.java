package io.akkord.persistence.leveldb.file;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The place of a block in a table. A block has sorted entries whose keys share their beginnings with the keys before them,
 * and then the offsets of the entries that share nothing. It is followed by its compression (1) and its CRC (4).
 *
 * @param size its bytes without the compression and the CRC
 */
public record Block(long offset, long size) {

    static final int TRAILER = 5;
    private static final int PLAIN = 0;
    private static final int SNAPPY = 1;

    static Block read(ByteBuffer in) {
        return new Block(Varints.next(in), Varints.next(in));
    }

    /** The block that an entry of a table's index points to. Its keys do not come after the key of that entry. */
    public static Block indexedBy(KeyVersion entry) {
        return read(ByteBuffer.wrap(entry.value()));
    }

    byte[] toBytes() {
        return new Output(16).varint(offset).varint(size).toBytes();
    }

    public boolean liesWithin(long fileSize) {
        return offset >= 0 && size >= 0 && offset <= fileSize && size <= fileSize - offset - TRAILER;
    }

    public int storedSize() {
        return Math.toIntExact(size + TRAILER);
    }

    /** The entries of a stored block; empty if its bytes are not those that were written. */
    public static Optional<List<KeyVersion>> decode(byte[] stored) {
        ByteBuffer in = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN);
        int length = stored.length - TRAILER;
        int compression = stored[length];
        if (in.getInt(length + 1) != MaskedCrc.of(in, 0, length + 1)
                || (compression != PLAIN && compression != SNAPPY)) {
            return Optional.empty();
        }
        try {
            in.limit(length);
            return Optional.of(entries(compression == SNAPPY ? ByteBuffer.wrap(Snappy.unpack(in)) : in));
        } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private static List<KeyVersion> entries(ByteBuffer in) {
        int restarts = in.order(ByteOrder.LITTLE_ENDIAN).getInt(in.limit() - 4);
        in.limit(in.limit() - 4 - 4 * restarts);
        List<KeyVersion> entries = new ArrayList<>();
        byte[] key = KeyVersion.NOTHING;
        while (in.hasRemaining()) {
            int shared = (int) Varints.next(in);
            long own = Varints.next(in);
            long value = Varints.next(in);
            byte[] rest = Varints.bytes(in, own);
            byte[] before = key;
            key = new byte[Math.min(Math.max(0, shared), before.length) + rest.length];
            System.arraycopy(before, 0, key, 0, shared);
            System.arraycopy(rest, 0, key, shared, rest.length);
            entries.add(KeyVersion.of(key, Varints.bytes(in, value)));
        }
        return entries;
    }

    /** @param restartInterval after how many entries a key is stored whole, so that the native library can search */
    static byte[] encode(List<KeyVersion> entries, int restartInterval) {
        Output out = new Output(8192);
        Output restarts = new Output(64).fixed(0, 4);
        byte[] before = KeyVersion.NOTHING;
        for (int i = 0; i < entries.size(); i++) {
            if (i > 0 && i % restartInterval == 0) {
                restarts.fixed(out.size(), 4);
                before = KeyVersion.NOTHING;
            }
            byte[] key = entries.get(i).storedKey();
            byte[] value = entries.get(i).value();
            int shared = Math.max(0, Arrays.mismatch(before, key));
            out.varint(shared).varint((long) key.length - shared).varint(value.length);
            out.raw(key, shared, key.length - shared).raw(value);
            before = key;
        }
        return seal(out.raw(restarts.toBytes()).fixed(restarts.size() / 4, 4).toBytes());
    }

    private static byte[] seal(byte[] plain) {
        byte[] packed = Snappy.pack(plain);
        boolean pays = packed.length < plain.length - plain.length / 8;
        byte[] content = pays ? packed : plain;
        ByteBuffer out = ByteBuffer.allocate(content.length + TRAILER).order(ByteOrder.LITTLE_ENDIAN);
        out.put(content).put((byte) (pays ? SNAPPY : PLAIN));
        return out.putInt(MaskedCrc.of(out, 0, content.length + 1)).array();
    }
}
