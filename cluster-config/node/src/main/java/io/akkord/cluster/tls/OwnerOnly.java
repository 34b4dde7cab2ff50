package io.akkord.cluster.tls;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Files that nobody else may read, from their first moment on. */
public final class OwnerOnly {

    private static final Set<OpenOption> NEW = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

    private OwnerOnly() {}

    public static void directory(Path path) throws IOException {
        Files.createDirectories(path, attributes(path, "rwx------"));
    }

    static OutputStream file(Path path) throws IOException {
        return Channels.newOutputStream(Files.newByteChannel(path, NEW, attributes(path, "rw-------")));
    }

    public static void write(Path path, String text) throws IOException {
        try (OutputStream file = file(path)) {
            file.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Who may do what with a file; nothing where files have no such permissions. */
    static Set<PosixFilePermission> permissions(Path path) throws IOException {
        return isPosix(path) ? Files.getPosixFilePermissions(path) : Set.of();
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] attributes(Path path, String permissions) {
        return isPosix(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }
}
