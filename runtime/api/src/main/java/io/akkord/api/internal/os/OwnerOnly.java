package io.akkord.api.internal.os;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;

/** Creates files that no other user may read, with modes on Linux and macOS and with access control lists on Windows. */
public final class OwnerOnly {

    private static final Set<OpenOption> NEW = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

    private OwnerOnly() {}

    /** Creates a directory and its parents. An existing directory keeps its permissions. */
    public static void directory(Path path) throws IOException {
        boolean isNew = !Files.isDirectory(path);
        Files.createDirectories(path, modes(path, "rwx------"));
        if (isNew) {
            restrict(path, Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT));
        }
    }

    /** Creates a file, which must not exist. */
    public static OutputStream file(Path path) throws IOException {
        OutputStream out = Channels.newOutputStream(Files.newByteChannel(path, NEW, modes(path, "rw-------")));
        try {
            restrict(path, Set.of());
            return out;
        } catch (IOException e) {
            out.close();
            throw e;
        }
    }

    public static void write(Path path, String text) throws IOException {
        try (OutputStream file = file(path)) {
            file.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Returns the mode of a file, which is empty on Windows. */
    public static Set<PosixFilePermission> permissions(Path path) throws IOException {
        return isPosix(path) ? Files.getPosixFilePermissions(path) : Set.of();
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] modes(Path path, String permissions) {
        return isPosix(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static void restrict(Path path, Set<AclEntryFlag> inheritance) throws IOException {
        AclFileAttributeView view = isPosix(path) ? null : Files.getFileAttributeView(path, AclFileAttributeView.class);
        // FAT has no such lists, and reports an empty one.
        if (view != null && !view.getAcl().isEmpty()) {
            view.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(user(path))
                    .setPermissions(AclEntryPermission.values())
                    .setFlags(inheritance)
                    .build()));
        }
    }

    /** The files of an elevated process belong to the administrators, so their owner is only the second choice. */
    private static UserPrincipal user(Path created) throws IOException {
        try {
            return created.getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(System.getProperty("user.name", ""));
        } catch (IOException unknown) {
            return Files.getOwner(created);
        }
    }
}
