package io.akkord.storage.internal.store;

import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.os.FileNames;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.api.internal.scratch.Fsync;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The file system of this machine. What is written outlasts a power loss. A version is the time of the last change. */
public final class LocalStore implements RenamingStore {
    private static final int MOST_LINKS = 40;
    private static final boolean HAS_MODES =
            FileSystems.getDefault().supportedFileAttributeViews().contains("unix");

    @Override
    public Optional<Entry> stat(Location location) throws IOException {
        return AccessPoints.lookUp(location, () -> entryAt(location));
    }

    private static Optional<Entry> entryAt(Location location) throws IOException {
        if (!location.canExist()) {
            return Optional.empty();
        }
        BasicFileAttributes found;
        try {
            found = Files.readAttributes(location.toPath(), BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (AccessDeniedException e) {
            throw denied(location, "read", e);
        }
        return Optional.of(
                found.isDirectory()
                        ? Entry.folder(location)
                        : Entry.file(
                                location,
                                found.isOther() ? -1 : found.size(),
                                found.lastModifiedTime().toString()));
    }

    @Override
    public Optional<Instant> lastModified(Entry file) {
        return Optional.of(Instant.parse(file.version()));
    }

    @Override
    public List<Entry> children(Location folder) throws IOException {
        return children(folder, "");
    }

    @Override
    public List<Entry> children(Location folder, String prefix) throws IOException {
        return AccessPoints.read("listing", folder, () -> entriesIn(folder, prefix));
    }

    private static List<Entry> entriesIn(Location folder, String prefix) throws IOException {
        if (!folder.canExist()) {
            return List.of();
        }
        List<Entry> children = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(
                folder.toPath(), path -> String.valueOf(path.getFileName()).startsWith(prefix))) {
            for (Path path : paths) {
                Location child = folder.child(String.valueOf(path.getFileName()));
                // A link to nothing is an error for who wants it, not a file less.
                children.add(entryAt(child).orElseGet(() -> Entry.file(child, -1, "")));
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (AccessDeniedException e) {
            throw denied(folder, "list", e);
        }
        if (Surroundings.ofThisThread() != null) {
            // The order of a file system differs between runs, and so would that of the following accesses.
            children.sort(Comparator.comparing(child -> child.location().path()));
        }
        return children;
    }

    @Override
    public InputStream open(Entry file, long offset, long length) throws IOException {
        try {
            return AccessPoints.read(
                    "reading",
                    file.location(),
                    () -> Channels.newInputStream(
                            FileChannel.open(file.location().toPath()).position(offset)));
        } catch (AccessDeniedException e) {
            throw denied(file.location(), "read", e);
        }
    }

    @Override
    public boolean write(Location file, Bytes bytes, boolean replace) throws IOException {
        return write(file, bytes, replace, (draft, target) -> publish(draft, target, replace));
    }

    /** The lock excludes the writers of this process. Others would have to rename in the moment between the look and the move. */
    @Override
    public boolean writeIfUnchanged(Location file, Optional<Entry> seen, Bytes bytes) throws IOException {
        return write(file, bytes, true, (draft, target) -> {
            synchronized (LocalStore.class) {
                return entryAt(file).filter(found -> !found.isFolder()).equals(seen) && publish(draft, target, true);
            }
        });
    }

    private interface Publication {
        boolean publish(Path draft, Path file) throws IOException;
    }

    private boolean write(Location named, Bytes bytes, boolean replace, Publication last) throws IOException {
        FileNames.requireCreatable(named.path());
        Location file = replace ? behindLinks(named) : named;
        Optional<Permissions> kept = replace ? permissions(file) : Optional.empty();
        makeFolders(file.parent());
        Path draft = file.toPath().resolveSibling("." + Surroundings.uniqueId() + ".tmp");
        try {
            if (kept.isPresent()) {
                OwnerOnly.file(draft).close();
            }
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(draft), 1 << 16)) {
                bytes.writeTo(out);
            }
            Fsync.file(draft);
            if (kept.isPresent()) {
                kept.get().applyTo(this, Location.of(draft));
            }
            boolean written = AccessPoints.write("writing", file, () -> last.publish(draft, file.toPath()));
            Fsync.name(file.toPath());
            return written;
        } catch (AccessDeniedException e) {
            throw draft.toString().equals(e.getFile()) ? denied(file, "write", e) : e;
        } finally {
            if (Files.exists(draft)) {
                AccessPoints.write("deleting the draft of", file, () -> OpenFiles.delete(draft));
            }
        }
    }

    /** Returns the file that writing to a name replaces or creates. */
    private Location behindLinks(Location named) throws IOException {
        // This also lets the kernel refuse a loop, or a link of another user in a shared folder.
        if (entryAt(named).filter(found -> found.size() < 0).isPresent()) {
            throw new FileSystemException(named.toString(), null, "is a pipe or a device; only files can be replaced");
        }
        Location file = named;
        for (int links = 0; links < MOST_LINKS && Files.isSymbolicLink(file.toPath()); links++) {
            Path target = file.toPath().resolveSibling(Files.readSymbolicLink(file.toPath()));
            file = Location.of(target.resolveSibling("").toRealPath()).resolve(String.valueOf(target.getFileName()));
        }
        return file;
    }

    /** Moves a file in one step. It takes the permissions of the file that it replaces. */
    public void move(Location from, Location to) throws IOException {
        FileNames.requireCreatable(to.path());
        makeFolders(to.parent());
        Optional<Permissions> kept = permissions(to);
        if (kept.isPresent() && Files.isRegularFile(to.toPath())) {
            kept.get().applyTo(this, from);
        }
        moveAtomically(from, to);
    }

    private static void moveAtomically(Location from, Location to) throws IOException {
        AccessPoints.write(AccessPoints.renaming(from), to, () -> OpenFiles.move(from.toPath(), to.toPath()));
    }

    private static boolean publish(Path draft, Path file, boolean replace) throws IOException {
        if (replace) {
            makeNewer(draft, file);
            OpenFiles.move(draft, file);
            return true;
        }
        try {
            Files.createLink(file, draft);
            OpenFiles.delete(draft);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    /** The clock of a file system ticks in milliseconds, and two files within one tick would be one version. */
    private static void makeNewer(Path draft, Path replaced) throws IOException {
        long time = draft.toFile().lastModified();
        long before = replaced.toFile().lastModified();
        if (time <= before && before < time + FileClock.TICK.toMillis()) {
            Files.setLastModifiedTime(draft, FileTime.fromMillis(before + 1));
        }
    }

    @Override
    public void delete(Location location) throws IOException {
        if (Files.isDirectory(location.toPath(), LinkOption.NOFOLLOW_LINKS)) {
            for (Entry child : entriesIn(location, "")) {
                delete(child.location());
            }
        }
        AccessPoints.write("deleting", location, () -> OpenFiles.delete(location.toPath()));
    }

    @Override
    public void makeFolders(Location folder) throws IOException {
        FileNames.requireCreatable(folder.path());
        try {
            if (!Files.isDirectory(folder.toPath())) {
                AccessPoints.write("creating", folder, () -> Files.createDirectories(folder.toPath()));
            }
        } catch (AccessDeniedException e) {
            throw denied(folder, "create", e);
        }
        requireOwnPartition(folder);
    }

    /** Readers take a value from the name of such a folder, so its files would silently get the other spelling. */
    private static void requireOwnPartition(Location folder) throws IOException {
        for (Location each = folder; each.name().contains("="); each = each.parent()) {
            if (FileNames.isAlias(each.toPath())) {
                throw new FileSystemException(
                        each.toString(),
                        null,
                        "differs from another partition only in letter case, which this file system ignores; write the"
                                + " values in one case, or choose another file system");
            }
        }
    }

    @Override
    public void rename(Location from, Location to) throws IOException {
        FileNames.requireCreatable(to.path());
        if (Files.exists(to.toPath(), LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(to.toString());
        }
        moveAtomically(from, to);
        Fsync.folder(to.parent().toPath());
    }

    @Override
    public Optional<Permissions> permissions(Location location) throws IOException {
        if (!HAS_MODES) {
            return Optional.empty();
        }
        try {
            Map<String, Object> found = Files.readAttributes(location.toPath(), "unix:mode,uid,gid,isDirectory");
            // New content of a file must not run with the rights of its owner.
            int bits = Boolean.TRUE.equals(found.get("isDirectory")) ? 07777 : 0777;
            return Optional.of(new Permissions(
                    (int) found.getOrDefault("mode", 0) & bits,
                    String.valueOf(found.get("uid")),
                    String.valueOf(found.get("gid"))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public void setMode(Location location, int mode) throws IOException {
        set(location, "unix:mode", mode);
    }

    @Override
    public void setGroup(Location location, String group) throws IOException {
        set(location, "unix:gid", Integer.parseInt(group));
    }

    @Override
    public void setOwner(Location location, String owner) throws IOException {
        set(location, "unix:uid", Integer.parseInt(owner));
    }

    private static void set(Location location, String attribute, int value) throws IOException {
        AccessPoints.write("setting the permissions of", location, () -> {
            try {
                return Files.setAttribute(location.toPath(), attribute, value, LinkOption.NOFOLLOW_LINKS);
            } catch (FileSystemException e) {
                // The JDK has no class of its own for "operation not permitted".
                throw e instanceof NoSuchFileException ? e : denied(location, "change", e);
            }
        });
    }

    /** Where a location really is, behind all links; it need not exist. */
    public static Location real(Location location) throws IOException {
        if (!location.isLocal()) {
            return location;
        }
        if (location.canExist() && Files.exists(location.toPath(), LinkOption.NOFOLLOW_LINKS)) {
            return Location.of(location.toPath().toRealPath());
        }
        // On Windows, even the root may be missing.
        return location.path().isEmpty() ? location : real(location.parent()).resolve(location.name());
    }

    private static IOException denied(Location location, String right, IOException cause) {
        IOException denied = new AccessDeniedException(
                location.toString(), null, "the user " + System.getProperty("user.name") + " may not " + right + " it");
        denied.initCause(cause);
        return denied;
    }
}
