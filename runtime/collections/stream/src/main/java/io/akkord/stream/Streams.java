package io.akkord.stream;

import io.akkord.api.Experimental;
import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.internal.file.RecordType;
import io.akkord.bag.internal.flow.Narrow;
import io.akkord.bag.value.FileBytes;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.file.WholeFiles;
import io.akkord.stream.internal.clock.Ticks;
import io.akkord.stream.internal.plan.Branch;
import io.akkord.stream.internal.plan.Decoders;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.task.LookupTables;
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
     *
     * <p>Each non-blank line of a file is one record. A Kafka tombstone is a poison record, so use {@link #read} for
     * topics that contain tombstones.
     *
     * <p>The stream uses processing time: the wall clock closes its windows, and it cannot be rewound.
     *
     * @param source the input, such as a Kafka {@code Topic} or a {@link io.akkord.stream.file.Folder}
     */
    public RecordStream<String> text(Source source) {
        return of(new Head.Read(source, new Decoders.Text(), Optional.empty()));
    }

    /**
     * Returns a stream that decodes each source record as JSON, with the same rules as in bags. A record that cannot be
     * decoded, including a Kafka tombstone, is a poison record. Poison records fail the stream unless
     * {@link StreamOptions#skippingPoison()} is set.
     *
     * <p>By default, an event time more than one hour ahead of the clock also makes a record a poison record. This
     * example reads event times that are stored as epoch milliseconds:
     *
     * <pre>{@code
     * record Click(String user, long millis) {}
     *
     * RecordStream<Click> clicks = Streams.in(akkord)
     *     .json(Folder.of("clicks"), Click.class, click -> Instant.ofEpochMilli(click.millis()));
     * }</pre>
     *
     * @param source the input, such as a Kafka {@code Topic} or a {@link io.akkord.stream.file.Folder}
     * @param type the class to decode into, typically a Java record
     * @param time extracts the event time from a decoded record, and must not return null
     * @see StreamOptions#withMaxOutOfOrderness
     */
    public <T> RecordStream<T> json(Source source, Class<T> type, Operation1<? super T, Instant> time) {
        return of(new Head.Read(source, new Decoders.Json(RecordType.of(type)), Optional.of(Untyped.of(time))));
    }

    /**
     * Returns a stream of decoded JSON records, each timestamped with the time at which it is read.
     *
     * <p>The stream uses processing time: the wall clock closes its windows, and it cannot be rewound.
     *
     * @param source the input, such as a Kafka {@code Topic} or a {@link io.akkord.stream.file.Folder}
     * @param type the class to decode into, typically a Java record
     */
    public <T> RecordStream<T> json(Source source, Class<T> type) {
        return of(new Head.Read(source, new Decoders.Json(RecordType.of(type)), Optional.empty()));
    }

    /**
     * Returns a stream whose decoder receives the key, value, headers and timestamp of each source record. Exceptions
     * from the decoder are handled as described for {@link #read}.
     *
     * <pre>{@code
     * record Change(byte[] key, byte[] value, Instant time) {}
     *
     * RecordStream<Change> changes = Streams.in(akkord).records(
     *     Topic.of("localhost:9092", "users"),
     *     read -> new Change(read.key(), read.value(), read.timestamp().orElseThrow()),
     *     Change::time);
     * }</pre>
     *
     * @param source the input, such as a Kafka {@code Topic} or a {@link io.akkord.stream.file.Folder}
     * @param decoder converts a source record to a non-null record; the value of a Kafka tombstone is null
     * @param time extracts the event time from a decoded record, and must not return null
     */
    public <T> RecordStream<T> records(
            Source source, Operation1<SourceRecord, T> decoder, Operation1<? super T, Instant> time) {
        return of(new Head.Read(source, new Decoders.Whole(Untyped.of(decoder)), Optional.of(Untyped.of(time))));
    }

    /**
     * Returns a stream like {@link #records(Source, Operation1, Operation1)}, but timestamps each record with the time
     * at which it is read.
     *
     * <p>The stream uses processing time: the wall clock closes its windows, and it cannot be rewound.
     *
     * @param source the input, such as a Kafka {@code Topic} or a {@link io.akkord.stream.file.Folder}
     * @param decoder converts a source record to a non-null record; the value of a Kafka tombstone is null
     */
    public <T> RecordStream<T> records(Source source, Operation1<SourceRecord, T> decoder) {
        return of(new Head.Read(source, new Decoders.Whole(Untyped.of(decoder)), Optional.empty()));
    }

    /**
     * Returns a stream that decodes the value of each source record with a custom decoder. If the decoder throws a
     * plain {@code IOException}, or fails to access a connection or a file, the batch is retried. Other exceptions mark
     * the record as a poison record.
     *
     * <p>The decoder must return a type that Akkord can serialize, so convert generated Avro or Protobuf classes to
     * your own Java records inside the decoder.
     *
     * @param source the input, such as a Kafka {@code Topic} or a {@link io.akkord.stream.file.Folder}
     * @param decoder converts the bytes of a value to a non-null record; receives null for a tombstone
     * @param time extracts the event time from a decoded record, and must not return null
     */
    public <T> RecordStream<T> read(Source source, Operation1<byte[], T> decoder, Operation1<? super T, Instant> time) {
        return of(new Head.Read(source, new Decoders.Own(Untyped.of(decoder)), Optional.of(Untyped.of(time))));
    }

    /**
     * Returns a stream with the path or URL and the bytes of each file, timestamped with the time at which it is read.
     *
     * <p>The stream uses processing time: the wall clock closes its windows, and it cannot be rewound. For event time,
     * pass the source to {@link #records(Source, Operation1, Operation1)} or {@link #read}.
     *
     * @param source the files, as returned by {@link io.akkord.stream.file.Folder#wholeFiles}
     */
    @Experimental
    public RecordStream<FileBytes> files(WholeFiles source) {
        return records(source, Decoders::file);
    }

    /**
     * Returns a stream of timestamps at a fixed interval, starting from the present. The timestamps are multiples of
     * the interval since the Unix epoch. Ticks that fall into a pause are emitted when the stream resumes.
     *
     * @param every the time between ticks, in whole milliseconds from 1 ms to 100 years
     * @return a stream in which each timestamp is also its own event time
     * @throws IllegalArgumentException if the interval is invalid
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
     *
     * @param name the name under which the stream was started
     * @throws IllegalArgumentException if the name does not consist of 1 to 64 letters, digits, dashes and underscores
     */
    public StreamHandle attach(String name) {
        return new StreamHandle(session, name);
    }

    /**
     * Computes a map and publishes it for {@link RecordStream#lookUp}, replacing any map with the same name. Streams
     * switch atomically from the old map to the new map. If the task fails, this method throws and the old map remains
     * published. Do not replace the same table from several callers concurrently.
     *
     * <p>Running streams use the new map within about 10 seconds. Results that were already emitted are not updated.
     *
     * @param name the name that streams pass to {@code lookUp}
     * @param table the task that computes the complete new map
     */
    public void replaceLookupTable(String name, Task<? extends Map<?, ?>> table) {
        LookupTables.replace(session, name, table);
    }
}
