package io.akkord.persistence.leveldb.file;

import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.api.internal.bytes.Varints;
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
    private static final int MAX_EXPANSION = 64;

    static Block read(ByteBuffer in) {
        return new Block(Varints.next(in), Varints.next(in));
    }

    /** The block that an entry of a table's index points to. Its keys do not come after the key of that entry. */
    public static Block indexedBy(KeyVersion entry) {
        return read(ByteBuffer.wrap(entry.value()));
    }

    byte[] toBytes() {
        return new PackedWriter(16).unsigned(offset).unsigned(size).toBytes();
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
            return Optional.of(entries(compression == SNAPPY ? uncompress(stored, length) : in));
        } catch (BufferUnderflowException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | MalformedInputException e) {
            return Optional.empty();
        }
    }

    private static ByteBuffer uncompress(byte[] stored, int length) {
        SnappyJavaDecompressor snappy = new SnappyJavaDecompressor();
        int size = snappy.getUncompressedLength(stored, 0);
        if (size < 0 || size > (long) MAX_EXPANSION * length) {
            throw new IllegalArgumentException("a compressed block cannot have " + size + " bytes");
        }
        byte[] plain = new byte[size];
        return ByteBuffer.wrap(plain, 0, snappy.decompress(stored, 0, length, plain, 0, size));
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
        PackedWriter out = new PackedWriter(8192);
        PackedWriter restarts = new PackedWriter(64).littleEndian(0, 4);
        byte[] before = KeyVersion.NOTHING;
        for (int i = 0; i < entries.size(); i++) {
            if (i > 0 && i % restartInterval == 0) {
                restarts.littleEndian(out.size(), 4);
                before = KeyVersion.NOTHING;
            }
            byte[] key = entries.get(i).storedKey();
            byte[] value = entries.get(i).value();
            int shared = Math.max(0, Arrays.mismatch(before, key));
            out.unsigned(shared).unsigned((long) key.length - shared).unsigned(value.length);
            out.raw(key, shared, key.length - shared).raw(value);
            before = key;
        }
        return seal(
                out.raw(restarts.toBytes()).littleEndian(restarts.size() / 4, 4).toBytes());
    }

    private static byte[] seal(byte[] plain) {
        SnappyJavaCompressor snappy = new SnappyJavaCompressor();
        byte[] packed = new byte[snappy.maxCompressedLength(plain.length)];
        int length = snappy.compress(plain, 0, plain.length, packed, 0, packed.length);
        boolean pays = length < plain.length - plain.length / 8;
        byte[] content = pays ? Arrays.copyOf(packed, length) : plain;
        ByteBuffer out = ByteBuffer.allocate(content.length + TRAILER).order(ByteOrder.LITTLE_ENDIAN);
        out.put(content).put((byte) (pays ? SNAPPY : PLAIN));
        return out.putInt(MaskedCrc.of(out, 0, content.length + 1)).array();
    }
}
