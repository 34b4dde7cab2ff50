package io.akkord.table.internal.shuffle;

import io.akkord.api.Blob;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects rows by bucket. A full buffer becomes a block in one spill file, so the memory does not grow with the rows. */
@SuppressWarnings("ByteBufferBackingArray") // The buffers of Blocks wrap their arrays from the start.
final class BucketBuffers implements Closeable {
    /** This is no setting, so that the same rows give the same bytes on every worker. */
    private static final int BUFFERED_BYTES = 8 << 20;

    private static final int MOST_BLOCK_BYTES = 64 << 10;

    private record Range(long start, int length) {}

    private final Blocks blocks = new Blocks();
    private final Bytes[] buffers;
    private final List<List<Range>> spilled;
    private final long[] rows;
    private final long[] bytesBeforeSpill;
    private final int blockBytes;
    private final RandomAccessFile spill;
    private long spilledBytes;

    BucketBuffers(int count, Path spillFile) throws IOException {
        this.buffers = Stream.generate(Bytes::new).limit(count).toArray(Bytes[]::new);
        this.spilled = Stream.<List<Range>>generate(ArrayList::new).limit(count).toList();
        this.rows = new long[count];
        this.bytesBeforeSpill = new long[count];
        this.blockBytes = Math.min(MOST_BLOCK_BYTES, BUFFERED_BYTES / count);
        this.spill = new RandomAccessFile(spillFile.toFile(), "rw");
    }

    /** Moves the next row of these leaves into a bucket. */
    void add(int bucket, LeafReader[] leaves) throws IOException {
        Bytes buffer = buffers[bucket];
        rows[bucket]++;
        for (LeafReader leaf : leaves) {
            leaf.copyRow(buffer);
        }
        if (buffer.size() >= blockBytes) {
            spill(bucket);
        }
    }

    private void spill(int bucket) throws IOException {
        ByteBuffer block = blocks.encode(buffers[bucket]);
        spill.write(block.array(), 0, block.limit());
        spilled.get(bucket).add(new Range(spilledBytes, block.limit()));
        spilledBytes += block.limit();
        bytesBeforeSpill[bucket] += buffers[bucket].size();
        buffers[bucket].clear();
        if (buffers[bucket].array().length > 2 * blockBytes) {
            buffers[bucket] = new Bytes();
        }
    }

    /** Returns the rows of each bucket. */
    List<BucketRows> finish(Bytes schema) throws IOException {
        ByteBuffer block = blocks.encode(schema);
        byte[] header = Arrays.copyOf(block.array(), block.limit());
        List<Blob> blobs = Blob.writeAll(buffers.length, (bucket, out) -> write(bucket, header, out));
        return IntStream.range(0, rows.length)
                .mapToObj(bucket -> new BucketRows(
                        blobs.get(bucket), rows[bucket], bytesBeforeSpill[bucket] + buffers[bucket].size()))
                .toList();
    }

    private void write(int bucket, byte[] header, OutputStream out) throws IOException {
        if (buffers[bucket].size() > 0 || !spilled.get(bucket).isEmpty()) {
            out.write(header);
        }
        for (Range range : spilled.get(bucket)) {
            byte[] block = new byte[range.length()];
            spill.seek(range.start());
            spill.readFully(block);
            out.write(block);
        }
        if (buffers[bucket].size() > 0) {
            ByteBuffer block = blocks.encode(buffers[bucket]);
            out.write(block.array(), 0, block.limit());
        }
    }

    @Override
    public void close() throws IOException {
        spill.close();
    }
}
