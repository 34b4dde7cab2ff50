package io.akkord.persistence.leveldb;

import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.StoredName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;

/**
 * The index of graphs in an open database, under numbers that Akka gives to no persistence id. Each key is a {@link
 * LevelDbKey} followed by the key of a graph. Damage comes as {@link java.io.UncheckedIOException}.
 */
record IndexKeys(DB db) {

    /** The time at which the graph ended, then the record of its name. */
    private static final int NAMES = 2;

    /** Empty values, with that time as the sequence number: the order in which names expire. */
    private static final int ENDS = 3;

    /** The number of the last event, then the entry of a graph that rests. */
    private static final int RESTING = 4;

    /** The time at which the graph ended, then the name of its {@link IndexedState}. */
    private static final int STATES = 5;

    /** The persistence id of a history whose mark may not be on disk, under a serial number and without a graph's key. */
    private static final int UNSYNCED_MARKS = 6;

    /** The entry of a graph that rests, as of an event. */
    record Entry(long lastEvent, byte[] bytes) {}

    Optional<StoredName> name(String key) {
        return LevelDbScan.get(db, key(NAMES, 0, key)).map(value -> name(key, value));
    }

    private static StoredName name(String key, byte[] value) {
        return new StoredName(key, number(value), rest(value));
    }

    /** @param step says whether to go on */
    void names(String behind, Predicate<StoredName> step) {
        scan(NAMES, key(NAMES, 0, behind + "\0"), (key, value) -> step.test(name(graph(key), value)));
    }

    /** A time of an earlier record stays until it expires, and then deletes nothing. */
    static void put(BiConsumer<byte[], byte[]> batch, StoredName name) {
        batch.accept(key(NAMES, 0, name.key()), value(name.endedMillis(), name.record()));
        batch.accept(key(ENDS, name.endedMillis(), name.key()), new byte[0]);
    }

    static void delete(WriteBatch batch, StoredName name) {
        batch.delete(key(NAMES, 0, name.key()));
        batch.delete(key(ENDS, name.endedMillis(), name.key()));
    }

    /** Deletes at most so many names of graphs that ended before a time, and says how many. */
    int expire(WriteBatch batch, long beforeMillis, int most) {
        List<byte[]> due = new ArrayList<>();
        scan(
                ENDS,
                key(ENDS, 0, ""),
                (key, value) ->
                        LevelDbKey.of(key).sequenceNumber() < beforeMillis && due.add(key) && due.size() < most);
        for (byte[] key : due) {
            batch.delete(key);
            name(graph(key)).filter(name -> name.endedMillis() < beforeMillis).ifPresent(name -> delete(batch, name));
        }
        return due.size();
    }

    Optional<Entry> entry(String key) {
        return LevelDbScan.get(db, key(RESTING, 0, key)).map(value -> new Entry(number(value), rest(value)));
    }

    static void put(BiConsumer<byte[], byte[]> batch, String key, Entry entry) {
        batch.accept(key(RESTING, 0, key), value(entry.lastEvent(), entry.bytes()));
    }

    static void deleteEntry(WriteBatch batch, String key) {
        batch.delete(key(RESTING, 0, key));
    }

    /** Hands over the entries of the graphs that rest, by their keys. */
    void entries(BiConsumer<String, Entry> consumer) {
        scan(RESTING, key(RESTING, 0, ""), (key, value) -> {
            consumer.accept(graph(key), new Entry(number(value), rest(value)));
            return true;
        });
    }

    Optional<IndexedState> state(String key) {
        return LevelDbScan.get(db, key(STATES, 0, key)).map(IndexKeys::state);
    }

    private static IndexedState state(byte[] value) {
        String name = new String(value, Long.BYTES, value.length - Long.BYTES, StandardCharsets.US_ASCII);
        return name.equals(IndexedState.OPEN.name()) ? IndexedState.OPEN : new IndexedState(name, number(value));
    }

    /** @param step takes the key of a graph and its state, and says whether to go on */
    void states(String behind, BiPredicate<String, IndexedState> step) {
        scan(STATES, key(STATES, 0, behind + "\0"), (key, value) -> step.test(graph(key), state(value)));
    }

    static void put(BiConsumer<byte[], byte[]> batch, String key, IndexedState state) {
        batch.accept(
                key(STATES, 0, key), value(state.endedMillis(), state.name().getBytes(StandardCharsets.US_ASCII)));
    }

    static void deleteState(WriteBatch batch, String key) {
        batch.delete(key(STATES, 0, key));
    }

    /** The notes of {@link UnsyncedMarks}: persistence ids by their serial numbers. */
    NavigableMap<Long, String> unsyncedMarks() {
        NavigableMap<Long, String> ids = new TreeMap<>();
        scan(UNSYNCED_MARKS, key(UNSYNCED_MARKS, 0, ""), (key, value) -> {
            ids.put(LevelDbKey.of(key).sequenceNumber(), new String(value, StandardCharsets.UTF_8));
            return true;
        });
        return ids;
    }

    static void putUnsyncedMark(BiConsumer<byte[], byte[]> batch, long serial, String persistenceId) {
        batch.accept(key(UNSYNCED_MARKS, serial, ""), persistenceId.getBytes(StandardCharsets.UTF_8));
    }

    static void deleteUnsyncedMark(WriteBatch batch, long serial) {
        batch.delete(key(UNSYNCED_MARKS, serial, ""));
    }

    private void scan(int section, byte[] first, BiPredicate<byte[], byte[]> step) {
        LevelDbScan.from(db, first, (key, value) -> LevelDbKey.of(key).id() == section && step.test(key, value));
    }

    private static byte[] key(int section, long number, String graph) {
        return new LevelDbKey(section, number, 0).followedBy(graph);
    }

    private static String graph(byte[] key) {
        return new String(key, LevelDbKey.LENGTH, key.length - LevelDbKey.LENGTH, StandardCharsets.US_ASCII);
    }

    static byte[] value(long number, byte[] rest) {
        byte[] value = new byte[Long.BYTES + rest.length];
        LevelDbKey.put(value, 0, Long.BYTES, number);
        System.arraycopy(rest, 0, value, Long.BYTES, rest.length);
        return value;
    }

    private static long number(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }

    private static byte[] rest(byte[] value) {
        return Arrays.copyOfRange(value, Long.BYTES, value.length);
    }
}
