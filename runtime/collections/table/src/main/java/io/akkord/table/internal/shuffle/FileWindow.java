package io.akkord.table.internal.shuffle;

import io.akkord.table.internal.source.thrift.Thrift;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.apache.parquet.format.PageHeader;

/** Reads a range of a file in order, through a buffer of bounded size. Several windows may share a channel. */
final class FileWindow {
    private static final int BUFFER_BYTES = 32 << 10;

    private final FileChannel file;
    private final long end;
    private final byte[] buffer;
    private long next;
    private int position;
    private int limit;

    FileWindow(FileChannel file, long start, long length) {
        this.file = file;
        this.next = start;
        this.end = start + length;
        this.buffer = new byte[(int) Math.min(length, BUFFER_BYTES) + Long.BYTES];
    }

    long remaining() {
        return end - next + limit - position;
    }

    /** Reads a little-endian number of up to 8 bytes. */
    long word(int length) throws IOException {
        require(length);
        position += length;
        return Bytes.lowest(Bytes.wordAt(buffer, position - length), length);
    }

    void copy(int length, Bytes out) throws IOException {
        for (int left = length; left > 0; ) {
            require(1);
            int count = Math.min(left, limit - position);
            out.add(buffer, position, count);
            position += count;
            left -= count;
        }
    }

    ByteBuffer bytes(int length) throws IOException {
        Bytes bytes = new Bytes(length);
        copy(length, bytes);
        return bytes.view();
    }

    /** Reads the header of a page, which fits into the buffer. */
    PageHeader pageHeader() throws IOException {
        require((int) Math.min(remaining(), BUFFER_BYTES));
        ByteBuffer in = ByteBuffer.wrap(buffer, position, limit - position);
        PageHeader header = Thrift.read(new PageHeader(), in);
        position = in.position();
        return header;
    }

    private void require(int length) throws IOException {
        while (limit - position < length) {
            fill();
        }
    }

    private void fill() throws IOException {
        limit -= position;
        System.arraycopy(buffer, position, buffer, 0, limit);
        position = 0;
        int room = buffer.length - Long.BYTES - limit;
        int count = file.read(ByteBuffer.wrap(buffer, limit, (int) Math.min(room, end - next)), next);
        if (count <= 0) {
            throw new EOFException("a temporary shuffle file is truncated");
        }
        limit += count;
        next += count;
    }
}
