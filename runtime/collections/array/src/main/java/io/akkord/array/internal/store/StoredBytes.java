package io.akkord.array.internal.store;

import io.akkord.storage.internal.ReadAhead;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;

/** Bytes in a file or in memory, of which parts can be read. */
interface StoredBytes extends Closeable {

    long length() throws IOException;

    byte[] range(long from, int length) throws IOException;

    default byte[] all() throws IOException {
        return range(0, Math.toIntExact(length()));
    }

    @Override
    default void close() throws IOException {}

    private static void requireWithin(long size, long from, int length) throws EOFException {
        if (from < 0 || length < 0 || from + length > size) {
            throw new EOFException("it has " + size + " bytes, but needs " + (from + length) + "; it is truncated");
        }
    }

    static StoredBytes of(ReadAhead file) {
        return new StoredBytes() {
            @Override
            public long length() {
                return file.size();
            }

            @Override
            public byte[] range(long from, int length) throws IOException {
                requireWithin(file.size(), from, length);
                return file.read(from, length);
            }
        };
    }

    static StoredBytes of(byte[] bytes) {
        return new StoredBytes() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public byte[] range(long from, int length) throws IOException {
                requireWithin(bytes.length, from, length);
                int start = Math.toIntExact(from);
                return Arrays.copyOfRange(bytes, start, Math.addExact(start, length));
            }

            @Override
            public byte[] all() {
                return bytes;
            }
        };
    }

    static StoredBytes of(FileChannel file) {
        return new StoredBytes() {
            @Override
            public long length() throws IOException {
                return file.size();
            }

            @Override
            public byte[] range(long from, int length) throws IOException {
                requireWithin(file.size(), from, length);
                ByteBuffer bytes = ByteBuffer.allocate(length);
                while (bytes.hasRemaining()) {
                    if (file.read(bytes, from + bytes.position()) < 0) {
                        throw new EOFException("it was truncated while it was read");
                    }
                }
                return bytes.array();
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }
}
