package io.akkord.table.internal.source.staging;

import static org.apache.parquet.format.Encoding.PLAIN;
import static org.apache.parquet.format.Encoding.RLE;

import io.akkord.table.internal.source.thrift.Thrift;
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
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;

/**
 * Writes the simplest Parquet there is: one uncompressed page a chunk.
 */
public final class PlainParquet implements Closeable {
    private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;

    /**
     * The only page of a chunk.
     *
     * @param entries the number of its values, including nulls
     * @param content its levels, and then its values in the plain encoding
     */
    public record Page(String column, Type physicalType, int entries, List<ByteBuffer> content) {}

    private final FileChannel out;
    private final List<RowGroup> rowGroups = new ArrayList<>();
    private long rows;

    public PlainParquet(Path file) throws IOException {
        this.out = FileChannel.open(Files.write(file, MAGIC), StandardOpenOption.APPEND);
    }

    public void writeRowGroup(List<Page> pages, int count) throws IOException {
        long start = out.position();
        List<ColumnChunk> chunks = new ArrayList<>();
        for (Page page : pages) {
            chunks.add(writeChunk(page));
        }
        rowGroups.add(new RowGroup(chunks, out.position() - start, count));
        rows += count;
    }

    /** Returns the schema of flat columns {@code s0}, {@code s1} and so on. */
    static List<SchemaElement> flatSchema(List<Encoding> encodings) {
        List<SchemaElement> schema =
                new ArrayList<>(List.of(new SchemaElement("staged").setNum_children(encodings.size())));
        for (int i = 0; i < encodings.size(); i++) {
            Encoding encoding = encodings.get(i);
            schema.add(new SchemaElement("s" + i)
                    .setType(encoding.physical)
                    .setRepetition_type(FieldRepetitionType.OPTIONAL)
                    .setConverted_type(encoding.converted));
        }
        return schema;
    }

    public void writeFooter(List<SchemaElement> schema) throws IOException {
        byte[] footer = Thrift.toBytes(new FileMetaData(VERSION, schema, rows, rowGroups));
        write(
                ByteBuffer.wrap(footer),
                ByteBuffer.allocate(8)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(footer.length)
                        .put(MAGIC)
                        .flip());
    }

    private ColumnChunk writeChunk(Page column) throws IOException {
        long start = out.position();
        int pageBytes =
                column.content().stream().mapToInt(ByteBuffer::remaining).reduce(0, Math::addExact);
        byte[] header = Thrift.toBytes(new PageHeader(PageType.DATA_PAGE, pageBytes, pageBytes)
                .setData_page_header(new DataPageHeader(column.entries(), PLAIN, RLE, RLE)));
        write(Stream.concat(Stream.of(ByteBuffer.wrap(header)), column.content().stream())
                .toArray(ByteBuffer[]::new));
        long chunkBytes = (long) header.length + pageBytes;
        return new ColumnChunk(start)
                .setMeta_data(new ColumnMetaData(
                        column.physicalType(),
                        List.of(PLAIN),
                        List.of(column.column()),
                        CompressionCodec.UNCOMPRESSED,
                        column.entries(),
                        chunkBytes,
                        chunkBytes,
                        start));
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
