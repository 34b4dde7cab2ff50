package io.akkord.api.internal.os;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reads what Linux tells about processes. No other system has these files, so every caller must also work without them. */
public final class Procfs {

    private static final Path ROOT = Path.of("/proc");

    /** The place of the start time among the fields of {@code stat} that follow the name. */
    private static final int START = 19;

    private Procfs() {}

    /** Returns a file such as {@code status} or {@code net/tcp} of a process. */
    public static Path of(long pid, String file) {
        return ROOT.resolve(pid + "/" + file);
    }

    /** Identifies this boot of the kernel and this namespace of process ids, within which an id names one process. */
    public static String pidScope() throws IOException {
        if (OperatingSystem.IS_WINDOWS) {
            // Wine shows the files of its host.
            throw new IOException("Windows has no procfs");
        }
        return read("sys/kernel/random/boot_id") + " " + Files.readSymbolicLink(ROOT.resolve("self/ns/pid"));
    }

    /** As {@link #pidScope}, with the host and the user, whose processes are visible even if those of others are hidden. */
    public static String userScope() throws IOException {
        String scope = pidScope();
        Path self = ROOT.resolve("self");
        if (!Files.readSymbolicLink(self)
                .toString()
                .equals(Long.toString(ProcessHandle.current().pid()))) {
            throw new IOException("procfs shows another namespace");
        }
        return read("sys/kernel/hostname") + " " + scope + " user " + Files.getAttribute(self, "unix:uid");
    }

    /** Returns when a process started, in ticks since the boot, which stay the same when the clock is set. */
    public static long startOf(long pid) throws IOException {
        String stat = read(pid + "/stat");
        return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[START]);
    }

    /** Returns whether no process of this scope has the id. Unlike {@link ProcessHandle}, it needs no file descriptor. */
    public static boolean isGone(long pid) {
        return Files.notExists(of(pid, ""));
    }

    /** Returns the directory that describes the calling thread. */
    public static File currentThread() throws IOException {
        return ROOT.resolve("thread-self").toRealPath().toFile();
    }

    /** Returns the directories that describe the threads of this process. */
    public static Stream<File> threads() {
        return Stream.ofNullable(ROOT.resolve("self/task").toFile().listFiles()).flatMap(Stream::of);
    }

    /** Returns the memory mappings of this process, one on each line, which ends with the mapped file. */
    public static String mappings() throws IOException {
        return read("self/maps");
    }

    /** Returns the process that has locked a file, as far as the kernel tells. The file is not opened. */
    public static OptionalLong lockHolder(Path file) {
        try {
            long inode = ((Number) Files.getAttribute(file, "unix:ino")).longValue();
            long device = ((Number) Files.getAttribute(file, "unix:dev")).longValue();
            return lockHolder(Files.readAllLines(ROOT.resolve("locks")), device, inode);
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * Lines are {@code 1: POSIX ADVISORY WRITE pid major:minor:inode start end}, and those of waiters have an arrow. Some file
     * systems show another device there than to {@code stat}, so the inode alone is enough for this process.
     */
    static OptionalLong lockHolder(List<String> locks, long device, long inode) {
        long major = (device >>> 8 & 0xFFF) | (device >>> 32 & ~0xFFFL);
        long minor = (device & 0xFF) | (device >>> 12 & ~0xFFL);
        String place = String.format("%02x:%02x:%d", major, minor, inode);
        String self = Long.toString(ProcessHandle.current().pid());
        return locks.stream()
                .map(line -> line.trim().split("\\s+"))
                .filter(words -> words.length >= 6 && words[1].equals("POSIX"))
                .filter(words -> words[5].equals(place) || (words[4].equals(self) && words[5].endsWith(":" + inode)))
                .mapToLong(words -> Long.parseLong(words[4]))
                .findFirst();
    }

    private static String read(String file) throws IOException {
        return Files.readString(ROOT.resolve(file)).strip();
    }
}
