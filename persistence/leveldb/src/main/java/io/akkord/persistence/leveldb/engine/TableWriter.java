package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.FileNames;
import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.Table;
import io.akkord.persistence.leveldb.file.TableBuilder;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes versions of distinct keys into new tables of one level, and syncs their bytes. To be used once. */
final class TableWriter {

    /** A table ends where it overlaps so many of the next level, which keeps its own compaction short. */
    static final int MOST_OVERLAPPED = 10;

    private static final int BUFFER = 64 << 10;

    private final Directory directory;
    private final int level;
    private final long tableBytes;
    private final List<Table> nextLevel;
    private final List<String> created = new ArrayList<>();
    private final List<Table> tables = new ArrayList<>();

    TableWriter(Directory directory, int level, long tableBytes, List<Table> nextLevel) {
        this.directory = directory;
        this.level = level;
        this.tableBytes = tableBytes;
        this.nextLevel = nextLevel;
    }

    /** After a failure no file is left, so that a full disk gets its space back. */
    List<Table> write(Cursor versions) throws IOException {
        try {
            KeyVersion next = versions.next();
            while (next != null) {
                next = writeTable(next, versions);
            }
            return tables;
        } catch (IOException | RuntimeException e) {
            created.forEach(directory::discard);
            throw e;
        }
    }

    /** Returns the first version that did not fit. */
    private @Nullable KeyVersion writeTable(KeyVersion first, Cursor rest) throws IOException {
        long number = directory.newNumber();
        List<Table> ahead = Levels.from(first, nextLevel, Table::largest);
        KeyVersion end =
                ahead.size() > MOST_OVERLAPPED ? ahead.get(MOST_OVERLAPPED).smallest() : null;
        created.add(FileNames.table(number));
        try (Disk.NewFile file = directory.create(FileNames.table(number))) {
            OutputStream out = new BufferedOutputStream(file, BUFFER);
            TableBuilder table = new TableBuilder(out, first);
            KeyVersion next = rest.next();
            while (next != null && table.size() < tableBytes && (end == null || next.compareTo(end) < 0)) {
                table.add(next);
                next = rest.next();
            }
            tables.add(table.finish(level, number));
            out.flush();
            file.sync();
            return next;
        }
    }
}
