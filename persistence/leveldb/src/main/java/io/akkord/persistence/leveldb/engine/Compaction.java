package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.Manifest;
import io.akkord.persistence.leveldb.file.Table;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tables of one level that are to be merged with those of the next level that they overlap. As in LevelDB, level 0 is full
 * with four tables, level 1 with the bytes of five tables, and each further level holds ten times as much.
 */
record Compaction(List<Table> upper, List<Table> lower) {

    private static final int LEVEL_0_TABLES = 4;
    private static final int LEVEL_1_TABLES = 5;
    private static final int GROWTH = 10;

    /** Takes all of level 0, or the oldest table of another level, whichever level is fullest. Empty if none is full. */
    static Optional<Compaction> due(Levels levels, long tableBytes) {
        return IntStream.range(0, Manifest.LEVELS - 1)
                .boxed()
                .filter(level -> fullness(levels, level, tableBytes) >= 1)
                .max(Comparator.comparingDouble(level -> fullness(levels, level, tableBytes)))
                .map(level -> {
                    List<Table> all = levels.level(level);
                    Table oldest = Collections.min(all, Comparator.comparingLong(Table::number));
                    List<Table> upper = level == 0 ? all : overlapping(all, List.of(oldest));
                    return new Compaction(upper, overlapping(levels.level(level + 1), upper));
                });
    }

    private static double fullness(Levels levels, int level, long tableBytes) {
        if (level == 0) {
            return levels.level(0).size() / (double) LEVEL_0_TABLES;
        }
        long bytes = levels.level(level).stream().mapToLong(Table::size).sum();
        return bytes / (Math.pow(GROWTH, level - 1.0) * LEVEL_1_TABLES * tableBytes);
    }

    /**
     * Other engines may spread the versions of one key over neighbouring tables. Those are taken together, because an old
     * version that stayed behind would come to light again.
     */
    private static List<Table> overlapping(List<Table> level, List<Table> others) {
        List<Table> found = within(level, others);
        for (int before = 0; found.size() > before; found = within(level, found)) {
            before = found.size();
        }
        return found;
    }

    private static List<Table> within(List<Table> level, List<Table> range) {
        List<byte[]> ends = range.stream()
                .flatMap(table -> Stream.of(table.smallest(), table.largest()))
                .map(KeyVersion::key)
                .sorted(Arrays::compareUnsigned)
                .toList();
        return level.stream()
                .filter(table -> table.overlaps(ends.getFirst(), ends.getLast()))
                .toList();
    }

    int targetLevel() {
        return upper.getFirst().level() + 1;
    }

    List<Table> inputs() {
        return Stream.concat(upper.stream(), lower.stream()).toList();
    }

    /** Whether the one table can change its level as it is, without making a later compaction large. */
    boolean isMove(Levels levels) {
        return upper.size() == 1
                && lower.isEmpty()
                && within(levels.level(targetLevel() + 1), upper).size() <= TableWriter.MOST_OVERLAPPED;
    }

    /** The versions that remain. A deletion goes once no deeper level can have an older version of its key. */
    Cursor merged(Levels levels, TableReader reader) {
        List<Cursor> sources = Stream.concat(upper.stream().map(List::of), Stream.of(lower))
                .map(run -> reader.from(KeyVersion.FIRST, run, false))
                .toList();
        Cursor newest = new NewestVersions(sources, Long.MAX_VALUE);
        return () -> {
            KeyVersion next = newest.next();
            while (next != null && next.isDeletion() && !levels.mayHaveBelow(targetLevel(), next.key())) {
                next = newest.next();
            }
            return next;
        };
    }
}
