package io.akkord.stream.internal.state;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.internal.store.Replica;
import io.akkord.stream.internal.store.Transaction;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of one partition during one batch. Values are copied when they are written and when they are read. */
public final class PartitionState implements AutoCloseable {

    static final byte[] NO_SUFFIX = {};

    /** An entry with its key and suffix. */
    public record Row(StateKey key, byte[] suffix, StateEntry entry) {}

    /** A record with its key. */
    public record Keyed(StateKey key, Event event) {}

    /** The first entry of the timers or of the buffer, before it is decoded. */
    public record Pending(Position position, long keyOrder, Map.Entry<byte[], byte[]> stored) {}

    private final Replica replica;
    private final long batch;
    private final Transaction transaction;
    private final Transaction.Queue timers;
    private final RecordBuffer buffer;
    private final Transaction.Queue clockTimers;
    private final EntryCodec codec = new EntryCodec();
    private final Map<Object, StateKey> keys = new HashMap<>();
    private int sequence;
    private long bytesRead;
    private long held;

    public PartitionState(Replica replica, Partition partition, long batch) {
        this.replica = replica;
        this.batch = batch;
        this.transaction = new Transaction(replica.store());
        this.timers = transaction.queue(
                KeySpace.TIMERS.start().sortableLong(partition.firstTimer()).toBytes());
        this.buffer = new RecordBuffer(transaction, partition.firstBuffered());
        this.clockTimers = transaction.queue(KeySpace.CLOCK_TIMERS
                .start()
                .sortableLong(partition.firstClockTimer().orElse(Watermark.END))
                .toBytes());
        this.held = partition.held();
    }

    /** The suffix of an operator that has one entry for each key. */
    public static byte[] noSuffix() {
        return NO_SUFFIX;
    }

    /** @param value must not be changed afterwards */
    public StateKey key(Object value) {
        return keys.computeIfAbsent(value, codec::key);
    }

    /** Completes a suffix so that it sorts after all earlier ones with the same start. */
    public byte[] appended(PackedWriter start) {
        return start.sortableLong(batch).fixedInt(sequence++).toBytes();
    }

    public @Nullable StateEntry get(StateKey key, byte[] suffix) {
        return read(dataKey(key, suffix));
    }

    public boolean contains(StateKey key, byte[] suffix) {
        return transaction.get(dataKey(key, suffix)) != null;
    }

    public void put(StateKey key, byte[] suffix, StateEntry entry) {
        transaction.put(dataKey(key, suffix), codec.encode(key, entry));
    }

    public void delete(StateKey key, byte[] suffix) {
        transaction.delete(dataKey(key, suffix));
    }

    /** The entries of a key from one suffix up to, but without, another. */
    public List<Row> range(StateKey key, byte[] from, byte[] to) {
        byte[] first = dataKey(key, from);
        List<Row> rows = new ArrayList<>();
        transaction
                .range(first, dataKey(key, to))
                .forEach((stored, value) -> rows.add(new Row(
                        key, Arrays.copyOfRange(stored, first.length - from.length, stored.length), decode(value))));
        return rows;
    }

    public void deleteRange(StateKey key, byte[] from, byte[] to) {
        transaction.range(dataKey(key, from), dataKey(key, to)).keySet().forEach(transaction::delete);
    }

    /** Whether an earlier batch has left a timer of any key for this time. */
    public boolean hadTimers(long time) {
        return transaction.hadAny(
                KeySpace.TIMERS.start().sortableLong(time).toBytes(),
                KeySpace.TIMERS.start().sortableLong(time + 1).toBytes());
    }

    public @Nullable StateEntry timer(long time, StateKey key, byte[] suffix) {
        return read(timerKey(time, key, suffix));
    }

    /** The timer fires after all records of its time. There is at most one for each time, key and suffix. */
    public void setTimer(long time, StateKey key, byte[] suffix, StateEntry entry) {
        transaction.put(timerKey(time, key, suffix), codec.encode(key, entry));
    }

    public void setTimer(long time, StateKey key) {
        setTimer(time, key, NO_SUFFIX, StateEntry.MARKER);
    }

    public void deleteTimer(long time, StateKey key) {
        transaction.delete(timerKey(time, key, NO_SUFFIX));
    }

    /** The timer fires by the clock. There is at most one for each time, key and suffix. */
    public void setClockTimer(long time, StateKey key, byte[] suffix, StateEntry entry) {
        transaction.put(clockTimerKey(time, key, suffix), codec.encode(key, entry));
    }

    public void deleteClockTimer(long time, StateKey key, byte[] suffix) {
        transaction.delete(clockTimerKey(time, key, suffix));
    }

    /** Keeps a record until the watermark has passed its position. */
    public void buffer(StateKey key, Event event) {
        buffer.add(hold(key, event));
    }

    /** Keeps many records, which is cheapest if they are sorted. */
    public void buffer(Collection<Keyed> records) {
        List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>(records.size());
        records.forEach(each -> entries.add(hold(each.key(), each.event())));
        buffer.addAll(entries);
    }

    private Map.Entry<byte[], byte[]> hold(StateKey key, Event event) {
        held++;
        Position at = event.position();
        PackedWriter start = KeySpace.BUFFER
                .start()
                .sortableLong(at.time())
                .fixedInt(at.rank())
                .sortableLong(at.sequence())
                .sortableLong(at.tie());
        return Map.entry(
                key.stored(start, appended(new PackedWriter())),
                codec.encode(key, new StateEntry(event.side(), event.value(), event.time())));
    }

    public @Nullable Pending firstTimer(int rank) {
        return firstOf(timers, rank);
    }

    /** The time of its position is by the clock. */
    public @Nullable Pending firstClockTimer(int rank) {
        return firstOf(clockTimers, rank);
    }

    private static @Nullable Pending firstOf(Transaction.Queue queue, int rank) {
        Map.Entry<byte[], byte[]> first = queue.peek();
        if (first == null) {
            return null;
        }
        PackedReader in = new PackedReader(first.getKey(), 1);
        Position position = new Position(in.sortableLong(), rank, Integer.toUnsignedLong(in.fixedInt()), 0);
        return new Pending(position, position.sequence(), first);
    }

    public @Nullable Pending firstBuffered() {
        Map.Entry<byte[], byte[]> first = buffer.peek();
        if (first == null) {
            return null;
        }
        PackedReader in = new PackedReader(first.getKey(), 1);
        Position position = new Position(in.sortableLong(), in.fixedInt(), in.sortableLong(), in.sortableLong());
        return new Pending(position, Integer.toUnsignedLong(in.fixedInt()), first);
    }

    /** Removes a timer or a buffered record. */
    public Row take(Pending pending) {
        if (KeySpace.BUFFER.contains(pending.stored().getKey())) {
            buffer.remove(pending.stored());
            held--;
        } else {
            transaction.delete(pending.stored().getKey());
        }
        return codec.row(pending.stored());
    }

    public void savepoint() {
        transaction.savepoint();
    }

    public void rollBack() {
        transaction.rollBack();
    }

    /** The classes that this batch has written. */
    public StateSchema schema() {
        return codec.schema();
    }

    /** Makes the changes durable. Nothing can be read or written afterwards. */
    public Partition commit() throws IOException {
        buffer.flush();
        long firstTimer = timeOf(firstTimer(0));
        long firstBuffered = timeOf(firstBuffered());
        Optional<Long> firstClockTimer = Optional.ofNullable(firstClockTimer(0)).map(PartitionState::timeOf);
        return new Partition(
                replica.commit(batch, transaction.changes()),
                firstTimer,
                firstBuffered,
                firstBuffered == Watermark.END ? 0 : Math.max(1, held),
                firstClockTimer);
    }

    private static long timeOf(@Nullable Pending pending) {
        return pending == null ? Watermark.END : pending.position().time();
    }

    private @Nullable StateEntry read(byte[] stored) {
        byte[] value = transaction.get(stored);
        return value == null ? null : decode(value);
    }

    private StateEntry decode(byte[] value) {
        bytesRead += value.length;
        return codec.entry(value);
    }

    /** The size of the entries that have been looked up so far. */
    public long bytesRead() {
        return bytesRead;
    }

    private static byte[] dataKey(StateKey key, byte[] suffix) {
        return key.stored(KeySpace.DATA.start(), suffix);
    }

    private static byte[] timerKey(long time, StateKey key, byte[] suffix) {
        return key.stored(KeySpace.TIMERS.start().sortableLong(time), suffix);
    }

    private static byte[] clockTimerKey(long time, StateKey key, byte[] suffix) {
        return key.stored(KeySpace.CLOCK_TIMERS.start().sortableLong(time), suffix);
    }

    @Override
    public void close() {
        transaction.close();
    }
}
