package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.thrift.Struct;
import io.akkord.table.internal.source.thrift.StructBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.brotli.dec.BrotliInputStream;

/** Decompresses the pages of a chunk in Java, because a crafted file can corrupt memory in the engine's own decoder of Brotli. */
final class BrotliPages {
    private static final int UNCOMPRESSED_SIZE = 2;
    private static final int COMPRESSED_SIZE = 3;
    private static final int CRC = 4;
    private static final int HEADER_V2 = 8;
    private static final int DEFINITION_BYTES = 5;
    private static final int REPETITION_BYTES = 6;
    private static final int IS_COMPRESSED = 7;
    private static final int BLOCK_BYTES = 64 << 10;

    private BrotliPages() {}

    static void decompress(byte[] pages, OutputStream out) throws IOException {
        ByteBuffer chunk = ByteBuffer.wrap(pages);
        while (chunk.hasRemaining()) {
            Struct header = new Struct(chunk);
            int size = header.i32(COMPRESSED_SIZE);
            int plain = 0;
            if (header.has(HEADER_V2)) {
                Struct second = header.struct(HEADER_V2);
                plain = second.isFalse(IS_COMPRESSED)
                        ? size
                        : second.i32(DEFINITION_BYTES) + second.i32(REPETITION_BYTES);
            }
            if (plain < 0 || plain > size || size > chunk.remaining() || plain > header.i32(UNCOMPRESSED_SIZE)) {
                throw new IllegalArgumentException("a page does not fit into its chunk");
            }
            out.write(StructBuilder.copyOf(header, COMPRESSED_SIZE, CRC)
                    .i32(COMPRESSED_SIZE, header.i32(UNCOMPRESSED_SIZE))
                    .toBytes());
            out.write(pages, chunk.position(), plain);
            if (plain < header.i32(UNCOMPRESSED_SIZE)) {
                copy(
                        new ByteArrayInputStream(pages, chunk.position() + plain, size - plain),
                        header.i32(UNCOMPRESSED_SIZE) - plain,
                        out);
            }
            chunk.position(chunk.position() + size);
        }
    }

    private static void copy(InputStream compressed, int bytes, OutputStream out) throws IOException {
        try (InputStream in = new BrotliInputStream(compressed)) {
            for (int left = bytes; left > 0; left -= BLOCK_BYTES) {
                byte[] block = in.readNBytes(Math.min(left, BLOCK_BYTES));
                if (block.length < Math.min(left, BLOCK_BYTES)) {
                    throw new IllegalArgumentException("a page is shorter than its header says");
                }
                out.write(block);
            }
        }
    }
}
