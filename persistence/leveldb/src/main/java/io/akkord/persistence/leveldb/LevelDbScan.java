package io.akkord.persistence.leveldb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.ReadOptions;

/** Walks through an open database with every checksum verified; damage comes as {@link UncheckedIOException}. */
final class LevelDbScan {

    /** Akka keeps the events of a tag as those of an id with this prefix. */
    static final String TAG_PREFIX = "$$$";

    /** What is done with an entry; the answer says whether to go on. */
    interface Step {
        boolean take(LevelDbKey key, byte[] value);
    }

    private LevelDbScan() {}

    static void requireNoTag(String persistenceId) {
        if (persistenceId.startsWith(TAG_PREFIX)) {
            throw new IllegalArgumentException(
                    "the persistence id " + persistenceId + " begins with " + TAG_PREFIX + ", which is reserved");
        }
    }

    /** All persistence ids with their numbers, in the order in which they first wrote. */
    static Map<String, Integer> ids(DB db) {
        return names(db, name -> !name.startsWith(TAG_PREFIX));
    }

    /** Reads all entries that give a name its number, those of tags too, and returns the wanted ones. */
    static Map<String, Integer> names(DB db, Predicate<String> isWanted) {
        Map<String, Integer> found = new LinkedHashMap<>();
        from(db, LevelDbKey.firstId(), (key, value) -> {
            String name = new String(value, StandardCharsets.UTF_8);
            if (key.namesAnId() && isWanted.test(name)) {
                found.put(name, key.mapping());
            }
            return key.namesAnId();
        });
        return found;
    }

    /** The scan ends at a key that is too short, as that of {@link LevelDbMigration#fence} is. */
    static void from(DB db, LevelDbKey first, Step step) {
        from(db, first, false, step);
    }

    /** @param fillsCache pays for short scans, because each reads a block of every level, which its neighbours need too */
    static void from(DB db, LevelDbKey first, boolean fillsCache, Step step) {
        scan(
                db,
                first.toBytes(),
                options().fillCache(fillsCache),
                (key, value) -> key.length >= LevelDbKey.READ_LENGTH && step.take(LevelDbKey.of(key), value));
    }

    /** @param step takes a key and its value, and says whether to go on */
    static void from(DB db, byte[] first, BiPredicate<byte[], byte[]> step) {
        scan(db, first, options(), step);
    }

    private static void scan(DB db, byte[] first, ReadOptions options, BiPredicate<byte[], byte[]> step) {
        try (DBIterator iterator = reading(() -> db.iterator(options))) {
            boolean more = reading(() -> {
                iterator.seek(first);
                return iterator.hasNext();
            });
            while (more) {
                Map.Entry<byte[], byte[]> entry = reading(iterator::next);
                more = step.test(entry.getKey(), entry.getValue()) && reading(iterator::hasNext);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static byte[] get(DB db, LevelDbKey key, byte[] absent) {
        return get(db, key.toBytes()).orElse(absent);
    }

    static Optional<byte[]> get(DB db, byte[] key) {
        return reading(() -> Optional.ofNullable(db.get(key, options().fillCache(true))));
    }

    private static ReadOptions options() {
        return new ReadOptions().verifyChecksums(true).fillCache(false);
    }

    /** The native iterator wraps what LevelDB says in a plain runtime exception. */
    private static <T> T reading(Supplier<T> step) {
        try {
            return step.get();
        } catch (RuntimeException e) {
            LevelDbFiles.requireDamage(e);
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new UncheckedIOException(new IOException("LevelDB: " + cause.getMessage(), e));
        }
    }
}
