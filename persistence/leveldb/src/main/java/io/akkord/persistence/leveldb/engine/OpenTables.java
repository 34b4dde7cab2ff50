package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.Block;
import io.akkord.persistence.leveldb.file.Footer;
import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.Table;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads blocks from the files of tables, and keeps the files used last open. For any thread, also an interrupted one. */
final class OpenTables implements Closeable {

    private static final int MOST_OPEN = 100;

    private final Path directory;
    private final Map<Long, RandomAccessFile> open = new LinkedHashMap<>(64, 0.75f, true);
    private boolean isClosed;

    OpenTables(Path directory) {
        this.directory = directory;
    }

    Block index(Table table) throws IOException {
        long at = Math.max(0, table.size() - Footer.SIZE);
        return Footer.index(bytes(table, at, Footer.SIZE))
                .orElseThrow(() -> new Corruption(table.fileName(), at, "the footer of the table is damaged"));
    }

    List<KeyVersion> read(Table table, Block block) throws IOException {
        if (!block.liesWithin(table.size())) {
            throw new Corruption(table.fileName(), block.offset(), "a block lies outside the table");
        }
        return Block.decode(bytes(table, block.offset(), block.storedSize()))
                .orElseThrow(() -> new Corruption(table.fileName(), block.offset(), "block checksum mismatch"));
    }

    private synchronized byte[] bytes(Table table, long offset, int length) throws IOException {
        RandomAccessFile file = file(table);
        byte[] bytes = new byte[length];
        try {
            file.seek(offset);
            file.readFully(bytes);
            return bytes;
        } catch (EOFException e) {
            throw new Corruption(table.fileName(), file.length(), "the file ends early");
        }
    }

    private RandomAccessFile file(Table table) throws IOException {
        if (isClosed) {
            throw Contents.closed();
        }
        RandomAccessFile file = open.get(table.number());
        if (file == null) {
            if (open.size() == MOST_OPEN) {
                close(open.keySet().iterator().next());
            }
            file = open(table.fileName());
            open.put(table.number(), file);
        }
        return file;
    }

    private RandomAccessFile open(String name) throws IOException {
        try {
            return new RandomAccessFile(directory.resolve(name).toFile(), "r");
        } catch (FileNotFoundException e) {
            // Java also says so if permissions or descriptors are lacking.
            throw Files.notExists(directory.resolve(name)) ? new Corruption(name, 0, "the file is missing") : e;
        }
    }

    /** Windows cannot delete a file that is open. */
    synchronized void close(long table) throws IOException {
        RandomAccessFile file = open.remove(table);
        if (file != null) {
            file.close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        for (long table : List.copyOf(open.keySet())) {
            close(table);
        }
    }
}
