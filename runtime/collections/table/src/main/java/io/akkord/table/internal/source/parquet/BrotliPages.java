package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.thrift.Thrift;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.PageHeader;
import org.brotli.dec.BrotliInputStream;

/** Decompresses the pages of a chunk in Java, because a crafted file can corrupt memory in the engine's own decoder of Brotli. */
final class BrotliPages {
    private static final int BLOCK_BYTES = 64 << 10;

    private BrotliPages() {}

    static void decompress(byte[] pages, OutputStream out) throws IOException {
        ByteBuffer chunk = ByteBuffer.wrap(pages);
        while (chunk.hasRemaining()) {
            PageHeader header = Thrift.read(new PageHeader(), chunk);
            int size = header.compressed_page_size;
            int plain = 0;
            if (header.isSetData_page_header_v2()) {
                DataPageHeaderV2 second = header.data_page_header_v2;
                plain = second.is_compressed
                        ? second.definition_levels_byte_length + second.repetition_levels_byte_length
                        : size;
            }
            if (plain < 0 || plain > size || size > chunk.remaining() || plain > header.uncompressed_page_size) {
                throw new IllegalArgumentException("a page does not fit into its chunk");
            }
            header.unsetCrc();
            out.write(Thrift.toBytes(header.setCompressed_page_size(header.uncompressed_page_size)));
            out.write(pages, chunk.position(), plain);
            if (plain < header.uncompressed_page_size) {
                copy(
                        new ByteArrayInputStream(pages, chunk.position() + plain, size - plain),
                        header.uncompressed_page_size - plain,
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
