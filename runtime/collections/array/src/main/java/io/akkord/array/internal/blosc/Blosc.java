package io.akkord.array.internal.blosc;

import io.airlift.compress.v3.Decompressor;
import io.airlift.compress.v3.lz4.Lz4JavaDecompressor;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.airlift.compress.v3.zstd.ZstdJavaDecompressor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Unpacks a buffer of Blosc 1: a header, and blocks whose bytes or bits were sorted by their place in the element
 * before each was compressed, in one piece or in one for each byte of an element (README_CHUNK_FORMAT of c-blosc).
 */
public final class Blosc {

    private static final int HEADER = 16;
    private static final int FORMAT = 2;
    private static final int BYTES_SORTED = 1;
    private static final int COPIED = 2;
    private static final int BITS_SORTED = 4;
    private static final int IN_ONE_PIECE = 16;
    private static final int MOST_PIECES = 16;
    private static final int SHORTEST_PIECE = 128;

    private final ByteBuffer stored;
    private final int flags;
    private final int width;
    private final byte[] result;
    private final int blockLength;

    private Blosc(byte[] bytes) throws IOException {
        if (bytes.length < HEADER || bytes[0] != FORMAT) {
            throw new IOException("the data is not a Blosc 1 buffer");
        }
        stored = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        flags = Byte.toUnsignedInt(bytes[2]);
        width = Byte.toUnsignedInt(bytes[3]);
        result = new byte[stored.getInt(4)];
        blockLength = stored.getInt(8);
    }

    public static byte[] decode(byte[] bytes) throws IOException {
        try {
            return new Blosc(bytes).decode();
        } catch (IndexOutOfBoundsException | ArithmeticException | NegativeArraySizeException e) {
            throw new IOException("the Blosc buffer is damaged", e);
        }
    }

    private byte[] decode() throws IOException {
        if ((flags & COPIED) != 0) {
            stored.get(HEADER, result);
            return result;
        }
        for (int from = 0, block = 0; from < result.length; from += blockLength, block++) {
            int length = Math.min(blockLength, result.length - from);
            byte[] sorted = block(stored.getInt(HEADER + 4 * block), length);
            if ((flags & BYTES_SORTED) != 0) {
                Shuffle.bytesBack(sorted, width, result, from);
            } else if ((flags & BITS_SORTED) != 0) {
                Shuffle.bitsBack(sorted, width, result, from);
            } else {
                System.arraycopy(sorted, 0, result, from, length);
            }
        }
        return result;
    }

    private byte[] block(int start, int length) throws IOException {
        boolean cut = (flags & IN_ONE_PIECE) == 0
                && width <= MOST_PIECES
                && length / width >= SHORTEST_PIECE
                && length == blockLength;
        int pieces = cut ? width : 1;
        int piece = length / pieces;
        byte[] block = new byte[length];
        int at = start;
        for (int i = 0; i < pieces; i++) {
            int packed = stored.getInt(at);
            at += 4;
            if (packed == piece) {
                stored.get(at, block, i * piece, piece);
            } else {
                unpack(at, packed, block, i * piece, piece);
            }
            at += packed;
        }
        return block;
    }

    private void unpack(int from, int packed, byte[] to, int at, int length) throws IOException {
        int unpacked = switch (flags >> 5) {
            case 0 -> BloscLz.decode(stored.array(), from, packed, to, at, length);
            case 1 -> unpack(new Lz4JavaDecompressor(), from, packed, to, at, length);
            case 2 -> unpack(new SnappyJavaDecompressor(), from, packed, to, at, length);
            case 3 -> inflate(from, packed, to, at, length);
            case 4 -> unpack(new ZstdJavaDecompressor(), from, packed, to, at, length);
            default -> throw new IOException("Blosc's compression number " + (flags >> 5) + " is unknown");
        };
        if (unpacked != length) {
            throw new IOException("the Blosc buffer is damaged: " + unpacked + " bytes instead of " + length);
        }
    }

    private int unpack(Decompressor codec, int from, int packed, byte[] to, int at, int length) {
        return codec.decompress(stored.array(), from, packed, to, at, length);
    }

    private int inflate(int from, int packed, byte[] to, int at, int length) throws IOException {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(Arrays.copyOfRange(stored.array(), from, from + packed));
            return inflater.inflate(to, at, length);
        } catch (DataFormatException e) {
            throw new IOException("the Blosc buffer is damaged", e);
        } finally {
            inflater.end();
        }
    }
}
