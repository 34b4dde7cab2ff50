package io.akkord.table.internal.shuffle;

import io.akkord.api.Parts;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.thrift.Struct;
import io.akkord.table.internal.source.thrift.StructBuilder;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Splits rows by the number in their last column, which is dropped. Each bucket keeps their order.
 *
 * <p>DuckDB writes all rows to one plain Parquet file, and one pass over that file copies each row to its bucket. Only levels and bytes
 * are copied, so no SQL type needs code of its own. The numbers of fields are those of the format's {@code parquet.thrift}.
 */
public record Scatter(int count) implements Sink<Parts<Partition>> {
    /** Without GeoParquet, the schema alone says that a column holds geometries. */
    private static final String FORMAT =
            "(FORMAT parquet, COMPRESSION uncompressed, PARQUET_VERSION v1, DICTIONARY_SIZE_LIMIT 0,"
                    + " WRITE_BLOOM_FILTER false, GEOPARQUET_VERSION 'NONE', ROW_GROUP_SIZE_BYTES '4MB')";

    private static final int TRAILER_BYTES = 8;
    private static final int SCHEMA = 2;
    private static final int ROW_GROUPS = 4;
    private static final int COLUMNS = 1;
    private static final int NUM_ROWS = 3;
    private static final int META_DATA = 3;
    private static final int CHUNK_BYTES = 7;
    private static final int DATA_PAGE_OFFSET = 9;

    @Override
    public Parts<Partition> take(Workspace workspace, String select, List<Column> columns, int partition)
            throws SQLException, IOException {
        Path file = workspace.newFile(".parquet");
        workspace.produced(workspace.execute(Rows.copy(select, columns, file) + FORMAT));
        try (BucketBuffers buckets = new BucketBuffers(count, workspace.newFile(".blocks"))) {
            List<Struct> schema = scatter(file, buckets);
            Files.delete(file);
            return Parts.of(buckets.finish(withoutLastColumn(schema)));
        }
    }

    /** Returns the schema of the file. */
    private static List<Struct> scatter(Path file, BucketBuffers buckets) throws IOException {
        try (FileChannel in = FileChannel.open(file)) {
            long end = in.size() - TRAILER_BYTES;
            int length = (int) new FileWindow(in, end, Integer.BYTES).word(Integer.BYTES);
            Struct footer = new Struct(new FileWindow(in, end - length, length).bytes(length));
            List<Struct> schema = footer.structs(SCHEMA).toList();
            List<Leaf> leaves = Leaf.allOf(schema);
            for (Struct group : footer.structs(ROW_GROUPS).toList()) {
                scatterGroup(readers(in, group, leaves), group.i64(NUM_ROWS), buckets);
            }
            return schema;
        }
    }

    private static LeafReader[] readers(FileChannel in, Struct group, List<Leaf> leaves) throws IOException {
        List<Struct> chunks = group.structs(COLUMNS).toList();
        LeafReader[] readers = new LeafReader[chunks.size()];
        for (int i = 0; i < readers.length; i++) {
            Struct chunk = chunks.get(i).struct(META_DATA);
            readers[i] = new LeafReader(
                    leaves.get(i), new FileWindow(in, chunk.i64(DATA_PAGE_OFFSET), chunk.i64(CHUNK_BYTES)));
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

    private static Bytes withoutLastColumn(List<Struct> schema) {
        StructBuilder root = new StructBuilder()
                .text(Leaf.NAME, "r")
                .i32(Leaf.NUM_CHILDREN, schema.get(0).i32(Leaf.NUM_CHILDREN) - 1);
        Bytes encoded = new Bytes();
        Stream.concat(
                        Stream.of(root),
                        schema.subList(1, schema.size() - 1).stream().map(StructBuilder::copyOf))
                .map(StructBuilder::toBytes)
                .forEachOrdered(element -> encoded.add(element, 0, element.length));
        return encoded;
    }
}
