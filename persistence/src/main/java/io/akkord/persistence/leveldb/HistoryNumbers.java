package io.akkord.persistence.leveldb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;

/**
 * The numbers under which an open database keeps the events of persistence ids. Unlike Akka's own map, it forgets an id
 * whose history is deleted. Akka gives the next id a number by counting the entries, so a free number keeps an entry,
 * with a name that readers skip, until the next id takes it. For the journal's thread.
 */
final class HistoryNumbers {

    private static final String FREE = LevelDbScan.TAG_PREFIX + "free-";

    private final DB db;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Deque<Integer> free = new ArrayDeque<>();
    private int next = LevelDbKey.FIRST_ID;
    private final AtomicLong drops = new AtomicLong();

    /** @param stored the entries that the database has */
    HistoryNumbers(DB db, Map<String, Object> stored) {
        this.db = db;
        stored.forEach((id, value) -> {
            int number = (Integer) value;
            next = Math.max(next, number + 1);
            if (id.startsWith(FREE)) {
                free.add(number);
            } else {
                // The marks have the same texts.
                numbers.put(id.intern(), number);
            }
        });
    }

    Optional<Integer> find(String persistenceId) {
        return Optional.ofNullable(numbers.get(persistenceId));
    }

    /** The counter of an id; 0 if it has none. Unlike Akka's own reading, this takes no snapshot of the database. */
    long lastEvent(String persistenceId) {
        return find(persistenceId)
                .flatMap(
                        number -> LevelDbScan.get(db, LevelDbKey.counter(number).toBytes()))
                .map(counter -> ByteBuffer.wrap(counter).getLong())
                .orElse(0L);
    }

    Set<String> ids() {
        return numbers.keySet();
    }

    /** Gives a number to an id that has none. Its first event makes that durable. */
    int assign(String persistenceId) {
        int number = free.isEmpty() ? next++ : free.remove();
        db.put(LevelDbKey.id(number).toBytes(), persistenceId.getBytes(StandardCharsets.UTF_8));
        numbers.put(persistenceId, number);
        return number;
    }

    /** Deletes a history that consists of one event, and frees its number. A crash may undo that. */
    void drop(String persistenceId, long onlyEvent) throws IOException {
        int number = Objects.requireNonNull(numbers.get(persistenceId));
        try (WriteBatch batch = db.createWriteBatch()) {
            batch.delete(LevelDbKey.event(number, onlyEvent).toBytes());
            batch.delete(LevelDbKey.counter(number).toBytes());
            batch.put(LevelDbKey.id(number).toBytes(), (FREE + number).getBytes(StandardCharsets.UTF_8));
            db.write(batch);
        }
        drops.incrementAndGet();
        numbers.remove(persistenceId);
        free.add(number);
    }

    /** How many histories were dropped so far; for any thread. */
    long drops() {
        return drops.get();
    }
}
