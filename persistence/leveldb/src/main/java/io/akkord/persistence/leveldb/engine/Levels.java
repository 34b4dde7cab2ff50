package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.Manifest;
import io.akkord.persistence.leveldb.file.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The tables of a database at one moment. Those of level 0 may overlap, and a higher number means newer versions. Those of
 * each other level do not overlap, and have older versions than the levels before. Immutable.
 */
final class Levels {

    private final List<Table> all;
    private final List<List<Table>> levels;
    private final List<List<Table>> runs = new ArrayList<>();

    Levels(Collection<Table> tables) {
        all = tables.stream().sorted(Comparator.comparing(Table::smallest)).toList();
        levels = IntStream.range(0, Manifest.LEVELS)
                .mapToObj(level ->
                        all.stream().filter(table -> table.level() == level).toList())
                .toList();
        levels.getFirst().stream()
                .sorted(Comparator.comparingLong(Table::number).reversed())
                .forEach(table -> runs.add(List.of(table)));
        levels.stream().skip(1).filter(level -> !level.isEmpty()).forEach(runs::add);
    }

    List<Table> all() {
        return all;
    }

    /** The tables of a level in the order of their first keys; none beyond the last level. */
    List<Table> level(int level) {
        return level < levels.size() ? levels.get(level) : List.of();
    }

    /** Sorted lists of tables that do not overlap, from the newest versions to the oldest. */
    List<List<Table>> runs() {
        return runs;
    }

    Levels replacing(List<Table> removed, List<Table> added) {
        List<Table> tables = new ArrayList<>(all);
        tables.removeAll(removed);
        tables.addAll(added);
        return new Levels(tables);
    }

    /** Whether a table of a level behind this one may have the key. */
    boolean mayHaveBelow(int level, byte[] key) {
        KeyVersion newest = new KeyVersion(key, Long.MAX_VALUE, key);
        for (int below = level + 1; below < levels.size(); below++) {
            List<Table> rest = from(newest, levels.get(below), Table::largest);
            if (!rest.isEmpty() && rest.getFirst().overlaps(key, key)) {
                return true;
            }
        }
        return false;
    }

    /** The end of a sorted list, without the parts that end before a version. A binary search finds it. */
    static <T> List<T> from(KeyVersion first, List<T> parts, Function<T, KeyVersion> end) {
        int low = 0;
        int high = parts.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (end.apply(parts.get(middle)).compareTo(first) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return parts.subList(low, parts.size());
    }
}
