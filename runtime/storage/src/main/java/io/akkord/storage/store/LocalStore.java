package io.akkord.storage.store;

import io.akkord.api.scratch.Fsync;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The file system of this machine. What is written outlasts a power loss. A version is the time of the last change. */
public final class LocalStore implements RenamingStore {
    private static final long TICK_MILLIS = 20;

    @Override
    public Optional<Entry> stat(Location location) throws IOException {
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
    public List<Entry> children(Location folder) throws IOException {
        List<Entry> children = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder.toPath())) {
            for (Path path : paths) {
                Location child = Location.of(path);
                // A link to nothing is an error for who wants it, not a file less.
                children.add(stat(child).orElseGet(() -> Entry.file(child, -1, "")));
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (AccessDeniedException e) {
            throw denied(folder, "list", e);
        }
        return children;
    }

    @Override
    public InputStream open(Entry file, long offset, long length) throws IOException {
        try {
            return Channels.newInputStream(
                    FileChannel.open(file.location().toPath()).position(offset));
        } catch (AccessDeniedException e) {
            throw denied(file.location(), "read", e);
        }
    }

    @Override
    public boolean write(Location file, Bytes bytes, boolean replace) throws IOException {
        makeFolders(file.parent());
        Path draft = file.toPath().resolveSibling("." + UUID.randomUUID() + ".tmp");
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(draft), 1 << 16)) {
                bytes.writeTo(out);
            }
            Fsync.file(draft);
            boolean written = publish(draft, file.toPath(), replace);
            Fsync.folder(file.parent().toPath());
            return written;
        } catch (AccessDeniedException e) {
            throw draft.toString().equals(e.getFile()) ? denied(file, "write", e) : e;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static boolean publish(Path draft, Path file, boolean replace) throws IOException {
        if (replace) {
            makeNewer(draft, file);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            return true;
        }
        try {
            Files.createLink(file, draft);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    /** The clock of a file system ticks in milliseconds, and two files within one tick would be one version. */
    private static void makeNewer(Path draft, Path replaced) throws IOException {
        long time = draft.toFile().lastModified();
        long before = replaced.toFile().lastModified();
        if (time <= before && before < time + TICK_MILLIS) {
            Files.setLastModifiedTime(draft, FileTime.fromMillis(before + 1));
        }
    }

    @Override
    public void delete(Location location) throws IOException {
        if (Files.isDirectory(location.toPath(), LinkOption.NOFOLLOW_LINKS)) {
            for (Entry child : children(location)) {
                delete(child.location());
            }
        }
        Files.deleteIfExists(location.toPath());
    }

    @Override
    public void makeFolders(Location folder) throws IOException {
        try {
            if (!Files.isDirectory(folder.toPath())) {
                Files.createDirectories(folder.toPath());
            }
        } catch (AccessDeniedException e) {
            throw denied(folder, "create", e);
        }
    }

    @Override
    public void rename(Location from, Location to) throws IOException {
        if (Files.exists(to.toPath(), LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(to.toString());
        }
        Files.move(from.toPath(), to.toPath(), StandardCopyOption.ATOMIC_MOVE);
        Fsync.folder(to.parent().toPath());
    }

    /** Where a location really is, behind all links; it need not exist. */
    public static Location real(Location location) throws IOException {
        if (!location.isLocal()) {
            return location;
        }
        return Files.exists(location.toPath(), LinkOption.NOFOLLOW_LINKS)
                ? Location.of(location.toPath().toRealPath())
                : real(location.parent()).resolve(location.name());
    }

    private static IOException denied(Location location, String right, AccessDeniedException cause) {
        IOException denied = new AccessDeniedException(
                location.toString(), null, "the user " + System.getProperty("user.name") + " may not " + right + " it");
        denied.initCause(cause);
        return denied;
    }
}
