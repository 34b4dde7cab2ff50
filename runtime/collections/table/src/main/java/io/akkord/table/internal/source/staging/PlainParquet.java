package io.akkord.table.internal.source.staging;

import io.akkord.table.internal.source.thrift.StructBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the simplest Parquet there is: one uncompressed page a chunk. The numbers
 * of fields are those of the format's {@code parquet.thrift}.
 */
public final class PlainParquet implements Closeable {
    private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final int DATA_PAGE = 0;
    private static final int PLAIN = 0;
    private static final int RLE = 3;
    private static final int UNCOMPRESSED = 0;
    private static final int OPTIONAL = 1;

    /**
     * The only page of a chunk.
     *
     * @param entries the number of its values, including nulls
     * @param content its levels, and then its values in the plain encoding
     */
    public record Page(String column, int physicalType, int entries, List<ByteBuffer> content) {}

    private final FileChannel out;
    private final List<StructBuilder> rowGroups = new ArrayList<>();
    private long rows;

    public PlainParquet(Path file) throws IOException {
        this.out = FileChannel.open(Files.write(file, MAGIC), StandardOpenOption.APPEND);
    }

    public void writeRowGroup(List<Page> pages, int count) throws IOException {
        long start = out.position();
        List<StructBuilder> chunks = new ArrayList<>();
        for (Page page : pages) {
            chunks.add(writeChunk(page));
        }
        rowGroups.add(new StructBuilder()
                .structs(1, chunks)
                .i64(2, out.position() - start)
                .i64(3, count));
        rows += count;
    }

    /** Returns the schema of flat columns {@code s0}, {@code s1} and so on. */
    static List<StructBuilder> flatSchema(List<Encoding> encodings) {
        List<StructBuilder> schema =
                new ArrayList<>(List.of(new StructBuilder().text(4, "staged").i32(5, encodings.size())));
        for (int i = 0; i < encodings.size(); i++) {
            Encoding encoding = encodings.get(i);
            StructBuilder element = new StructBuilder()
                    .i32(1, encoding.physical)
                    .i32(3, OPTIONAL)
                    .text(4, "s" + i);
            schema.add(encoding.converted < 0 ? element : element.i32(6, encoding.converted));
        }
        return schema;
    }

    public void writeFooter(List<StructBuilder> schema) throws IOException {
        byte[] footer = new StructBuilder()
                .i32(1, VERSION)
                .structs(2, schema)
                .i64(3, rows)
                .structs(4, rowGroups)
                .toBytes();
        write(
                ByteBuffer.wrap(footer),
                ByteBuffer.allocate(8)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(footer.length)
                        .put(MAGIC)
                        .flip());
    }

    private StructBuilder writeChunk(Page column) throws IOException {
        long start = out.position();
        int pageBytes =
                column.content().stream().mapToInt(ByteBuffer::remaining).reduce(0, Math::addExact);
        StructBuilder page = new StructBuilder()
                .i32(1, column.entries())
                .i32(2, PLAIN)
                .i32(3, RLE)
                .i32(4, RLE);
        byte[] header = new StructBuilder()
                .i32(1, DATA_PAGE)
                .i32(2, pageBytes)
                .i32(3, pageBytes)
                .struct(5, page)
                .toBytes();
        write(Stream.concat(Stream.of(ByteBuffer.wrap(header)), column.content().stream())
                .toArray(ByteBuffer[]::new));
        long chunkBytes = (long) header.length + pageBytes;
        StructBuilder metadata = new StructBuilder()
                .i32(1, column.physicalType())
                .listOf(2, PLAIN)
                .listOf(3, column.column())
                .i32(4, UNCOMPRESSED)
                .i64(5, column.entries())
                .i64(6, chunkBytes)
                .i64(7, chunkBytes)
                .i64(9, start);
        return new StructBuilder().i64(2, start).struct(3, metadata);
    }

    private void write(ByteBuffer... parts) throws IOException {
        while (Arrays.stream(parts).anyMatch(ByteBuffer::hasRemaining)) {
            out.write(parts);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
