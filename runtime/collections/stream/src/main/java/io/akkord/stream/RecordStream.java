package io.akkord.stream;

import io.akkord.api.GraphId;
import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.bag.value.Pair;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.operator.Processing;
import io.akkord.stream.internal.plan.Branch;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.plan.Step;
import io.akkord.stream.internal.round.Takeover;
import io.akkord.stream.process.SideOutput;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes an unbounded sequence of records, each of which has an event time. Create a stream with {@link Streams},
 * add transformations, and run it with {@link #start(String, Sink)}. No record is read before the stream is started.
 *
 * <p>Instances are immutable and thread-safe. Functions run on the workers and must be deterministic, because a batch
 * may be computed again after a failure.
 *
 * <pre>{@code
 * Streams.in(akkord).text(Folder.of("logs"))
 *     .filter(line -> line.contains("ERROR"))
 *     .map(String::strip)
 *     .start("errors", JsonFiles.in("errors"));
 * }</pre>
 *
 * @param <T> the type of the records
 */
public final class RecordStream<T> {

    private final Session session;
    private final List<Branch> branches;

    RecordStream(Session session, List<Branch> branches) {
        this.session = session;
        this.branches = branches;
    }

    /**
     * Returns a stream with the result of applying a function to each record. Each result keeps the event time of its
     * input record.
     *
     * <p>The function runs in the task that produced its input, without a shuffle, and may be called again for the same
     * record after a failure. A record that makes the function throw is a poison record, which fails the stream unless
     * {@link StreamOptions#skippingPoison()} is set.
     *
     * @param function a deterministic function, whose side effects are not covered by the exactly-once guarantee
     * @see #flatMap
     * @see KeyedStream#mapWithState
     */
    public <R> RecordStream<R> map(Operation1<? super T, ? extends R> function) {
        return then(new Step.Mapping(Untyped.of(function)));
    }

    /**
     * Returns a stream with only the records for which the predicate returns true.
     *
     * <p>The function runs in the task that produced its input, without a shuffle, and may be called again for the same
     * record after a failure. A record that makes the function throw is a poison record, which fails the stream unless
     * {@link StreamOptions#skippingPoison()} is set.
     *
     * @param test a deterministic predicate, which must not return null
     */
    public RecordStream<T> filter(Operation1<? super T, Boolean> test) {
        return then(new Step.Filtering(Untyped.of(test)));
    }

    /**
     * Returns a stream in which each record is replaced by zero or more records. The new records keep the event time of
     * their input record.
     *
     * <p>The function runs in the task that produced its input, without a shuffle, and may be called again for the same
     * record after a failure. A record that makes the function throw is a poison record, which fails the stream unless
     * {@link StreamOptions#skippingPoison()} is set.
     *
     * <pre>{@code
     * RecordStream<String> words = Streams.in(akkord).text(Folder.of("books"))
     *     .flatMap(line -> List.of(line.split(" ")));
     * }</pre>
     *
     * @param function returns the replacement records, or an empty iterable to drop the record; must not return null
     */
    public <R> RecordStream<R> flatMap(Operation1<? super T, ? extends Iterable<? extends R>> function) {
        return then(new Step.Expanding(Untyped.of(function)));
    }

    /**
     * Pairs each record with a value from a {@linkplain Session#publish published} map, or with an empty
     * {@code Optional} if the map lacks the key. The stream reloads the map about every 10 seconds, and waits if the
     * map is no longer published. Use {@link Streams#replaceLookupTable} to replace the map without interrupting the
     * stream.
     *
     * <p>The lookup needs no shuffle and ignores event time. The key must equal a key of the map, so an {@code Integer}
     * does not find a {@code Long}. The compiler cannot check the value type {@code V} against the published map.
     *
     * @param published the name of the published map
     * @param key extracts the lookup key from a record
     * @see KeyedStream#joinLatest
     */
    public <V> RecordStream<Pair<T, Optional<V>>> lookUp(String published, Operation1<? super T, ?> key) {
        return then(new Step.Lookup(published, Untyped.of(key)));
    }

    /**
     * Returns a stream with all records of this stream and the other stream, including duplicates.
     *
     * <p>Each record keeps its event time, and the union needs neither state nor a shuffle. Kafka Streams calls this
     * operation {@code merge}.
     *
     * @param other a stream from the same source or from different sources
     */
    public RecordStream<T> union(RecordStream<? extends T> other) {
        return new RecordStream<>(
                session,
                Stream.concat(branches.stream(), other.branches.stream()).toList());
    }

    /**
     * Groups the records by key, which makes windows, joins and other stateful operations available.
     *
     * <p>The keyed operator that follows shuffles its input, so that one task holds all state of a key. Tumbling and
     * sliding windows reduce the values of each task before the shuffle. Equal integers are the same key regardless
     * of their width. A deployment that changes the key function is rejected without
     * {@link StreamOptions#acceptingKeyChange}.
     *
     * @param key returns a non-null string, number, enum or time, or a record or list of those types
     * @see StreamOptions#withParallelism
     */
    public <K> KeyedStream<K, T> keyBy(Operation1<? super T, ? extends K> key) {
        return new KeyedStream<>(this, key, "", false);
    }

    /**
     * Presents the records of each window as a table that can be queried with SQL. This method requires the
     * {@code akkord-table} dependency.
     *
     * <p>The table is named {@code records} and has the additional columns {@code window_start} and {@code window_end}.
     * The query for a window runs in a single task, and a failing query fails the stream. Timestamps that are more
     * precise than microseconds are rejected.
     *
     * <pre>{@code
     * record Click(Instant time, long cents) {}
     *
     * Streams.in(akkord).json(Folder.of("clicks"), Click.class, Click::time)
     *     .toTable(Windows.tumbling(Duration.ofMinutes(1)), Click.class)
     *     .sql("select median(cents) from records", Double.class)
     *     .start("medians", JsonFiles.in("medians"), StreamOptions.DEFAULT.untilEnd());
     * }</pre>
     *
     * @param windows determines which records are queried together
     * @param type the class of the records, whose components become the table's columns
     */
    public WindowTables toTable(Windows windows, Class<? extends Record> type) {
        return new WindowTables(session, this, windows, type);
    }

    /**
     * Returns a side output of the process function that produced this stream. Use {@link StreamOptions#withSink} to
     * write the side output to a sink.
     *
     * @param output the side output to which the process function emits, matched by its name
     * @throws IllegalStateException if this stream was not returned directly by {@link KeyedStream#process}
     */
    public <S> RecordStream<S> sideOutput(SideOutput<S> output) {
        Branch first = branches.getFirst();
        if (branches.size() > 1
                || first.steps().size() > 1
                || !(first.head() instanceof Head.Operate keyed
                        && keyed.operator().unordered() instanceof Processing)) {
            throw new IllegalStateException(
                    "only a process function has side outputs; call sideOutput on the stream that process has returned");
        }
        return from(first.head()).output(output.name());
    }

    /**
     * Starts or resumes the stream with the default options. See {@link #start(String, Sink, StreamOptions)}.
     *
     * @param name identifies the stream; 1 to 64 letters, digits, dashes and underscores
     * @param sink receives the records of this stream
     * @return a handle for monitoring and controlling the stream
     * @throws IllegalArgumentException if the name is invalid
     */
    public StreamHandle start(String name, Sink<? super T> sink) {
        return start(name, sink, StreamOptions.DEFAULT);
    }

    /**
     * Starts the stream and returns without waiting for its results. On a cluster, the stream keeps running after this
     * program exits. In a local session, the stream runs only while the session is open.
     *
     * <p>If a stream with this name is running, paused or failed, that stream continues from its stored offsets and
     * state with the new functions, sinks and options. Calling this method again is therefore the way to resume after a
     * restart and to deploy changed code.
     *
     * <p>The Kafka, database and file sinks write each batch exactly once, even if processes are killed. Errors during
     * processing are reported by {@link StreamHandle#status()} and {@link StreamHandle#await()}.
     *
     * <pre>{@code
     * Streams.in(akkord).text(Folder.of("logs"))
     *     .start("archive", JsonFiles.in("archive"), StreamOptions.DEFAULT.availableNow())
     *     .await();
     * }</pre>
     *
     * @param name identifies the stream; 1 to 64 letters, digits, dashes and underscores
     * @param sink receives the records of this stream
     * @param options the complete options for this deployment, derived from {@link StreamOptions#DEFAULT}
     * @return a handle for monitoring and controlling the stream
     * @throws io.akkord.stream.value.StreamException if the stored offsets or state are incompatible with this program,
     *     if the options do not say what happens to late records,
     *     if the stream has finished and has unread input, or if a file or Delta Lake sink would get the updates of a
     *     window without their timing; the existing stream is left unchanged
     * @throws IllegalArgumentException if the name is invalid
     */
    public StreamHandle start(String name, Sink<? super T> sink, StreamOptions options) {
        StreamHandle handle = new StreamHandle(session, name);
        Pipeline pipeline = options.pipeline(target("", sink));
        handle.calls().run("the start", series -> Takeover.by(series, pipeline).start());
        return handle;
    }

    /**
     * Deploys this program under the name of an existing stream, and reprocesses the input from an earlier event time.
     * A finished stream can be rewound too.
     *
     * <p>The stream discards its state, resets its counts to zero, and rereads enough input to complete every window
     * that ends after the given time. Sinks treat the repeated results as new records, so one that only
     * appends, such as a folder or a topic without compaction, must be empty.
     *
     * <p>A stream with session windows or other per-key state rereads its input from the beginning. Because the state
     * is recomputed, a rewind can deploy a changed key or value type, which {@code start} rejects. This method blocks
     * until the rewind is recorded, but does not wait for the reprocessing.
     *
     * @param name identifies the stream; 1 to 64 letters, digits, dashes and underscores
     * @param time the event time from which results are emitted again
     * @param sink receives the records of this stream
     * @param options the complete options for this deployment, derived from {@link StreamOptions#DEFAULT}
     * @return a handle for monitoring and controlling the stream
     * @throws io.akkord.stream.value.StreamException if the stream has not reached that time, uses processing time, or
     *     needs records that a source no longer has; the existing stream is left unchanged
     * @throws IllegalArgumentException if the name is invalid
     * @see StreamHandle#rewind
     */
    public StreamHandle rewind(String name, Instant time, Sink<? super T> sink, StreamOptions options) {
        return rewind(name, time, options.pipeline(target("", sink)), false);
    }

    /**
     * Rewinds like {@link #rewind}, even into a sink that keeps the earlier results beside the new ones.
     *
     * @param name identifies the stream
     * @param time the event time from which results are emitted again
     * @param sink receives the records of this stream
     * @param options the complete options for this deployment
     * @return a handle for monitoring and controlling the stream
     */
    public StreamHandle rewindAcceptingDuplicates(
            String name, Instant time, Sink<? super T> sink, StreamOptions options) {
        return rewind(name, time, options.pipeline(target("", sink)), true);
    }

    private StreamHandle rewind(String name, Instant time, Pipeline pipeline, boolean acceptsDuplicates) {
        StreamHandle handle = new StreamHandle(session, name);
        String round = handle.calls()
                .change(
                        "the rewind",
                        series -> Takeover.by(series, pipeline)
                                .rewind(time, acceptsDuplicates)
                                .value());
        handle.calls().awaitPrepared(new GraphId(round));
        return handle;
    }

    Pipeline.Target target(String name, Sink<? super T> sink) {
        return new Pipeline.Target(new Job.Output(name, Untyped.sink(sink)), branches);
    }

    /** Picks one output from the results of a process function. */
    <R> RecordStream<R> output(String name) {
        return then(new Step.Expanding(Untyped.of(new Processing.Select(name))));
    }

    private <R> RecordStream<R> then(Step step) {
        return new RecordStream<>(
                session, branches.stream().map(branch -> branch.then(step)).toList());
    }

    List<Head.Input> inputs(int side, Operation1<? super T, ?> key, Operation1<? super T, ?> value) {
        return branches.stream()
                .map(branch -> new Head.Input(branch, side, Untyped.of(key), Untyped.of(value)))
                .toList();
    }

    <R> RecordStream<R> from(Head head) {
        return new RecordStream<>(session, List.of(new Branch(head, List.of())));
    }
}
