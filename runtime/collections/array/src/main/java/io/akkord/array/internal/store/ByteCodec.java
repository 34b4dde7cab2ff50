package io.akkord.array.internal.store;

import io.airlift.compress.v3.lz4.Lz4JavaDecompressor;
import io.airlift.compress.v3.zstd.ZstdJavaDecompressor;
import io.airlift.compress.v3.zstd.ZstdJavaInputStream;
import io.akkord.array.internal.blosc.Blosc;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** What Zarr does to the bytes of a chunk, undone. The constants have the names that metadata has. */
public enum ByteCodec {
    BLOSC {
        @Override
        byte[] undo(byte[] stored) throws IOException {
            return Blosc.decode(stored);
        }
    },
    /** A frame, which may have its length in front: then it is unpacked in one go. */
    ZSTD {
        @Override
        byte[] undo(byte[] stored) throws IOException {
            long length = new ZstdJavaDecompressor().getDecompressedSize(stored, 0, stored.length);
            if (length < 0) {
                return all(new ZstdJavaInputStream(new ByteArrayInputStream(stored)));
            }
            byte[] bytes = new byte[Math.toIntExact(length)];
            int written = new ZstdJavaDecompressor().decompress(stored, 0, stored.length, bytes, 0, bytes.length);
            return written == bytes.length ? bytes : Arrays.copyOf(bytes, written);
        }
    },
    GZIP {
        @Override
        byte[] undo(byte[] stored) throws IOException {
            return all(new GZIPInputStream(new ByteArrayInputStream(stored)));
        }
    },
    ZLIB {
        @Override
        byte[] undo(byte[] stored) throws IOException {
            return all(new InflaterInputStream(new ByteArrayInputStream(stored)));
        }
    },
    /** A block of LZ4 behind its length. */
    LZ4 {
        @Override
        byte[] undo(byte[] stored) throws IOException {
            byte[] bytes = new byte[littleEndian(stored).getInt()];
            int length = new Lz4JavaDecompressor().decompress(stored, 4, stored.length - 4, bytes, 0, bytes.length);
            return Arrays.copyOf(bytes, length);
        }
    },
    /** Changes nothing, and has a checksum behind it. */
    CRC32C {
        @Override
        byte[] undo(byte[] stored) throws IOException {
            int length = stored.length - 4;
            CRC32C sum = new CRC32C();
            sum.update(stored, 0, length);
            if ((int) sum.getValue() != littleEndian(stored).getInt(length)) {
                throw new IOException("its checksum is wrong; it is damaged");
            }
            return Arrays.copyOf(stored, length);
        }
    };

    /** The bytes as they were before. */
    abstract byte[] undo(byte[] stored) throws IOException;

    private static byte[] all(InputStream in) throws IOException {
        try (in) {
            return in.readAllBytes();
        }
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * The codec of this name; those of numcodecs may have its name in front.
     *
     * @throws IllegalArgumentException if it is unknown
     */
    public static ByteCodec of(String name) {
        String own = name.startsWith("numcodecs.") ? name.substring("numcodecs.".length()) : name;
        for (ByteCodec codec : values()) {
            if (codec.toString().equals(own)) {
                return codec;
            }
        }
        throw new IllegalArgumentException("its chunks use the codec \"" + name + "\"; only "
                + Arrays.toString(values()) + " are supported. Save it with one of these");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
