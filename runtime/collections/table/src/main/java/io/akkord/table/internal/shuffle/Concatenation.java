package io.akkord.table.internal.shuffle;

import io.akkord.api.Blob;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.staging.PlainParquet;
import io.akkord.table.internal.source.thrift.Thrift;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.parquet.format.SchemaElement;
import org.jspecify.annotations.Nullable;

/**
 * Writes pieces of {@link BucketRows} to one Parquet file, with one row group in memory. A further file begins only where the schema
 * changes, which happens if DuckDB has shredded a VARIANT differently in two writers.
 */
@SuppressWarnings("ByteBufferBackingArray") // The buffers of Blocks wrap their arrays from the start.
final class Concatenation implements Closeable {
    /** Counts the bytes of entries, which take up to eight times as many in a page. */
    private static final int GROUP_BYTES = 2 << 20;

    private final Workspace workspace;
    private final Blocks blocks = new Blocks();
    private final List<Path> files = new ArrayList<>();
    private @Nullable Output output;

    Concatenation(Workspace workspace) {
        this.workspace = workspace;
    }

    void add(Blob piece) throws IOException {
        if (piece.size() == 0) {
            return;
        }
        try (InputStream in = piece.open()) {
            Output to = outputFor(blocks.read(in));
            for (ByteBuffer rows = blocks.read(in); rows.hasRemaining(); rows = blocks.read(in)) {
                to.add(rows);
            }
        }
    }

    private Output outputFor(ByteBuffer schema) throws IOException {
        if (output == null || !output.encodedSchema.equals(schema)) {
            finish();
            Path file = workspace.newFile(".parquet");
            files.add(file);
            output = new Output(file, ByteBuffer.wrap(Arrays.copyOf(schema.array(), schema.limit())));
        }
        return output;
    }

    /** Completes the current file, and returns all files in their order. */
    List<Path> finish() throws IOException {
        if (output != null) {
            output.finish();
        }
        close();
        return files;
    }

    @Override
    public void close() throws IOException {
        if (output != null) {
            output.parquet.close();
            output = null;
        }
    }

    private static final class Output {
        private final ByteBuffer encodedSchema;
        private final List<SchemaElement> schema = new ArrayList<>();
        private final LeafWriter[] writers;
        private final PlainParquet parquet;
        private int rows;
        private long bytes;

        Output(Path file, ByteBuffer encodedSchema) throws IOException {
            this.encodedSchema = encodedSchema;
            for (ByteBuffer in = encodedSchema.duplicate(); in.hasRemaining(); ) {
                schema.add(Thrift.read(new SchemaElement(), in));
            }
            this.writers = Leaf.allOf(schema).stream().map(LeafWriter::new).toArray(LeafWriter[]::new);
            this.parquet = new PlainParquet(file);
        }

        void add(ByteBuffer block) throws IOException {
            if (bytes >= GROUP_BYTES) {
                endGroup();
            }
            bytes += block.remaining();
            for (; block.hasRemaining(); rows++) {
                for (LeafWriter writer : writers) {
                    writer.copyRow(block);
                }
            }
        }

        private void endGroup() throws IOException {
            parquet.writeRowGroup(Stream.of(writers).map(LeafWriter::finish).toList(), rows);
            Arrays.setAll(writers, leaf -> writers[leaf].forNextPage());
            rows = 0;
            bytes = 0;
        }

        void finish() throws IOException {
            endGroup();
            parquet.writeFooter(schema);
        }
    }
}
