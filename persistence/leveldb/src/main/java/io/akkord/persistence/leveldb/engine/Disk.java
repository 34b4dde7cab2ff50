package io.akkord.persistence.leveldb.engine;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** Every change that the engine makes to files. Tests put a disk in its place that fills up or loses its power. */
interface Disk {

    /** A file that is being written. It has no buffer, and closing does not sync it. */
    abstract class NewFile extends OutputStream {

        /** Makes the bytes durable, but not the file's entry in its directory. */
        abstract void sync() throws IOException;

        @Override
        public abstract void write(byte[] bytes, int from, int length) throws IOException;

        @Override
        public final void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte});
        }
    }

    NewFile create(Path file) throws IOException;

    /** Atomically, and in place of the target if that exists. */
    void rename(Path file, Path target) throws IOException;

    void delete(Path file) throws IOException;

    void syncEntries(Path directory) throws IOException;
}
