package io.akkord.stream.internal.store;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;

/**
 * A worker's copy of one version of a partition. Equal changes to equal versions give equal versions, whichever worker makes them,
 * so a task that uses a replica stays pure. After a failure the replica can only be closed.
 */
public final class Replica implements AutoCloseable {
    private static final int HASH_BYTES = 12;

    private final PartitionId id;
    private SortedStore store = new HeapStore();
    private StateVersion version = StateVersion.EMPTY;
    private Map<String, Snapshot.Table> uploaded = Map.of();

    /** Makes an empty replica. */
    public Replica(PartitionId id) {
        this.id = id;
    }

    public SortedStore store() {
        return store;
    }

    /** Reads only the missing change logs if the replica has an ancestor of this version, and otherwise the snapshot too. */
    public void moveTo(StateVersion target) throws IOException {
        Deque<PackedReader> logs = new ArrayDeque<>();
        String file = target.head();
        while (!file.equals(version.head()) && !file.equals(target.snapshot())) {
            PackedReader log = id.folder().read(file);
            file = log.sizedText();
            logs.push(log);
        }
        if (!file.equals(version.head())) {
            if (target.isEmpty()) {
                close();
            } else {
                restore(Snapshot.read(id.folder().read(file)));
            }
        }
        while (!logs.isEmpty()) {
            apply(logs.pop());
        }
        version = target;
    }

    /** The former store is closed before the download, so that the disk need not hold both. */
    private void restore(Snapshot snapshot) throws IOException {
        Map<Snapshot.Table, Path> present = new HashMap<>();
        if (store instanceof RocksStore rocks) {
            uploaded.forEach((name, table) -> present.put(table, rocks.file(name)));
        }
        store = snapshot.restore(id.folder(), present, this::close);
        uploaded = snapshot.tables();
    }

    /** Changes only the local copy. A {@linkplain #snapshot snapshot} has to follow. */
    public void apply(PackedReader changes) throws IOException {
        store.apply(changes);
        if (store instanceof HeapStore heap && heap.isFull()) {
            store = new RocksStore(RocksStore.newFolder());
            store.apply(new PackedReader(heap.toChanges()));
        }
    }

    /** Applies a change log and makes it durable. */
    public StateVersion commit(long batch, byte[] changes) throws IOException {
        if (changes.length == 0) {
            return version;
        }
        apply(new PackedReader(changes));
        byte[] log = new PackedWriter().sizedText(version.head()).raw(changes).toBytes();
        if (version.needsSnapshot(log.length)) {
            return snapshot(batch, log);
        }
        String file = id.filePrefix(batch) + hash(log) + ".log";
        id.folder().write(file, log);
        version = new StateVersion(
                file, version.snapshot(), version.snapshotBytes(), version.logs() + 1, version.logBytes() + log.length);
        return version;
    }

    /** @param lineage determines the content. Of several attempts with the same lineage, the files of the first one count */
    public StateVersion snapshot(long batch, byte[] lineage) throws IOException {
        String file = id.filePrefix(batch) + hash(lineage) + ".snapshot";
        Snapshot snapshot = Snapshot.take(store, uploaded, id.folder(), id.filePrefix(batch));
        if (id.folder().write(file, snapshot.toBytes())) {
            uploaded = snapshot.tables();
        } else {
            snapshot = Snapshot.read(id.folder().read(file));
            // Tables that the other attempt does not name will be deleted.
            uploaded = new HashMap<>(uploaded);
            uploaded.values().retainAll(Set.copyOf(snapshot.tables().values()));
        }
        version = new StateVersion(file, file, snapshot.bytes(), 0, 0);
        return version;
    }

    private static String hash(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    @Override
    public void close() {
        store.close();
        store = new HeapStore();
        version = StateVersion.EMPTY;
        uploaded = Map.of();
    }
}
