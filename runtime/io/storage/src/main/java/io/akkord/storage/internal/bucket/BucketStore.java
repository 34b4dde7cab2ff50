package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.bucket.Conditions.Kind;
import io.akkord.storage.internal.natives.NativeArtifact;
import io.akkord.storage.internal.store.AccessPoints;
import io.akkord.storage.internal.store.BlockStream;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.OutageWaits;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Spool;
import io.akkord.storage.internal.store.Store;
import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A bucket. A folder is what the keys below it begin with; a version is an ETag. */
public final class BucketStore implements FlatStore {
    /** OpenDAL takes a condition only with all bytes at once. */
    private static final int MOST_CONDITIONAL_BYTES = 256 << 20;

    private static final int FIRST_BLOCK_BYTES = 1 << 20;
    private static final int BLOCK_BYTES = 8 << 20;

    private final Bucket bucket;
    private final Retries retries;
    private final Conditions conditions;

    private BucketStore(Service service, Variables variables, Retries retries) throws IOException {
        this.bucket = new Bucket(service, variables.timeout());
        this.retries = retries;
        boolean hasOneWriter = variables
                .first(Conditions.ONE_WRITER)
                .filter(Boolean::parseBoolean)
                .isPresent();
        this.conditions = new Conditions(bucket, service, retries, hasOneWriter);
    }

    public static Store of(Service service, Variables variables, @Nullable OutageWaits waits) throws IOException {
        try {
            return new BucketStore(service, variables, Retries.of(variables, service.server(), waits));
        } catch (LinkageError e) {
            throw new IOException("Buckets need Apache OpenDAL. " + NativeArtifact.OPENDAL.explain(e), e);
        }
    }

    @Override
    public Optional<Entry> stat(Location location) throws IOException {
        Optional<Entry> file;
        try {
            file = file(location);
        } catch (AccessDeniedException refused) {
            return statByListing(location, refused);
        }
        // Some tools mark a folder by an empty object of its name.
        boolean mayBeFolder = file.isEmpty() || file.get().size() == 0;
        return mayBeFolder && retries.read("looking up", location, () -> bucket.hasFolder(location))
                ? Optional.of(Entry.folder(location))
                : file;
    }

    /** With rights for {@code sales/*} only, a bucket refuses the key {@code sales}, and also every key that is missing. */
    private Optional<Entry> statByListing(Location location, AccessDeniedException refused) throws IOException {
        try {
            if (retries.read("looking up", location, () -> bucket.hasFolder(location))) {
                return Optional.of(Entry.folder(location));
            }
        } catch (AccessDeniedException e) {
            throw bucket.explained(location, refused);
        }
        if (isListed(location)) {
            throw bucket.explained(location, refused);
        }
        return Optional.empty();
    }

    private boolean isListed(Location file) throws IOException {
        try {
            return children(file.parent(), file.name()).stream()
                    .map(Entry::location)
                    .anyMatch(file::equals);
        } catch (AccessDeniedException e) {
            // The rights begin just below this name, so it is meant as a folder.
            return false;
        }
    }

    @Override
    public List<Entry> children(Location folder) throws IOException {
        return children(folder, "");
    }

    @Override
    public List<Entry> children(Location folder, String prefix) throws IOException {
        return list(folder, prefix, false).getOrDefault(folder, List.of());
    }

    @Override
    public Map<Location, List<Entry>> tree(Location folder, String prefix) throws IOException {
        return list(folder, prefix, true);
    }

    private Map<Location, List<Entry>> list(Location folder, String prefix, boolean recursive) throws IOException {
        Map<Location, List<Entry>> tree = new HashMap<>();
        for (Entry listed : retries.read("listing", folder, () -> bucket.list(folder, prefix, recursive))) {
            if (listed.isFolder()) {
                addFolder(tree, folder, listed.location());
            } else {
                addFolder(tree, folder, listed.location().parent()).add(listed);
            }
        }
        for (List<Entry> children : tree.values()) {
            children.removeIf(child -> !child.isFolder() && child.size() == 0 && tree.containsKey(child.location()));
        }
        return tree;
    }

    /** Adds a folder and those above it unless they are known, and returns its children. */
    private static List<Entry> addFolder(Map<Location, List<Entry>> tree, Location top, Location folder) {
        if (!tree.containsKey(folder) && !folder.equals(top)) {
            addFolder(tree, top, folder.parent()).add(Entry.folder(folder));
        }
        return tree.computeIfAbsent(folder, _ -> new ArrayList<>());
    }

    @Override
    public InputStream open(Entry file, long offset, long length) {
        return new Blocks(file, offset, offset + length);
    }

    @Override
    public Optional<Instant> lastModified(Entry file) throws IOException {
        return retries.read("looking up", file.location(), () -> bucket.lastModified(file.location()));
    }

    @Override
    public boolean readsOneVersion() {
        return true;
    }

    @Override
    public boolean write(Location file, Bytes bytes, boolean replace) throws IOException {
        try (Spool content = Spool.of(bytes)) {
            if (!replace) {
                return create(file, content);
            }
            retries.write("writing", file, () -> {
                if (content.size() <= Spool.MEMORY_BYTES) {
                    bucket.put(file, content.rewind().readAllBytes(), true);
                } else {
                    // Each upload that fails keeps its buffers, so none begins while the server is away.
                    bucket.awaitAnswer(file);
                    bucket.putByParts(file, content, () -> true);
                }
            });
            return true;
        }
    }

    @Override
    public boolean writeIfUnchanged(Location file, Optional<Entry> seen, Bytes bytes) throws IOException {
        boolean isChecked = conditions.require(seen.isPresent() ? Kind.UNCHANGED : Kind.ABSENT, file);
        try (Spool content = Spool.of(bytes)) {
            AtomicInteger tries = new AtomicInteger();
            Retries.Call<Boolean> put = () -> {
                tries.incrementAndGet();
                return putIfUnchanged(file, seen, content, isChecked);
            };
            return retries.get(file, () -> AccessPoints.write("writing", file, put))
                    || (tries.get() > 1 && holds(file, content));
        }
    }

    /** Also looks at the file first, because Google Cloud Storage, Azure and uploads in parts cannot be given a version. */
    private boolean putIfUnchanged(Location file, Optional<Entry> seen, Spool content, boolean isChecked)
            throws IOException {
        Retries.Call<Boolean> isUnchanged = () -> bucket.head(file).equals(seen);
        if (!isUnchanged.call()) {
            return false;
        }
        if (content.size() > Spool.MEMORY_BYTES) {
            return bucket.putByParts(file, content, isUnchanged);
        }
        byte[] bytes = content.rewind().readAllBytes();
        try {
            if (isChecked && seen.isPresent() && bucket.canPutIfUnchanged()) {
                bucket.putIfUnchanged(seen.get(), bytes);
            } else {
                bucket.put(file, bytes, seen.isPresent() || !isChecked);
            }
            return true;
        } catch (FileAlreadyExistsException | NoSuchFileException refused) {
            return false;
        }
    }

    @Override
    public void requireConditions(Location file) throws IOException {
        for (Kind kind : Kind.values()) {
            conditions.require(kind, file);
        }
    }

    @Override
    public boolean createsAtomically(Location file) throws IOException {
        return conditions.isHonored(Kind.ABSENT, file);
    }

    @Override
    public boolean replace(Entry seen, byte[] bytes) throws IOException {
        if (!conditions.require(Kind.UNCHANGED, seen.location())) {
            return writeIfUnchanged(seen.location(), Optional.of(seen), out -> out.write(bytes));
        }
        if (!retries.read("preparing to replace", seen.location(), bucket::canPutIfUnchanged)) {
            return ReplacementClaim.replace(this, seen, bytes);
        }
        try {
            retries.write("replacing", seen.location(), () -> bucket.putIfUnchanged(seen, bytes));
            return true;
        } catch (FileAlreadyExistsException | NoSuchFileException changed) {
            return false;
        }
    }

    @Override
    public void copy(Entry file, Location to) throws IOException {
        if (!new Copies(bucket, retries).copy(file, to)) {
            write(to, out -> open(file, 0, file.size()).transferTo(out), true);
        }
    }

    private boolean create(Location file, Spool content) throws IOException {
        if (!conditions.require(Kind.ABSENT, file)) {
            return writeIfUnchanged(
                    file, Optional.empty(), out -> content.rewind().transferTo(out));
        }
        if (content.size() > MOST_CONDITIONAL_BYTES) {
            throw new FileSystemException(
                    file.toString(),
                    null,
                    "has " + content.size() + " bytes, but in a bucket at most " + MOST_CONDITIONAL_BYTES
                            + " can be created if absent; write it under a name of its own");
        }
        byte[] bytes = content.rewind().readAllBytes();
        AtomicInteger tries = new AtomicInteger();
        try {
            retries.write("creating", file, () -> {
                tries.incrementAndGet();
                bucket.put(file, bytes, false);
            });
            return true;
        } catch (FileAlreadyExistsException e) {
            // It may be that of an earlier try, whose answer was lost.
            return tries.get() > 1 && holds(file, content);
        }
    }

    private boolean holds(Location location, Spool content) throws IOException {
        Entry file = file(location).orElse(null);
        if (file == null || file.size() != content.size()) {
            return false;
        }
        InputStream stored = open(file, 0, file.size());
        InputStream own = content.rewind();
        for (long compared = 0; compared < file.size(); compared += BLOCK_BYTES) {
            if (!Arrays.equals(stored.readNBytes(BLOCK_BYTES), own.readNBytes(BLOCK_BYTES))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void delete(Location location) throws IOException {
        if (retries.read("looking up", location, () -> bucket.hasFolder(location))) {
            retries.write("deleting", location, () -> bucket.deleteBelow(location));
        }
        if (!location.path().isEmpty()) {
            deleteFile(location);
        }
    }

    @Override
    public void deleteFile(Location file) throws IOException {
        retries.write("deleting", file, () -> bucket.delete(file));
    }

    @Override
    public Optional<Entry> file(Location location) throws IOException {
        boolean isNoKey = location.name().isEmpty();
        return isNoKey ? Optional.empty() : retries.read("looking up", location, () -> bucket.head(location));
    }

    /** Fetches a range in blocks of growing size, each of which is checked to be of the listed version. */
    private final class Blocks extends BlockStream {
        private final Entry file;
        private final long end;
        private long next;
        private int blockBytes;
        private ByteBuffer block = ByteBuffer.allocate(0);

        Blocks(Entry file, long offset, long end) {
            this.file = file;
            this.next = offset;
            this.end = end;
            // Who opens much often wants only its first lines.
            this.blockBytes = end - offset <= BLOCK_BYTES ? BLOCK_BYTES : FIRST_BLOCK_BYTES;
        }

        @Override
        protected int readSome(byte[] into, int offset, int length) throws IOException {
            if (!block.hasRemaining()) {
                if (next == end) {
                    return -1;
                }
                block = ByteBuffer.wrap(fetch((int) Math.min(blockBytes, end - next)));
                next += block.remaining();
                blockBytes = Math.min(BLOCK_BYTES, 2 * blockBytes);
            }
            int count = Math.min(length, block.remaining());
            block.get(into, offset, count);
            return count;
        }

        private byte[] fetch(int length) throws IOException {
            byte[] bytes = retries.read("reading", file.location(), () -> bucket.read(file, next, length));
            if (bytes.length != length) {
                throw file.changed();
            }
            return bytes;
        }
    }
}
