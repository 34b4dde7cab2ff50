package io.akkord.persistence.leveldb.file;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** Writes a table, as {@link TableFile} describes it, from at least one version. The versions must come in their order. */
public final class TableBuilder {

    private static final int BLOCK_BYTES = 4096;
    private static final int RESTART_INTERVAL = 16;

    private final OutputStream out;
    private final KeyVersion smallest;
    private final List<KeyVersion> index = new ArrayList<>();
    private final List<KeyVersion> pending = new ArrayList<>();
    private long pendingBytes;
    private long written;

    public TableBuilder(OutputStream out, KeyVersion first) {
        this.out = out;
        this.smallest = first.withValue(KeyVersion.NOTHING);
        keep(first);
    }

    public void add(KeyVersion version) throws IOException {
        if (pendingBytes >= BLOCK_BYTES) {
            endBlock();
        }
        keep(version);
    }

    private void keep(KeyVersion version) {
        pending.add(version);
        pendingBytes += (long) version.key().length + Long.BYTES + version.value().length;
    }

    /** About how many bytes the table has so far. */
    public long size() {
        return written + pendingBytes;
    }

    /** Writes the rest, and returns the table's entry for a manifest. */
    public Table finish(int level, long number) throws IOException {
        endBlock();
        Block metadata = write(List.of(), 1);
        out.write(Footer.encode(metadata, write(index, 1)));
        KeyVersion largest = index.getLast().withValue(KeyVersion.NOTHING);
        return new Table(level, number, written + Footer.SIZE, smallest, largest);
    }

    private void endBlock() throws IOException {
        Block block = write(pending, RESTART_INTERVAL);
        index.add(pending.getLast().withValue(block.toBytes()));
        pending.clear();
        pendingBytes = 0;
    }

    private Block write(List<KeyVersion> entries, int restartInterval) throws IOException {
        byte[] stored = Block.encode(entries, restartInterval);
        out.write(stored);
        Block block = new Block(written, (long) stored.length - Block.TRAILER);
        written += stored.length;
        return block;
    }
}
