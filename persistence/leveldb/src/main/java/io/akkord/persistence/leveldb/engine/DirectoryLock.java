package io.akkord.persistence.leveldb.engine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Locks the file {@code LOCK} as the native library does, so each engine keeps the other out. */
final class DirectoryLock {

    /**
     * Channels of files that this process had locked already. Closing one, or letting it be collected, would release that
     * lock. The check before a node starts refuses such a journal earlier, so this stays empty as a rule.
     */
    private static final Queue<Refused> REFUSED = new ConcurrentLinkedQueue<>();

    private record Refused(Path file, FileChannel channel) {}

    private DirectoryLock() {}

    static Closeable take(Path directory) throws IOException {
        Path file = directory.resolve("LOCK");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() == null) {
                throw new IOException(file + " is locked by another process");
            }
            return () -> release(file, channel);
        } catch (OverlappingFileLockException e) {
            REFUSED.add(new Refused(file, channel));
            // With that cause the failure would count as damage.
            IOException refusal = new IOException(file + " is locked by this process");
            refusal.addSuppressed(e);
            throw refusal;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static void release(Path file, FileChannel channel) throws IOException {
        if (!channel.isOpen()) {
            return;
        }
        try (channel) {
            for (Refused each : List.copyOf(REFUSED)) {
                if (each.file().equals(file) && REFUSED.remove(each)) {
                    each.channel().close();
                }
            }
        }
    }
}
