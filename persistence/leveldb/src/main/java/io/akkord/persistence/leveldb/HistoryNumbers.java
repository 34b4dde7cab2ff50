package io.akkord.persistence.leveldb;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * The numbers under which an open database keeps the events of persistence ids. Unlike Akka's own map, it forgets an id
 * whose history is deleted. Akka gives the next id a number by counting the entries, so a free number keeps an entry,
 * with a name that readers skip, until the next id takes it. For the journal's thread.
 */
final class HistoryNumbers {

    private static final String FREE = LevelDbScan.TAG_PREFIX + "free-";

    /** How many synced writes the running journals of this process have made. Tests use it to count work. */
    static final LongAdder SYNCS = new LongAdder();

    private final DB db;
    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
    private final Deque<Integer> free = new ArrayDeque<>();

    /** The numbers that were assigned, and whose entries no successful commit has stored yet. */
    private final Map<Integer, String> unstored = new HashMap<>();

    /**
     * The counters that this journal has committed, by number; 0 if the database has to be asked. Lookups that pass through several of
     * its files make LevelDB compact them early.
     */
    private long[] counters = new long[0];

    private int next = LevelDbKey.FIRST_ID;
    private Runnable beforeSync = () -> {};
    private final AtomicLong drops = new AtomicLong();

    /** @param stored the entries that the database has */
    HistoryNumbers(DB db, Map<String, Integer> stored) {
        this.db = db;
        stored.forEach((id, number) -> {
            next = Math.max(next, number + 1);
            if (id.startsWith(FREE)) {
                free.add(number);
            } else {
                // The marks have the same texts.
                numbers.put(id.intern(), number);
            }
        });
    }

    /** For any thread, because Akka may begin a replay on another one. */
    Optional<Integer> find(String persistenceId) {
        return Optional.ofNullable(numbers.get(persistenceId));
    }

    /** The counter of an id; 0 if it has none. Unlike Akka's own reading, this takes no snapshot of the database. */
    long lastEvent(String persistenceId) {
        return find(persistenceId).map(this::counter).orElse(0L);
    }

    private long counter(int number) {
        if (number < counters.length && counters[number] > 0) {
            return counters[number];
        }
        return LevelDbScan.get(db, LevelDbKey.counter(number).toBytes())
                .map(stored -> ByteBuffer.wrap(stored).getLong())
                .orElse(0L);
    }

    /** To be called before a batch changes the counter of an id, because its commit may fail. */
    void invalidateCounter(String persistenceId) {
        cacheCounter(persistenceId, 0);
    }

    /** A commit has stored this counter. */
    void cacheCounter(String persistenceId, long lastEvent) {
        find(persistenceId).ifPresent(number -> {
            if (number >= counters.length) {
                counters = Arrays.copyOf(counters, 2 * number);
            }
            counters[number] = lastEvent;
        });
    }

    Set<String> ids() {
        return numbers.keySet();
    }

    /** Gives a number to an id that has none. The next {@link #commit} stores it. */
    int assign(String persistenceId) {
        int number = free.isEmpty() ? next++ : free.remove();
        unstored.put(number, persistenceId);
        numbers.put(persistenceId, number);
        return number;
    }

    /** Has an action run before each synced commit. */
    void beforeSync(Runnable action) {
        beforeSync = action;
    }

    /** Writes a batch together with the entries of new ids, so that no event is ever stored without the entry of its id. */
    void commit(WriteBatch batch, WriteOptions options) {
        unstored.forEach((number, id) -> enter(batch, number, id));
        if (options.sync()) {
            beforeSync.run();
            SYNCS.increment();
        }
        db.write(batch, options);
        unstored.clear();
    }

    private static void enter(WriteBatch batch, int number, String name) {
        batch.put(LevelDbKey.id(number).toBytes(), name.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Commits a batch that also deletes histories of one event each, and frees their numbers. It should be synced: LevelDB
     * does not sync a log when it begins the next one, so a power failure could undo this and keep a number's next use.
     *
     * @param onlyEvents the sequence number of that event, by persistence id
     */
    void drop(Map<String, Long> onlyEvents, WriteBatch batch, WriteOptions options) {
        onlyEvents.forEach((id, event) -> {
            int number = Objects.requireNonNull(numbers.get(id));
            batch.delete(LevelDbKey.event(number, event).toBytes());
            invalidateCounter(id);
            batch.delete(LevelDbKey.counter(number).toBytes());
            enter(batch, number, FREE + number);
        });
        commit(batch, options);
        onlyEvents.keySet().forEach(id -> free.add(Objects.requireNonNull(numbers.remove(id))));
        drops.addAndGet(onlyEvents.size());
    }

    /** How many histories were dropped so far; for any thread. */
    long drops() {
        return drops.get();
    }
}
