package io.akkord.bag.internal.run;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;

/**
 * Writes each field of an entry by front coding: how many bytes it shares with that of the entry before, how many follow, and those.
 * So neither the name of a class nor a frequent key is repeated. Runs are checkpointed: this format never changes.
 */
final class RunWriter {
    static final int BUFFER_BYTES = 1 << 15;
    static final RunEntry BEFORE_FIRST = new RunEntry(RunEntry.NOTHING, RunEntry.NOTHING, RunEntry.NOTHING);

    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private OutputStream out = OutputStream.nullOutputStream();

    /** Writes one run. A writer reuses its buffer for any number of runs. */
    void write(Iterator<RunEntry> entries, OutputStream target) throws IOException {
        out = target;
        RunEntry last = BEFORE_FIRST;
        while (entries.hasNext()) {
            RunEntry entry = entries.next();
            field(entry.key, last.key);
            field(entry.spelling, last.spelling);
            field(entry.value, last.value);
            last = entry;
        }
        flush();
    }

    private void field(byte[] bytes, byte[] last) throws IOException {
        int mismatch = Arrays.mismatch(bytes, last);
        int at = mismatch < 0 ? bytes.length : mismatch;
        number(at);
        number(bytes.length - at);
        while (at < bytes.length) {
            int count = Math.min(bytes.length - at, room().remaining());
            buffer.put(bytes, at, count);
            at += count;
        }
    }

    private void number(int value) throws IOException {
        int rest = value;
        for (; rest >= 0x80; rest >>>= 7) {
            room().put((byte) (rest | 0x80));
        }
        room().put((byte) rest);
    }

    private ByteBuffer room() throws IOException {
        if (!buffer.hasRemaining()) {
            flush();
        }
        return buffer;
    }

    private void flush() throws IOException {
        out.write(buffer.array(), 0, buffer.position());
        buffer.clear();
    }
}
