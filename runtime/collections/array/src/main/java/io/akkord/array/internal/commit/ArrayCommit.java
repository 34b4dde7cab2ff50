package io.akkord.array.internal.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.storage.internal.store.LocalStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Permissions;
import io.akkord.storage.internal.store.Retries;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes written files the array of a directory. Other programs expect them under fixed names, so they are moved one by one.
 *
 * <p>After the new files are checked, the old ones move to hidden names, head first. The new ones then move in, head last, so
 * the directory is no array while it has files of both. The old files are deleted at the end, and moved back after an error. A
 * commit that is killed or interrupted goes on when it is repeated.
 */
public final class ArrayCommit {
    private static final System.Logger LOG = System.getLogger("io.akkord.array");

    private final ArrayFolder folder;
    private final Storage storage;
    private final WrittenFile head;
    private final List<WrittenFile> chunks;
    private final CommitLock lock;

    private interface Step<T> {
        void run(T item) throws IOException;
    }

    /** @param head the file that makes the array visible */
    public ArrayCommit(ArrayFolder folder, WrittenFile head, List<WrittenFile> chunks) {
        this.folder = folder;
        this.storage = folder.storage();
        this.head = head;
        this.chunks = chunks;
        String written =
                all().map(file -> file.path() + " " + file.checksum().orElse(0)).collect(Collectors.joining("\n"));
        this.lock = new CommitLock(
                folder, UUID.nameUUIDFromBytes(written.getBytes(UTF_8)).toString());
    }

    /** Replaces an existing array only if the names of the waiting files permit it. */
    public void run() throws IOException {
        boolean wasInterrupted = lock.acquire();
        Map<String, StoredFile> files;
        boolean isDone;
        try {
            files = folder.files();
            isDone = isDone(files);
            if (!isDone) {
                check(files, wasInterrupted);
            }
        } catch (IOException e) {
            throw wasInterrupted ? e : after(e, lock::release);
        }
        if (!isDone) {
            swap(files, wasInterrupted);
        }
        cleanUp();
    }

    /** An earlier attempt may have ended before it was recorded. */
    private boolean isDone(Map<String, StoredFile> files) throws IOException {
        Set<String> targets = all().map(WrittenFile::target).collect(Collectors.toSet());
        return targets.equals(Set.copyOf(select(files, folder.format()::owns)))
                && chunks.stream().noneMatch(chunk -> isWaiting(chunk, files))
                && (head.checksum().isPresent() || !isWaiting(head, files))
                && !Concurrently.map(all().toList(), file -> isInPlace(file, files, true))
                        .contains(false);
    }

    private void check(Map<String, StoredFile> files, boolean wasInterrupted) throws IOException {
        Set<String> others = new HashSet<>(files.keySet());
        chunks.forEach(chunk -> others.remove(chunk.path()));
        if (!wasInterrupted) {
            others.remove(CommitLock.NAME);
        }
        if (!wasInterrupted && head.checksum().isPresent()) {
            folder.requireNoStray(others);
        }
        folder.requireWritable(others, all().anyMatch(file -> file.path().startsWith(ArrayFolder.REPLACEMENT)));
        each(all().toList(), file -> {
            // Only another commit can have replaced a file that was written in place.
            if (isWaiting(file, files)
                    ? !hasSize(file, files.get(file.path()))
                    : !isInPlace(file, files, wasInterrupted || file.isStaged())) {
                throw lost(file);
            }
        });
    }

    private void swap(Map<String, StoredFile> files, boolean wasInterrupted) throws IOException {
        List<WrittenFile> waiting =
                chunks.stream().filter(chunk -> isWaiting(chunk, files)).toList();
        List<String> heads = select(files, folder.format()::isHead);
        // Without a head, the chunks may be those of an interrupted commit, which must not pass for the old ones.
        boolean canUndo = !heads.isEmpty() || !wasInterrupted;
        boolean isVacated = false;
        try {
            lock.requireHeld();
            vacate(files, heads);
            canUndo = true;
            isVacated = true;
            folder.deleteEmptyChunkFolders();
            each(waiting, chunk -> move(chunk.path(), chunk.target()));
            Map<String, StoredFile> moved = folder.files();
            for (WrittenFile chunk : chunks) {
                if (!isInPlace(chunk, moved, false)) {
                    throw lost(chunk);
                }
            }
            folder.sync(waiting.stream().map(WrittenFile::target));
            lock.requireHeld();
            move(head.path(), head.target());
            folder.sync(Stream.of(head.target()));
        } catch (IOException e) {
            boolean hasNewFiles = isVacated;
            throw canUndo ? after(e, () -> undo(hasNewFiles)) : e;
        }
    }

    /** Moves all files of an array aside that are not the new ones. */
    private void vacate(Map<String, StoredFile> files, List<String> heads) throws IOException {
        Set<String> own = all().map(WrittenFile::path).collect(Collectors.toSet());
        // This stops a write whose lock was taken over.
        delete(select(files, path -> ArrayFolder.isWaiting(path) && !own.contains(path)));
        if (!heads.isEmpty()) {
            delete(select(files, path -> path.startsWith(ArrayFolder.OLD)));
            inheritPermissions(heads.getFirst(), files);
        }
        for (String path : heads) {
            move(path, asideName(path));
        }
        Set<String> kept = chunks.stream()
                .filter(chunk -> !isWaiting(chunk, files))
                .map(WrittenFile::target)
                .collect(Collectors.toSet());
        each(
                select(files, path -> folder.format().owns(path) && !heads.contains(path) && !kept.contains(path)),
                path -> {
                    // An interrupted commit has kept the old file already, unless its copy is still empty.
                    StoredFile aside = files.get(asideName(path));
                    if (heads.isEmpty() && aside != null && aside.size() > 0) {
                        storage.delete(folder.urlOf(path));
                    } else {
                        move(path, asideName(path));
                    }
                });
    }

    private void inheritPermissions(String oldHead, Map<String, StoredFile> files) throws IOException {
        LocalStore disk = new LocalStore();
        Location location = folder.location();
        Optional<Permissions> old = location.isLocal() ? disk.permissions(location.resolve(oldHead)) : Optional.empty();
        if (old.isPresent()) {
            each(
                    all().filter(file -> isWaiting(file, files)).toList(),
                    file -> old.get().applyTo(disk, location.resolve(file.path())));
        }
    }

    private void undo(boolean hasNewFiles) throws IOException {
        lock.requireHeld();
        if (hasNewFiles) {
            Map<String, StoredFile> files = folder.files();
            Predicate<WrittenFile> hasMoved = file -> file.isStaged() && files.containsKey(file.target());
            if (hasMoved.test(head)) {
                move(head.target(), head.path());
            }
            each(chunks.stream().filter(hasMoved).toList(), chunk -> move(chunk.target(), chunk.path()));
            folder.deleteEmptyChunkFolders();
        }
        Map<String, StoredFile> files = folder.files();
        // Beside a head, such files are left over from an earlier commit.
        boolean isAside = select(files, folder.format()::isHead).isEmpty();
        Map<Boolean, List<String>> byIsHead =
                select(files, path -> isAside && path.startsWith(ArrayFolder.OLD)).stream()
                        .map(aside -> aside.substring(ArrayFolder.OLD.length()).replace('_', '/'))
                        .filter(path -> !files.containsKey(path))
                        .collect(Collectors.partitioningBy(folder.format()::isHead));
        for (boolean isHead : List.of(false, true)) {
            each(byIsHead.getOrDefault(isHead, List.of()), path -> move(asideName(path), path));
        }
        lock.release();
    }

    /** The new array is complete, so what fails here does not fail the write. */
    private void cleanUp() throws InterruptedIOException {
        try {
            delete(storage.names(folder.location().url()).stream()
                    .filter(name -> ArrayFolder.isTemporary(name) && !name.equals(CommitLock.NAME))
                    .toList());
            lock.release();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The array in " + folder.location() + " is saved, but hidden files of the write remain: "
                            + e.getMessage());
        }
    }

    /** An interrupted task does nothing more, because its next attempt may already be running. */
    private static IOException after(IOException failure, Retries.Action repair) {
        try {
            if (!Thread.currentThread().isInterrupted()) {
                repair.run();
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    private static boolean isWaiting(WrittenFile file, Map<String, StoredFile> files) {
        return file.isStaged() && files.containsKey(file.path());
    }

    /** Only the checksum tells a file that an earlier attempt has moved from one of the old array. */
    private boolean isInPlace(WrittenFile file, Map<String, StoredFile> files, boolean readsIt) throws IOException {
        StoredFile found = files.get(file.target());
        if (found == null
                || !hasSize(file, found)
                || !readsIt
                || file.checksum().isEmpty()) {
            return hasSize(file, found);
        }
        try (InputStream in = storage.open(found)) {
            return WrittenFile.checksumOf(in::transferTo) == file.checksum().getAsLong();
        }
    }

    private static boolean hasSize(WrittenFile file, @Nullable StoredFile found) {
        return found != null && found.size() == file.size().orElse(found.size());
    }

    private static IOException lost(WrittenFile file) {
        return new FileSystemException(
                null,
                null,
                "the new file for " + file.target() + " has been deleted or damaged, or another write has overtaken"
                        + " this one; save the array again");
    }

    private static String asideName(String path) {
        return ArrayFolder.OLD + path.replace('/', '_');
    }

    private Stream<WrittenFile> all() {
        return Stream.concat(Stream.of(head), chunks.stream());
    }

    private static List<String> select(Map<String, StoredFile> files, Predicate<String> isWanted) {
        return files.keySet().stream().filter(isWanted).sorted().toList();
    }

    private void move(String from, String to) throws IOException {
        storage.move(folder.urlOf(from), folder.urlOf(to));
    }

    private void delete(List<String> paths) throws IOException {
        each(paths, path -> storage.delete(folder.urlOf(path)));
    }

    /** Throws only when no step is running any longer, so that nothing moves while the failure is undone. */
    private static <T> void each(List<T> items, Step<T> step) throws IOException {
        AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
        Concurrently.map(items, item -> {
            try {
                if (failure.get() == null) {
                    step.run(item);
                }
            } catch (IOException e) {
                failure.compareAndSet(null, e);
            }
            return item;
        });
        IOException first = failure.get();
        if (first != null) {
            throw first;
        }
    }
}
