package io.akkord.table.internal.shuffle;

import io.airlift.compress.v3.lz4.Lz4JavaCompressor;
import io.airlift.compress.v3.lz4.Lz4JavaDecompressor;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Writes and reads blocks. A block has its plain and its stored length, and then its bytes, in LZ4 if the lengths differ. */
final class Blocks {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final int LEAST_COMPRESSED_BYTES = 1024;

    private final Lz4JavaCompressor compressor = new Lz4JavaCompressor();
    private byte[] stored = new byte[HEADER_BYTES];
    private byte[] plain = new byte[0];

    /** Returns the block of these bytes, which is valid until the next call. */
    ByteBuffer encode(Bytes bytes) {
        int size = bytes.size();
        int most = compressor.maxCompressedLength(size);
        stored = atLeast(stored, HEADER_BYTES + most);
        int length = size < LEAST_COMPRESSED_BYTES
                ? size
                : Math.min(size, compressor.compress(bytes.array(), 0, size, stored, HEADER_BYTES, most));
        if (length == size) {
            System.arraycopy(bytes.array(), 0, stored, HEADER_BYTES, size);
        }
        return ByteBuffer.wrap(stored, 0, HEADER_BYTES + length).putInt(0, size).putInt(Integer.BYTES, length);
    }

    /** Returns the bytes of the next block, or none at the end. They are valid until the next call, and eight spare bytes follow them. */
    ByteBuffer read(InputStream in) throws IOException {
        int count = in.readNBytes(stored, 0, HEADER_BYTES);
        if (count == 0) {
            return ByteBuffer.allocate(0);
        }
        ByteBuffer header = ByteBuffer.wrap(stored);
        int size = header.getInt();
        int length = header.getInt();
        require(count == HEADER_BYTES && length > 0 && length <= size);
        plain = atLeast(plain, size + Long.BYTES);
        if (length == size) {
            require(in.readNBytes(plain, 0, size) == size);
        } else {
            stored = atLeast(stored, length);
            require(in.readNBytes(stored, 0, length) == length
                    && new Lz4JavaDecompressor().decompress(stored, 0, length, plain, 0, size) == size);
        }
        return ByteBuffer.wrap(plain, 0, size);
    }

    private static byte[] atLeast(byte[] array, int length) {
        return array.length >= length ? array : new byte[length];
    }

    private static void require(boolean isIntact) throws IOException {
        if (!isIntact) {
            throw new IOException("a block of shuffled rows is damaged");
        }
    }
}
