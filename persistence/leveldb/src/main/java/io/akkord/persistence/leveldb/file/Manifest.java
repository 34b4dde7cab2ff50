package io.akkord.persistence.leveldb.file;

import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.api.internal.bytes.Varints;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What LevelDB's manifest says: which tables there are, how long they are, and from which log on logs count. */
public final class Manifest {

    /** Tables have the levels from 0 to one less than this. */
    public static final int LEVELS = 7;

    // The tags of the fields, after LevelDB's version_edit.cc.
    private static final int COMPARATOR = 1;
    private static final int FIRST_LOG = 2;
    private static final int NEXT_FILE = 3;
    private static final int LAST_SEQUENCE = 4;
    private static final int COMPACTED_UP_TO = 5;
    private static final int DELETED_TABLE = 6;
    private static final int NEW_TABLE = 7;
    private static final int PREVIOUS_LOG = 9;

    private final Map<Long, Table> tables = new TreeMap<>();
    private final List<FileDamage> damages = new ArrayList<>();
    private boolean isFound;
    private boolean overstatesSizes;
    private long firstLog;
    private long nextFile;
    private long lastSequence;

    private Manifest() {}

    /** Reads the manifest that {@code CURRENT} names. What is wrong with either file is among the {@link #damages}. */
    public static Manifest of(Path directory) throws IOException {
        Manifest manifest = new Manifest();
        Path current = directory.resolve(FileNames.CURRENT);
        if (Files.notExists(current)) {
            return manifest.damaged(FileNames.CURRENT, 0, "the file is missing");
        }
        String name = new String(Files.readAllBytes(current), StandardCharsets.ISO_8859_1).strip();
        if (!FileNames.isManifest(name)) {
            return manifest.damaged(FileNames.CURRENT, 0, "it does not name a manifest");
        }
        if (Files.notExists(directory.resolve(name))) {
            return manifest.damaged(name, 0, "the file is missing");
        }
        manifest.read(name, LogFile.read(directory.resolve(name)));
        manifest.correctSizes(directory);
        return manifest;
    }

    private Manifest damaged(String file, long offset, String what) {
        damages.add(FileDamage.at(file, offset, what));
        return this;
    }

    private void read(String name, LogFile log) {
        isFound = true;
        damages.addAll(log.damages());
        for (LogFile.Entry entry : log.entries()) {
            try {
                apply(entry.bytes());
            } catch (BufferUnderflowException | IllegalArgumentException e) {
                damaged(name, entry.offset(), "the record is not a manifest record");
            }
        }
        if (nextFile == 0) {
            damaged(name, 0, "it does not list the database's files");
        }
    }

    private void correctSizes(Path directory) throws IOException {
        for (Map.Entry<Long, Table> each : tables.entrySet()) {
            Table corrected = each.getValue().corrected(directory);
            overstatesSizes |= corrected.size() != each.getValue().size();
            each.setValue(corrected);
        }
    }

    boolean isFound() {
        return isFound;
    }

    /** Whether the file gives sizes that {@link #tables} has corrected. The native library cannot read those tables. */
    public boolean overstatesSizes() {
        return overstatesSizes;
    }

    /** The tables by their numbers. */
    public Map<Long, Table> tables() {
        return tables;
    }

    /** Logs of lower numbers hold nothing any more. */
    public long firstLog() {
        return firstLog;
    }

    public long nextFile() {
        return nextFile;
    }

    /** No table has a later write. */
    public long lastSequence() {
        return lastSequence;
    }

    public List<FileDamage> damages() {
        return damages;
    }

    private void apply(ByteBuffer edit) {
        while (edit.hasRemaining()) {
            int tag = (int) Varints.next(edit);
            switch (tag) {
                case COMPARATOR -> Varints.bytes(edit);
                case FIRST_LOG -> firstLog = Varints.next(edit);
                case NEXT_FILE -> nextFile = Varints.next(edit);
                case LAST_SEQUENCE -> lastSequence = Varints.next(edit);
                case PREVIOUS_LOG -> Varints.next(edit);
                case COMPACTED_UP_TO -> {
                    level(edit);
                    Varints.bytes(edit);
                }
                case DELETED_TABLE -> {
                    int level = level(edit);
                    tables.computeIfPresent(Varints.next(edit), (n, table) -> table.level() == level ? null : table);
                }
                case NEW_TABLE -> {
                    Table table = new Table(level(edit), Varints.next(edit), Varints.next(edit), key(edit), key(edit));
                    tables.put(table.number(), table);
                }
                default -> throw new IllegalArgumentException("tag " + tag);
            }
        }
    }

    private static int level(ByteBuffer edit) {
        long level = Varints.next(edit);
        if (level < 0 || level >= LEVELS) {
            throw new IllegalArgumentException("level " + level);
        }
        return (int) level;
    }

    private static KeyVersion key(ByteBuffer edit) {
        return KeyVersion.of(Varints.bytes(edit), KeyVersion.NOTHING);
    }

    /** The content of a manifest that says everything in one record. */
    public static byte[] encode(Collection<Table> tables, long firstLog, long nextFile, long lastSequence) {
        PackedWriter out = new PackedWriter(1024);
        out.unsigned(COMPARATOR).bytes("leveldb.BytewiseComparator".getBytes(StandardCharsets.US_ASCII));
        out.unsigned(FIRST_LOG).unsigned(firstLog).unsigned(NEXT_FILE).unsigned(nextFile);
        out.unsigned(LAST_SEQUENCE).unsigned(lastSequence);
        for (Table table : tables) {
            out.unsigned(NEW_TABLE)
                    .unsigned(table.level())
                    .unsigned(table.number())
                    .unsigned(table.size());
            out.bytes(table.smallest().storedKey()).bytes(table.largest().storedKey());
        }
        return LogFile.encode(0, out.toBytes());
    }
}
