package io.akkord.bag.flow;

import io.akkord.storage.store.BlockStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** All that a task spills, in one file: so a reader that is dropped halfway leaves nothing open. One writer appends at a time. */
public final class ScratchFile implements Closeable {
    private final FileChannel channel;

    ScratchFile(Path file) throws IOException {
        channel = FileChannel.open(
                file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    public long size() throws IOException {
        return channel.position();
    }

    /** Not buffered, and not to be closed. */
    public OutputStream append() {
        return Channels.newOutputStream(channel);
    }

    /** Not buffered; need not be closed. */
    public InputStream read(long from, long to) {
        return new BlockStream() {
            private long at = from;

            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                if (at == to) {
                    return -1;
                }
                int count = channel.read(ByteBuffer.wrap(into, offset, (int) Math.min(length, to - at)), at);
                if (count < 0) {
                    throw new EOFException("a spill file ends at " + at + " instead of " + to);
                }
                at += count;
                return count;
            }
        };
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
