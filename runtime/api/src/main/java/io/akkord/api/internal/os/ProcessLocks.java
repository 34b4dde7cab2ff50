package io.akkord.api.internal.os;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Proves the end of a process without procfs. Each process locks a file with a random name for as long as it lives, and the
 * operating system releases the lock. A file that exists and is free is thus proof, whatever has become of the process id. A
 * missing file proves nothing, because its process may run on another machine.
 */
public final class ProcessLocks {

    private static final Duration KEPT = Duration.ofDays(30);

    /** Keeps the garbage collector from closing the channels. */
    private static final List<FileChannel> HELD = new ArrayList<>();

    private final Path directory;

    ProcessLocks(Path directory) {
        this.directory = directory;
    }

    /** Returns the locks in the temporary directory, which macOS and Windows keep for each user and machine. */
    public static ProcessLocks ofThisUser() {
        String user = System.getProperty("user.name", "").replaceAll("\\W", "_");
        return new ProcessLocks(Path.of(System.getProperty("java.io.tmpdir", ""), "akkord-processes-" + user));
    }

    /** Registers this process, and returns its token, which consists of letters and digits. */
    public String register() throws IOException {
        OwnerOnly.directory(directory);
        deleteOld();
        String token = Long.toUnsignedString(new SecureRandom().nextLong(), Character.MAX_RADIX);
        FileChannel channel = FileChannel.open(
                fileOf(ProcessHandle.current().pid(), token), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        synchronized (ProcessLocks.class) {
            HELD.add(channel);
        }
        if (channel.tryLock() == null) {
            throw new IOException("another process has locked the new file in " + directory);
        }
        return token;
    }

    /** Returns whether the process that registered with this id and token is proven to have ended. */
    public boolean hasEnded(long pid, String token) {
        return token.matches("[0-9a-z]+") && isFree(fileOf(pid, token));
    }

    private Path fileOf(long pid, String token) {
        return directory.resolve(pid + "-" + token);
    }

    private static synchronized boolean isFree(Path file) {
        // Closing any channel of a file ends all locks that this process has on it.
        if (String.valueOf(file.getFileName())
                .startsWith(ProcessHandle.current().pid() + "-")) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (IOException | OverlappingFileLockException unknown) {
            return false;
        }
    }

    private void deleteOld() throws IOException {
        long limit = System.currentTimeMillis() - KEPT.toMillis();
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            if (file.lastModified() < limit && isFree(file.toPath())) {
                Files.deleteIfExists(file.toPath());
            }
        }
    }
}
