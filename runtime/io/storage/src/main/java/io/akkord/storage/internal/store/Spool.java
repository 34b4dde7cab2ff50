package io.akkord.storage.internal.store;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that are made once and may have to be sent again: in memory if they are few, else in a temporary file, which has
 * no name and so goes with its process. For one thread at a time.
 */
public final class Spool implements Closeable {
    public static final int MEMORY_BYTES = 8 << 20;

    private final ByteArrayOutputStream memory = new ByteArrayOutputStream();
    private @Nullable FileChannel file;
    private long size;

    private Spool() {}

    public static Spool of(Store.Bytes bytes) throws IOException {
        Spool spool = new Spool();
        try {
            bytes.writeTo(spool.new Inlet());
            if (spool.file != null) {
                spool.spill();
            }
            return spool;
        } catch (Throwable e) {
            spool.close();
            throw e;
        }
    }

    public long size() {
        return size;
    }

    /** All bytes, in place of the stream that was given before. It is not to be closed. */
    public InputStream rewind() throws IOException {
        return file == null
                ? new ByteArrayInputStream(memory.toByteArray())
                : Channels.newInputStream(file.position(0));
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private void spill() throws IOException {
        if (file == null) {
            file = FileChannel.open(Files.createTempFile("akkord-", ".upload"), READ, WRITE, DELETE_ON_CLOSE);
        }
        memory.writeTo(Channels.newOutputStream(file));
        memory.reset();
    }

    private final class Inlet extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                if (memory.size() == MEMORY_BYTES) {
                    spill();
                }
                int count = Math.min(length - done, MEMORY_BYTES - memory.size());
                memory.write(bytes, offset + done, count);
                done += count;
            }
            size += length;
        }
    }
}
