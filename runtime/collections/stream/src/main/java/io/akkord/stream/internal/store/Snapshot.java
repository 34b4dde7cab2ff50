package io.akkord.stream.internal.store;

import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The whole content of a partition. A small one has its entries in this file. A large one consists of RocksDB's files.
 *
 * @param tables RocksDB's immutable tables by their local names. Successive snapshots share most of them
 * @param metadata RocksDB's other files by their local names
 * @param entries the content of a small partition as a change log
 */
record Snapshot(Map<String, Table> tables, Map<String, byte[]> metadata, byte[] entries) {

    record Table(String file, long bytes, long checksum) {}

    /** Uploads the tables that are not among the known ones, under names that begin with the prefix. */
    static Snapshot take(SortedStore store, Map<String, Table> known, StateFolder folder, String prefix)
            throws IOException {
        if (store instanceof HeapStore heap) {
            return new Snapshot(Map.of(), Map.of(), heap.toChanges());
        }
        Snapshot snapshot = new Snapshot(new TreeMap<>(), new TreeMap<>(), new byte[0]);
        Path links = ((RocksStore) store).linkFiles();
        try (Stream<Path> files = Files.list(links)) {
            for (Path local : files.toList()) {
                String name = local.getFileName().toString();
                if (known.containsKey(name)) {
                    snapshot.tables.put(name, known.get(name));
                } else if (name.endsWith(".sst")) {
                    String file = prefix + Surroundings.uniqueId() + ".sst";
                    snapshot.tables.put(name, new Table(file, Files.size(local), folder.upload(local, file)));
                } else {
                    snapshot.metadata.put(name, Files.readAllBytes(local));
                }
            }
        } finally {
            RocksStore.delete(links);
        }
        return snapshot;
    }

    /**
     * @param present local copies of tables, which need no download
     * @param release runs as soon as those copies may be deleted
     */
    SortedStore restore(StateFolder folder, Map<Table, Path> present, Runnable release) throws IOException {
        if (metadata.isEmpty()) {
            release.run();
            HeapStore heap = new HeapStore();
            heap.apply(new PackedReader(entries));
            return heap;
        }
        Path local = RocksStore.newFolder();
        try {
            Map<String, Table> missing = new TreeMap<>(tables);
            missing.entrySet().removeIf(table -> link(local.resolve(table.getKey()), present.get(table.getValue())));
            release.run();
            for (Map.Entry<String, Table> table : missing.entrySet()) {
                folder.download(table.getValue().file(), table.getValue().checksum(), local.resolve(table.getKey()));
            }
            for (Map.Entry<String, byte[]> file : metadata.entrySet()) {
                Files.write(local.resolve(file.getKey()), file.getValue());
            }
            return new RocksStore(local);
        } catch (IOException | RuntimeException e) {
            RocksStore.delete(local);
            throw e;
        }
    }

    private static boolean link(Path link, @Nullable Path existing) {
        if (existing == null) {
            return false;
        }
        try {
            Files.createLink(link, existing);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            // A compaction has deleted the table, or the file system has no links.
            return false;
        }
    }

    long bytes() {
        return entries.length + tables.values().stream().mapToLong(Table::bytes).sum();
    }

    byte[] toBytes() {
        PackedWriter out = new PackedWriter().signed(tables.size());
        tables.forEach((name, table) -> out.sizedText(name)
                .sizedText(table.file())
                .signed(table.bytes())
                .signed(table.checksum()));
        out.signed(metadata.size());
        metadata.forEach((name, content) -> out.sizedText(name).sized(content));
        return out.raw(entries).toBytes();
    }

    static Snapshot read(PackedReader in) {
        Map<String, Table> tables = new TreeMap<>();
        for (long left = in.signed(); left > 0; left--) {
            tables.put(in.sizedText(), new Table(in.sizedText(), in.signed(), in.signed()));
        }
        Map<String, byte[]> metadata = new TreeMap<>();
        for (long left = in.signed(); left > 0; left--) {
            metadata.put(in.sizedText(), in.sized());
        }
        return new Snapshot(tables, metadata, in.rest());
    }
}
