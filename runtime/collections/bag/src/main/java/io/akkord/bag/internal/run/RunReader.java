package io.akkord.bag.internal.run;

import io.akkord.api.Blob;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads what {@link RunWriter} wrote. */
final class RunReader extends Feed<RunEntry> {
    private final ByteBuffer buffer;
    private final Blob blob;
    private final StageScope scope;
    private @Nullable InputStream in;
    private long unread;
    private RunEntry last = RunWriter.BEFORE_FIRST;

    RunReader(Blob blob, int bufferBytes, StageScope scope) {
        this.buffer = ByteBuffer.allocate(bufferBytes).limit(0);
        this.unread = blob.size();
        this.blob = blob;
        this.scope = scope;
    }

    @Override
    protected @Nullable RunEntry advance() throws IOException {
        if (!fill()) {
            return end();
        }
        last = new RunEntry(field(last.key), field(last.spelling), field(last.value));
        return last;
    }

    private byte[] field(byte[] before) throws IOException {
        int at = number();
        int more = number();
        byte[] bytes = at == before.length && more == 0 ? before : Arrays.copyOf(before, at + more);
        while (at < bytes.length) {
            int count = Math.min(bytes.length - at, filled().remaining());
            buffer.get(bytes, at, count);
            at += count;
        }
        return bytes;
    }

    private int number() throws IOException {
        int value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = filled().get();
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    private ByteBuffer filled() throws IOException {
        if (!fill()) {
            throw new EOFException("the shuffle data ends within a record");
        }
        return buffer;
    }

    private boolean fill() throws IOException {
        if (buffer.hasRemaining()) {
            return true;
        }
        if (unread == 0) {
            return false;
        }
        if (unread <= buffer.capacity()) {
            try (InputStream rest = in == null ? blob.open() : in) {
                read(rest, (int) unread);
            }
        } else {
            in = in == null ? scope.open(blob) : in;
            read(in, buffer.capacity());
        }
        return true;
    }

    private void read(InputStream from, int count) throws IOException {
        if (from.readNBytes(buffer.array(), 0, count) < count) {
            throw new EOFException("the shuffle data is shorter than its recorded size");
        }
        unread -= count;
        buffer.position(0).limit(count);
    }
}
