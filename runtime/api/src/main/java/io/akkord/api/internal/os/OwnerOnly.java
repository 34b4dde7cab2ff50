package io.akkord.api.internal.os;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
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
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Keeps files from all other users, with modes on Linux and macOS and with access control lists on Windows. */
public final class OwnerOnly {

    private static final Set<OpenOption> NEW = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    private static final Set<AclEntryFlag> INHERITED =
            Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);

    private static final String MODE = "unix:mode";
    private static final String UID = "unix:uid";
    private static final int PERMISSION_BITS = 07777;
    private static final int STICKY = 01000;
    private static final int OF_OTHERS = 077;

    private OwnerOnly() {}

    /** Creates a directory and its parents. An existing directory keeps its permissions. */
    public static void directory(Path path) throws IOException {
        boolean isNew = !Files.isDirectory(path);
        Files.createDirectories(path, modes(path, "rwx------"));
        if (isNew) {
            restrict(path, INHERITED);
        }
    }

    /** Creates a directory that is to take the place of another, and so is private if that is. */
    public static void directoryLike(Path path, Path model) throws IOException {
        Files.createDirectory(path);
        if (isPrivate(model)) {
            restrictExisting(path);
        }
    }

    /** Whether only the owner has rights to an existing file or directory. */
    public static boolean isPrivate(Path path) throws IOException {
        if (isPosix(path)) {
            return (mode(path) & OF_OTHERS) == 0;
        }
        List<AclEntry> entries = acl(path);
        return entries.size() == 1 && entries.getFirst().principal().equals(user(path));
    }

    /** Whether nobody else can reach an existing file or directory. On Windows, the directories above it do not protect it. */
    public static boolean isOutOfReach(Path path) throws IOException {
        Path above = path.toRealPath().getParent();
        return isPrivate(path) || (isPosix(path) && above != null && isOutOfReach(above));
    }

    /** Whether a directory is meant for the files of all accounts, like {@code /tmp}. */
    public static boolean isPublic(Path directory) throws IOException {
        return isPosix(directory) && (mode(directory) & STICKY) != 0;
    }

    /** Whether this process may change who has rights to it. */
    public static boolean canRestrict(Path path) {
        try {
            if (isPosix(path)) {
                Files.setAttribute(path, MODE, mode(path));
                return true;
            }
            // An empty list stands for a file system without any. Setting it would lock everybody out.
            List<AclEntry> entries = acl(path);
            if (!entries.isEmpty()) {
                Files.setAttribute(path, "acl:acl", entries);
            }
            return !entries.isEmpty();
        } catch (IOException | UnsupportedOperationException refused) {
            return false;
        }
    }

    /** Whether a directory's file system has permissions at all, which FAT and some network mounts do not. */
    public static boolean canBePrivateIn(Path directory) throws IOException {
        Path probe = directory.resolve(".akkord-probe-" + UUID.randomUUID());
        file(probe).close();
        try {
            return isPrivate(probe);
        } finally {
            Files.delete(probe);
        }
    }

    /** Returns an account other than its owner and the superuser that has put something into a directory. */
    public static Optional<String> otherAccountIn(Path directory) throws IOException {
        if (!isPosix(directory)) {
            // There the owner depends on whether a process was elevated.
            return Optional.empty();
        }
        List<Object> own = List.of(0, Files.getAttribute(directory, UID));
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                try {
                    if (!own.contains(Files.getAttribute(entry, UID, LinkOption.NOFOLLOW_LINKS))) {
                        return Optional.of(
                                Files.getOwner(entry, LinkOption.NOFOLLOW_LINKS).getName());
                    }
                } catch (NoSuchFileException deletedMeanwhile) {
                    // It no longer counts.
                }
            }
        }
        return Optional.empty();
    }

    /** Takes all rights to an existing file or directory, and so to its content, from everybody else. */
    public static void restrictExisting(Path path) throws IOException {
        if (isPosix(path)) {
            Files.setAttribute(path, MODE, mode(path) & ~OF_OTHERS);
        } else if (Files.isDirectory(path)) {
            // Windows passes a list on only to new files. The directory comes last, so an interrupted change is
            // repeated.
            try (DirectoryStream<Path> entries =
                    Files.newDirectoryStream(path, entry -> !Files.isSymbolicLink(entry))) {
                for (Path entry : entries) {
                    try {
                        restrictExisting(entry);
                    } catch (NoSuchFileException deletedMeanwhile) {
                        // Nobody can read it any more.
                    }
                }
            }
            restrict(path, INHERITED);
        } else {
            restrict(path, Set.of());
        }
    }

    private static int mode(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, MODE) & PERMISSION_BITS;
    }

    private static List<AclEntry> acl(Path path) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        return view == null ? List.of() : view.getAcl();
    }

    /** Creates a file, which must not exist. */
    public static OutputStream file(Path path) throws IOException {
        return Channels.newOutputStream(channel(path));
    }

    /** As {@link #file}. */
    public static FileChannel channel(Path path) throws IOException {
        FileChannel out = FileChannel.open(path, NEW, modes(path, "rw-------"));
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
