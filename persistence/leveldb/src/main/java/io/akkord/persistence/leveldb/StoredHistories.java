package io.akkord.persistence.leveldb;

import akka.protobufv3.internal.InvalidProtocolBufferException;
import io.akkord.api.GraphId;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.HistoryPage;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.Tombstone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * Reads and changes the events of graphs in a running journal, for its index. None of theirs may be waiting to be
 * written. For the journal's thread.
 */
record StoredHistories(DB db, HistoryNumbers numbers) {

    /** Keeps the memory of a page in bounds, because an event has up to a megabyte. */
    private static final int PAGE_BYTES = 4 << 20;

    /** Up to this length, deleting every possible key costs less than an iterator that finds those that exist. */
    private static final int SHORT_HISTORY = 64;

    HistoryPage page(String history, long from, int most, int mostBytes) {
        List<JournalEntry> events = new ArrayList<>();
        long[] bytes = new long[1];
        scan(history, from, (key, value) -> {
            if (value.length > mostBytes) {
                return false;
            }
            events.add(entry(value, key.sequenceNumber()));
            bytes[0] += value.length;
            return events.size() < most && bytes[0] < PAGE_BYTES;
        });
        return new HistoryPage(events, numbers.lastEvent(history));
    }

    private void scan(String history, long from, LevelDbScan.Step step) {
        numbers.find(history)
                .ifPresent(id -> LevelDbScan.from(
                        db,
                        LevelDbKey.event(id, from),
                        numbers.lastEvent(history) <= SHORT_HISTORY,
                        (key, value) -> key.id() == id && step.take(key, value)));
    }

    private Optional<JournalEntry> event(String history, long number) {
        return stored(history, number).map(value -> entry(value, number));
    }

    private Optional<byte[]> stored(String history, long number) {
        return numbers.find(history)
                .filter(id -> number > 0)
                .flatMap(id -> LevelDbScan.get(db, LevelDbKey.event(id, number).toBytes()));
    }

    private static JournalEntry entry(byte[] value, long number) {
        try {
            return StoredMessages.parse(value, number);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException("event " + number + " is not in Akka's format", e);
        }
    }

    /** Reads backwards until a record shows the state. A history that cannot be read counts as open. */
    Optional<IndexedState> state(String history, long nowMillis) {
        try {
            Optional<JournalEntry> next = event(history, numbers.lastEvent(history));
            while (next.isPresent()) {
                Optional<IndexedState> shown = IndexedStates.shownBy(next.get().record());
                next = event(history, next.get().sequenceNumber() - 1);
                if (shown.isPresent()) {
                    return IndexedStates.derived(GraphHistories.keyOf(history), shown.get(), next.isEmpty(), nowMillis);
                }
            }
            return Optional.empty();
        } catch (UncheckedIOException damaged) {
            return Optional.of(IndexedState.OPEN);
        }
    }

    /** Whether the tombstone is the next event of its history. */
    boolean canTake(Tombstone tombstone) {
        return numbers.lastEvent(tombstone.history()) == tombstone.event().sequenceNumber() - 1;
    }

    void append(WriteBatch batch, Tombstone tombstone) {
        String history = tombstone.history();
        append(
                batch,
                history,
                tombstone.event().sequenceNumber(),
                List.of(StoredMessages.bytes(history, tombstone.event())));
    }

    /** Adds events with consecutive numbers. */
    void append(WriteBatch batch, String history, long first, List<byte[]> stored) {
        int id = numbers.find(history).orElseGet(() -> numbers.assign(history));
        numbers.invalidateCounter(history);
        for (int i = 0; i < stored.size(); i++) {
            batch.put(LevelDbKey.event(id, first + i).toBytes(), stored.get(i));
        }
        batch.put(LevelDbKey.counter(id).toBytes(), IndexKeys.value(first + stored.size() - 1, new byte[0]));
    }

    /** Deletes the events up to a number. Only the first one is read, so the others may be damaged. */
    void deleteTo(WriteBatch batch, String history, long last) {
        long end = Math.min(last, numbers.lastEvent(history));
        scan(history, 1, (first, value) -> {
            for (long number = first.sequenceNumber(); number <= end; number++) {
                batch.delete(LevelDbKey.event(first.id(), number).toBytes());
            }
            return false;
        });
    }

    /** Whether the history ends with this very tombstone. */
    boolean endsWith(Tombstone tombstone) {
        String history = tombstone.history();
        return stored(history, numbers.lastEvent(history))
                .filter(last -> Arrays.equals(last, StoredMessages.bytes(history, tombstone.event())))
                .isPresent();
    }

    /** What is left of a deleted graph: its tombstone, which may have to stay, and its place in the index. */
    record Remnant(GraphId graph, long tombstone, boolean stays) {}

    /** Deletes the remnants of many graphs in one write. */
    void forget(List<Remnant> remnants, WriteOptions durably) throws IOException {
        Map<String, Long> dropped = new LinkedHashMap<>();
        try (WriteBatch batch = db.createWriteBatch()) {
            for (Remnant each : remnants) {
                String key = each.graph().key();
                IndexKeys.deleteEntry(batch, key);
                IndexKeys.deleteState(batch, key);
                if (!each.stays()) {
                    dropped.put(GraphHistories.idOfKey(key), each.tombstone());
                }
            }
            numbers.drop(dropped, batch, dropped.isEmpty() ? new WriteOptions() : durably);
        }
    }

    void deleteBefore(WriteBatch batch, Tombstone tombstone) {
        long end = tombstone.event().sequenceNumber();
        if (end <= SHORT_HISTORY) {
            int id = numbers.find(tombstone.history()).orElseThrow();
            for (long number = 1; number < end; number++) {
                batch.delete(LevelDbKey.event(id, number).toBytes());
            }
            return;
        }
        scan(tombstone.history(), 1, (key, value) -> {
            boolean isBefore = key.sequenceNumber() < end;
            if (isBefore) {
                batch.delete(key.toBytes());
            }
            return isBefore;
        });
    }
}
