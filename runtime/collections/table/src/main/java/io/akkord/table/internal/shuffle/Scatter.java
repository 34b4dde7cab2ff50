package io.akkord.table.internal.shuffle;

import io.akkord.api.Parts;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.thrift.Thrift;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;

/**
 * Splits rows by the number in their last column, which is dropped. Each bucket keeps their order.
 *
 * <p>DuckDB writes all rows to one plain Parquet file, and one pass over that file copies each row to its bucket. Only levels and bytes
 * are copied, so no SQL type needs code of its own.
 */
public record Scatter(int count) implements Sink<Parts<Partition>> {
    /** Without GeoParquet, the schema alone says that a column holds geometries. */
    private static final String FORMAT =
            "(FORMAT parquet, COMPRESSION uncompressed, PARQUET_VERSION v1, DICTIONARY_SIZE_LIMIT 0,"
                    + " WRITE_BLOOM_FILTER false, GEOPARQUET_VERSION 'NONE', ROW_GROUP_SIZE_BYTES '4MB')";

    private static final int TRAILER_BYTES = 8;

    @Override
    public Parts<Partition> take(Workspace workspace, String select, List<Column> columns, int partition)
            throws SQLException, IOException {
        Path file = workspace.newFile(".parquet");
        workspace.produced(workspace.execute(Rows.copy(select, columns, file) + FORMAT));
        try (BucketBuffers buckets = new BucketBuffers(count, workspace.newFile(".blocks"))) {
            List<SchemaElement> schema = scatter(file, buckets);
            Files.delete(file);
            return Parts.of(buckets.finish(withoutLastColumn(schema)));
        }
    }

    /** Returns the schema of the file. */
    private static List<SchemaElement> scatter(Path file, BucketBuffers buckets) throws IOException {
        try (FileChannel in = FileChannel.open(file)) {
            long end = in.size() - TRAILER_BYTES;
            int length = (int) new FileWindow(in, end, Integer.BYTES).word(Integer.BYTES);
            FileMetaData footer =
                    Thrift.read(new FileMetaData(), new FileWindow(in, end - length, length).bytes(length));
            List<SchemaElement> schema = footer.schema;
            List<Leaf> leaves = Leaf.allOf(schema);
            for (RowGroup group : footer.row_groups) {
                scatterGroup(readers(in, group, leaves), group.num_rows, buckets);
            }
            return schema;
        }
    }

    private static LeafReader[] readers(FileChannel in, RowGroup group, List<Leaf> leaves) throws IOException {

        LeafReader[] readers = new LeafReader[group.columns.size()];
        for (int i = 0; i < readers.length; i++) {
            ColumnMetaData chunk = group.columns.get(i).meta_data;
            readers[i] = new LeafReader(
                    leaves.get(i), new FileWindow(in, chunk.data_page_offset, chunk.total_compressed_size));
        }
        return readers;
    }

    private static void scatterGroup(LeafReader[] readers, long rows, BucketBuffers buckets) throws IOException {
        LeafReader[] values = Arrays.copyOf(readers, readers.length - 1);
        LeafReader bucket = readers[values.length];
        for (long row = 0; row < rows; row++) {
            buckets.add(bucket.nextInt(), values);
        }
        for (LeafReader reader : readers) {
            reader.requireEnd();
        }
    }

    private static Bytes withoutLastColumn(List<SchemaElement> schema) {
        SchemaElement root = new SchemaElement("r").setNum_children(schema.getFirst().num_children - 1);
        Bytes encoded = new Bytes();
        Stream.concat(Stream.of(root), schema.subList(1, schema.size() - 1).stream())
                .map(Thrift::toBytes)
                .forEachOrdered(element -> encoded.add(element, 0, element.length));
        return encoded;
    }
}
