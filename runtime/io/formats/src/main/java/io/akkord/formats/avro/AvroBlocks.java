package io.akkord.formats.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.akkord.formats.text.BinaryFormat;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * The blocks of a container file whose preceding sync marker begins in a range. Avro's own reader takes a file that is cut off within a
 * block for a shorter one, and needs native libraries for Snappy and Zstandard.
 */
final class AvroBlocks implements Closeable {
    private static final byte[] MAGIC = {'O', 'b', 'j', 1};
    private static final int SYNC_BYTES = 16;

    record Block(long records, byte[] bytes) {}

    private final Map<String, String> metadata = new HashMap<>();
    private final StoredFile file;
    private final long from;
    private final long to;
    private final int limit;
    private InputStream in = InputStream.nullInputStream();
    private byte[] sync = {};
    private long position;

    /** @param limit bytes of a block */
    AvroBlocks(StoredFile file, long from, long to, int limit) {
        this.file = file;
        this.from = from;
        this.to = to;
        this.limit = limit;
    }

    /** Reads the header, goes to the first block, and gives the schema. */
    String open(Storage storage) throws IOException {
        seek(storage, 0);
        if (file.size() < MAGIC.length || !Arrays.equals(bytes(MAGIC.length), MAGIC)) {
            throw new IOException("it is not an Avro container file"
                    + BinaryFormat.of(storage, file)
                            .map(format -> " but " + format.description())
                            .orElse(""));
        }
        for (long count = number(); count != 0; count = number()) {
            if (count < 0) {
                number();
            }
            for (long i = Math.abs(count); i > 0; i--) {
                metadata.put(text(), text());
            }
        }
        sync = bytes(SYNC_BYTES);
        if (from > position - SYNC_BYTES) {
            seek(storage, from);
            passMarker();
        }
        return metadata.getOrDefault("avro.schema", "");
    }

    private void seek(Storage storage, long offset) throws IOException {
        in.close();
        in = new BufferedInputStream(storage.open(file, offset, file.size()));
        position = offset;
    }

    private void passMarker() throws IOException {
        byte[] window = bytes(Math.min(SYNC_BYTES, file.size() - position));
        while (hasNext() && !Arrays.equals(window, sync)) {
            System.arraycopy(window, 1, window, 0, SYNC_BYTES - 1);
            window[SYNC_BYTES - 1] = bytes(1)[0];
        }
    }

    long position() {
        return position;
    }

    boolean hasNext() {
        return position < file.size() && position - SYNC_BYTES < to;
    }

    Block next() throws IOException {
        long records = number();
        byte[] stored = bytes(number());
        if (records < 0 || !Arrays.equals(bytes(SYNC_BYTES), sync)) {
            throw new IOException("the block is damaged");
        }
        return new Block(records, decompress(stored));
    }

    private byte[] decompress(byte[] stored) throws IOException {
        String codec = metadata.getOrDefault("avro.codec", "null");
        InputStream bytes = new ByteArrayInputStream(stored);
        return switch (codec) {
            case "null" -> stored;
            case "deflate" -> inflate(bytes);
            case "snappy" -> unsnap(stored);
            case "zstandard" -> drain(Compression.ZSTD.decompress(bytes, "the block"));
            case "bzip2" -> drain(Compression.BZIP2.decompress(bytes, "the block"));
            case "xz" -> drain(Compression.XZ.decompress(bytes, "the block"));
            default ->
                throw new IOException("the codec " + codec + " is unknown; write it with deflate, snappy or zstandard");
        };
    }

    private byte[] inflate(InputStream stored) throws IOException {
        Inflater inflater = new Inflater(true);
        try {
            return drain(new InflaterInputStream(stored, inflater));
        } finally {
            inflater.end();
        }
    }

    private byte[] unsnap(byte[] stored) throws IOException {
        int end = stored.length - Integer.BYTES;
        if (end < 1) {
            throw new EOFException();
        }
        byte[] plain = new byte[allowed(new SnappyJavaDecompressor().getUncompressedLength(stored, 0))];
        new SnappyJavaDecompressor().decompress(stored, 0, end, plain, 0, plain.length);
        CRC32 checksum = new CRC32();
        checksum.update(plain);
        if ((int) checksum.getValue() != ByteBuffer.wrap(stored).getInt(end)) {
            throw new IOException("the checksum of the block is wrong");
        }
        return plain;
    }

    private byte[] drain(InputStream plain) throws IOException {
        try (plain) {
            byte[] bytes = plain.readNBytes(limit + 1);
            allowed(bytes.length);
            return bytes;
        }
    }

    private int allowed(long length) throws IOException {
        if (length > limit) {
            throw new IOException("the block has more than the " + limit
                    + " bytes that this worker reads in one piece; give it more heap, or write smaller blocks");
        }
        return (int) length;
    }

    private String text() throws IOException {
        return new String(bytes(number()), UTF_8);
    }

    private long number() throws IOException {
        long zigzag = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = bytes(1)[0];
            zigzag |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw new IOException("a number has more than ten bytes");
    }

    private byte[] bytes(long length) throws IOException {
        if (length < 0 || length > file.size() - position) {
            throw new EOFException();
        }
        position += length;
        return in.readNBytes(allowed(length));
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
