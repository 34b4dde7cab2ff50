package io.akkord.storage.bucket;

import io.akkord.storage.store.BlockStream;
import io.akkord.storage.store.Entry;
import io.akkord.storage.store.FlatStore;
import io.akkord.storage.store.Location;
import io.akkord.storage.store.Retries;
import io.akkord.storage.store.Spool;
import io.akkord.storage.store.Store;
import io.akkord.storage.store.Variables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.opendal.Metadata;

/** A bucket. A folder is what the keys below it begin with; a version is an ETag. */
public final class BucketStore implements FlatStore {
    /** OpenDAL takes a condition only with all bytes at once. */
    private static final int MOST_CONDITIONAL_BYTES = 256 << 20;

    private static final int FIRST_BLOCK_BYTES = 1 << 20;
    private static final int BLOCK_BYTES = 8 << 20;

    private final Bucket bucket;
    private final Retries retries;

    private BucketStore(Bucket bucket, Retries retries) {
        this.bucket = bucket;
        this.retries = retries;
    }

    public static Store of(Service service, Variables variables) throws IOException {
        try {
            return new BucketStore(new Bucket(service, variables.timeout()), Retries.of(variables));
        } catch (LinkageError e) {
            throw new IOException(
                    "For buckets add the dependency org.apache.opendal:opendal twice: plain, and with the classifier of"
                            + " the platform, such as linux-x86_64",
                    e);
        }
    }

    @Override
    public Optional<Entry> stat(Location location) throws IOException {
        Optional<Entry> file = location.path().isEmpty() ? Optional.empty() : file(location);
        // Some tools mark a folder by an empty object of its name.
        boolean mayBeFolder = file.isEmpty() || file.get().size() == 0;
        return mayBeFolder && retries.get(location, () -> bucket.hasFolder(location))
                ? Optional.of(Entry.folder(location))
                : file;
    }

    @Override
    public List<Entry> children(Location folder) throws IOException {
        List<Entry> children = new ArrayList<>();
        for (org.apache.opendal.Entry listed : retries.get(folder, () -> bucket.list(folder))) {
            String path = "/" + listed.path.replaceFirst("/$", "");
            Location child = folder.withPath(path);
            if (path.equals(folder.path()) || path.equals("/")) {
                continue;
            }
            if (!child.path().equals(path) || !child.parent().equals(folder)) {
                throw new FileSystemException(
                        folder.toString(), null, "holds the key '" + listed.path + "', which is no path; rename it");
            }
            children.add(listed.metadata.isDir() ? Entry.folder(child) : entry(child, listed.metadata));
        }
        Set<Entry> all = new HashSet<>(children);
        children.removeIf(
                child -> !child.isFolder() && child.size() == 0 && all.contains(Entry.folder(child.location())));
        return children;
    }

    @Override
    public InputStream open(Entry file, long offset, long length) {
        return new Blocks(file, offset, offset + length);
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
            retries.run(file, () -> {
                if (content.size() <= Spool.MEMORY_BYTES) {
                    bucket.put(file, content.rewind().readAllBytes(), true);
                } else {
                    // Each upload that fails keeps its buffers, so none begins while the server is away.
                    bucket.awaitAnswer(file);
                    bucket.putByParts(file, content);
                }
            });
            return true;
        }
    }

    private boolean create(Location file, Spool content) throws IOException {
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
            return retries.get(file, () -> {
                tries.incrementAndGet();
                bucket.put(file, bytes, false);
                return true;
            });
        } catch (FileAlreadyExistsException e) {
            // It may be that of an earlier try, whose answer was lost.
            return tries.get() > 1 && holds(file, bytes);
        }
    }

    private boolean holds(Location location, byte[] bytes) throws IOException {
        Entry file = file(location).orElse(null);
        return file != null
                && file.size() == bytes.length
                && Arrays.equals(bytes, open(file, 0, bytes.length).readAllBytes());
    }

    @Override
    public void delete(Location location) throws IOException {
        if (retries.get(location, () -> bucket.hasFolder(location))) {
            retries.run(location, () -> bucket.deleteBelow(location));
        }
        if (!location.path().isEmpty()) {
            deleteFile(location);
        }
    }

    @Override
    public void deleteFile(Location file) throws IOException {
        retries.run(file, () -> bucket.delete(file));
    }

    private Optional<Entry> file(Location location) throws IOException {
        return retries.get(location, () -> bucket.head(location)).map(found -> entry(location, found));
    }

    private static Entry entry(Location location, Metadata found) {
        // Listings of some servers leave out the quotes, and the fractions of a second.
        String version = found.etag != null
                ? found.etag.replace("\"", "")
                : Objects.toString(found.lastModified).replaceFirst("\\.\\d+", "");
        return Entry.file(location, found.contentLength, version);
    }

    /** Asks for the version after each block, as OpenDAL's reads neither take nor tell one. */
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
            byte[] bytes = retries.get(file.location(), () -> {
                try {
                    return bucket.read(file.location(), next, length);
                } catch (FileSystemException e) {
                    requireUnchanged(file);
                    throw e;
                }
            });
            requireUnchanged(file);
            if (bytes.length != length) {
                throw file.changed();
            }
            return bytes;
        }
    }
}
