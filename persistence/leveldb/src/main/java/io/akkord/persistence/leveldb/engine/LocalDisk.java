package io.akkord.persistence.leveldb.engine;

import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.scratch.Fsync;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The real disk. An interrupt of the calling thread disturbs no operation, and stays set. */
final class LocalDisk implements Disk {

    /**
     * An interrupt would close a {@code FileChannel}. The sync of a stream's descriptor does not empty the drive's cache on
     * macOS. So a stream writes, and an asynchronous channel syncs, which it does in the calling thread.
     */
    @Override
    public NewFile create(Path file) throws IOException {
        FileOutputStream out = new FileOutputStream(file.toFile());
        try {
            return new LocalFile(out, AsynchronousFileChannel.open(file, StandardOpenOption.WRITE));
        } catch (IOException | RuntimeException e) {
            out.close();
            throw e;
        }
    }

    private static final class LocalFile extends NewFile {
        private final FileOutputStream out;
        private final AsynchronousFileChannel channel;

        LocalFile(FileOutputStream out, AsynchronousFileChannel channel) {
            this.out = out;
            this.channel = channel;
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
        }

        @Override
        void sync() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            try (channel) {
                out.close();
            }
        }
    }

    /** Windows cannot sync a directory, but stores a new name when its file is synced. */
    @Override
    public void rename(Path file, Path target) throws IOException {
        OpenFiles.move(file, target);
        try (AsynchronousFileChannel renamed = AsynchronousFileChannel.open(target, StandardOpenOption.WRITE)) {
            renamed.force(true);
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    @Override
    public void syncEntries(Path directory) throws IOException {
        boolean wasInterrupted = false;
        try {
            while (true) {
                wasInterrupted |= Thread.interrupted();
                try {
                    Fsync.folder(directory);
                    return;
                } catch (ClosedByInterruptException e) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
