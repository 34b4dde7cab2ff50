package io.akkord.bag.run;

import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Scope;
import java.io.EOFException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Reads what {@link RunWriter} wrote. */
final class RunReader extends Cursor<Entry> {
    private final ByteBuffer buffer =
            ByteBuffer.allocate(RunWriter.BUFFER_BYTES).limit(0);
    private final Callable<InputStream> source;
    private final Scope scope;
    private @Nullable InputStream in;
    private Entry last = RunWriter.BEFORE_FIRST;

    RunReader(Callable<InputStream> source, Scope scope) {
        this.source = source;
        this.scope = scope;
    }

    @Override
    protected @Nullable Entry advance() throws Exception {
        if (!fill()) {
            return end();
        }
        last = new Entry(field(last.key), field(last.spelling), field(last.value));
        return last;
    }

    private byte[] field(byte[] before) throws Exception {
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

    private int number() throws Exception {
        int value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = filled().get();
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    private ByteBuffer filled() throws Exception {
        if (!fill()) {
            throw new EOFException("a run of an exchange ends within a record");
        }
        return buffer;
    }

    private boolean fill() throws Exception {
        if (buffer.hasRemaining()) {
            return true;
        }
        if (in == null) {
            in = source.call();
        }
        int count = in.readNBytes(buffer.array(), 0, buffer.capacity());
        if (count == 0) {
            scope.release(in);
        }
        return buffer.position(0).limit(count).hasRemaining();
    }
}
