package io.akkord.stream;

import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.file.RecordType;
import io.akkord.bag.flow.Narrow;
import io.akkord.stream.clock.Ticks;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.task.LookupTables;
import io.akkord.stream.plan.Branch;
import io.akkord.stream.plan.Decoders;
import io.akkord.stream.plan.Head;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates streams from sources, and attaches to existing streams. This class is the entry point of the stream API and
 * is thread-safe. No record is read until you call {@link RecordStream#start}.
 *
 * <p>Methods with a {@code time} function use event time, which each record supplies. Methods that read a source
 * without such a function use processing time, so the wall clock closes windows and the stream cannot be rewound.
 *
 * <pre>{@code
 * record Order(String customer, Instant time, long cents) {}
 *
 * Streams.in(akkord).json(Folder.of("orders"), Order.class, Order::time)
 *     .filter(order -> order.cents() > 10_000)
 *     .start("large-orders", JsonFiles.in("large-orders"));
 * }</pre>
 */
public final class Streams {

    private final Session session;

    private Streams(Session session) {
        this.session = session;
    }

    /** Returns the entry point for streams that run in the given session. */
    public static Streams in(Session session) {
        return new Streams(session);
    }

    /**
     * Returns a stream of strings, each timestamped with the time at which it is read. Files are decoded with the same
     * rules as in bags, and all other sources are decoded as UTF-8.
     */
    public RecordStream<String> text(Source source) {
        return of(new Head.Read(source, new Decoders.Text(), Optional.empty()));
    }

    /**
     * Returns a stream that decodes each source record as JSON, with the same rules as in bags. A record that cannot be
     * decoded, including a Kafka tombstone, is a poison record. Poison records fail the stream unless
     * {@link StreamOptions#skippingPoison()} is set.
     *
     * @param type the class to decode into, typically a Java record
     * @param time extracts the event time from a decoded record, and must not return null
     */
    public <T> RecordStream<T> json(Source source, Class<T> type, Operation1<? super T, Instant> time) {
        return of(new Head.Read(source, new Decoders.Json(RecordType.of(type)), Optional.of(Untyped.of(time))));
    }

    /** Returns a stream of decoded JSON records, each timestamped with the time at which it is read. */
    public <T> RecordStream<T> json(Source source, Class<T> type) {
        return of(new Head.Read(source, new Decoders.Json(RecordType.of(type)), Optional.empty()));
    }

    /**
     * Returns a stream whose decoder receives the key, value, headers and timestamp of each source record. Exceptions
     * from the decoder are handled as described for {@link #read}.
     *
     * @param time extracts the event time from a decoded record, and must not return null
     */
    public <T> RecordStream<T> records(
            Source source, Operation1<SourceRecord, T> decoder, Operation1<? super T, Instant> time) {
        return of(new Head.Read(source, new Decoders.Whole(Untyped.of(decoder)), Optional.of(Untyped.of(time))));
    }

    /**
     * Returns a stream like {@link #records(Source, Operation1, Operation1)}, but timestamps each record with the time
     * at which it is read.
     */
    public <T> RecordStream<T> records(Source source, Operation1<SourceRecord, T> decoder) {
        return of(new Head.Read(source, new Decoders.Whole(Untyped.of(decoder)), Optional.empty()));
    }

    /**
     * Returns a stream that decodes the value of each source record with a custom decoder. If the decoder throws a
     * plain {@code IOException}, or fails to access a connection or a file, the batch is retried. Other exceptions mark
     * the record as a poison record.
     *
     * @param decoder converts the bytes of a value to a non-null record; receives null for a tombstone
     * @param time extracts the event time from a decoded record, and must not return null
     */
    public <T> RecordStream<T> read(Source source, Operation1<byte[], T> decoder, Operation1<? super T, Instant> time) {
        return of(new Head.Read(source, new Decoders.Own(Untyped.of(decoder)), Optional.of(Untyped.of(time))));
    }

    /**
     * Returns a stream of timestamps at a fixed interval, starting from the present. The timestamps are multiples of
     * the interval since the Unix epoch. Ticks that fall into a pause are emitted when the stream resumes.
     */
    public RecordStream<Instant> ticks(Duration every) {
        return read(new Ticks(Millis.of("the time between ticks", every, 1)), Ticks::decode, Narrow::itself);
    }

    private <T> RecordStream<T> of(Head head) {
        return new RecordStream<>(session, List.of(new Branch(head, List.of())));
    }

    /**
     * Returns a handle for the stream with the given name, which any program may have started. This method does not
     * check that the stream exists.
     */
    public StreamHandle attach(String name) {
        return new StreamHandle(session, name);
    }

    /**
     * Computes a map and publishes it for {@link RecordStream#lookUp}, replacing any map with the same name. Streams
     * switch atomically from the old map to the new map. If the task fails, this method throws and the old map remains
     * published. Do not replace the same table from several callers concurrently.
     */
    public void replaceLookupTable(String name, Task<? extends Map<?, ?>> table) {
        LookupTables.replace(session, name, table);
    }
}
