package io.akkord.stream;

import io.akkord.stream.connect.Sink;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.internal.plan.Rules;
import io.akkord.stream.internal.plan.TimeRules;
import io.akkord.stream.value.SetAside;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Configures a stream's parallelism, watermarks, error handling and additional sinks. Options are immutable, and each
 * method returns a modified copy. Durations must be whole milliseconds.
 *
 * <pre>{@code
 * StreamOptions options = StreamOptions.DEFAULT
 *     .withParallelism(8)
 *     .withMaxOutOfOrderness(Duration.ofSeconds(10))
 *     .skippingPoison()
 *     .withDeadLetterSink(JsonFiles.in("dead-letters"));
 * }</pre>
 */
public final class StreamOptions {

    /**
     * Holds the default options: a parallelism of 2, a batch interval of 200 ms, no out-of-orderness, and an idle
     * timeout of 30 seconds. The stream runs indefinitely, and fails on poison records and data loss.
     */
    public static final StreamOptions DEFAULT = new StreamOptions(
                    Settings.of(
                            new Rules(2, 200, 0, 30_000, 3_600_000, false, false, Optional.empty()), TimeRules.DEFAULT),
                    List.of())
            .with(draft -> draft.refusesRepeatedFiles = true);

    private static final int MAX_PARALLELISM = 256;

    /** The series of a sink contains its name, and databases store it in 100 characters. */
    private static final int MAX_SINK_NAME = 20;

    private final Settings settings;
    private final List<Pipeline.Target> sinks;

    private StreamOptions(Settings settings, List<Pipeline.Target> sinks) {
        this.settings = settings;
        this.sinks = sinks;
    }

    /**
     * Sets how many tasks share the reading and the keyed operators of each micro-batch. The default is 2. Each split,
     * such as a Kafka partition or a file, is read by one task, and one task writes to each sink. If an existing
     * stream is started with a different parallelism, its state is redistributed first.
     *
     * <p>The results do not depend on the parallelism. A topic with four partitions keeps at most four reading tasks
     * busy, and a higher parallelism cannot compensate for a slow sink.
     *
     * @param parallelism the number of tasks per step, which is also the number of state partitions per operator
     * @throws IllegalArgumentException if the parallelism is not between 1 and 256
     */
    public StreamOptions withParallelism(int parallelism) {
        if (parallelism < 1 || parallelism > MAX_PARALLELISM) {
            throw new IllegalArgumentException(
                    "the parallelism must be between 1 and " + MAX_PARALLELISM + ", but is " + parallelism);
        }
        return with(draft -> draft.lanes = parallelism);
    }

    /**
     * Same as {@link #withParallelism}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public StreamOptions withLanes(int lanes) {
        return withParallelism(lanes);
    }

    /**
     * Sets the interval between micro-batches while records are arriving. The default is 200 ms, and the minimum is 100
     * ms. A stream with a backlog does not wait for the interval.
     *
     * <p>A longer interval increases latency, but needs fewer journal commits and sink transactions. An idle stream
     * gradually polls its sources less often. Spark calls this setting the trigger interval.
     *
     * @param pause the batch interval, in whole milliseconds from 100 ms to 100 years
     * @throws IllegalArgumentException if the duration is out of range or has a fraction of a millisecond
     */
    public StreamOptions every(Duration pause) {
        return with(draft -> draft.everyMillis = Millis.of("the batch interval", pause, 100));
    }

    /**
     * Sets how far out of order the records within one split, such as a Kafka partition or a file, may arrive. The
     * default is zero.
     *
     * <p>The watermark stays this far behind the highest event time of the slowest split. A record is late if a
     * preceding record in its split is at least this far past the end of the record's window. A larger value drops
     * fewer records, but delays results.
     *
     * <p>For example, with 10 seconds, a window that ends at 09:01:00 closes when the slowest split reaches 09:01:10.
     * This option corresponds to {@code forBoundedOutOfOrderness} in Flink.
     *
     * @param allowed a span of event time, in whole milliseconds from zero to 100 years
     * @throws IllegalArgumentException if the duration is out of range or has a fraction of a millisecond
     * @see #withDeadLetterSink
     */
    public StreamOptions withMaxOutOfOrderness(Duration allowed) {
        return with(draft -> draft.latenessMillis = Millis.of("the maximum out-of-orderness", allowed, 0));
    }

    /**
     * Makes windows and joins count and leave out late records. {@link #withDeadLetterSink} does the same, and keeps
     * them. Without {@link #untilEnd()}, a window or join by event time needs one of these two options, or
     * {@link #failingOnLate()}, which this option replaces.
     *
     * @see StreamStatus#late()
     */
    public StreamOptions droppingLate() {
        return with(draft -> draft.late = TimeRules.Late.DROPPED);
    }

    /**
     * Makes a late record fail the stream, and so a record that would reach a stateful function out of order. Nothing
     * is lost: start the stream again with another option, or {@linkplain StreamHandle#resumeSkipping skip} the late
     * record. This option replaces {@link #droppingLate()}.
     */
    public StreamOptions failingOnLate() {
        return with(draft -> draft.late = TimeRules.Late.FAILS);
    }

    /**
     * Lets a running {@code reduce}, {@code mapWithState}, {@code process} and {@code joinLatest} get a record that is
     * behind the watermark, although they have already got later ones. Without {@link #untilEnd()}, these operators
     * need this option or {@link #failingOnLate()} if they follow event time.
     *
     * @see KeyedStream#inArrivalOrder()
     */
    public StreamOptions acceptingDisorder() {
        return with(draft -> draft.acceptsDisorder = true);
    }

    /**
     * Lets the wall clock advance the watermark, so that windows close and timers fire even when no records arrive. The
     * watermark of a split without unread records stays at most {@code lag} behind the clock. A record that takes
     * longer than {@code lag} to reach the source may be late. By default, the watermark follows the clock only for
     * records whose event time is the time of reading.
     *
     * @param lag the longest expected delivery delay, in whole milliseconds from zero to 100 years
     * @throws IllegalArgumentException if the duration is out of range or has a fraction of a millisecond
     * @see #withIdleness
     */
    public StreamOptions withMaxWatermarkLag(Duration lag) {
        return with(draft -> draft.maxLagMillis = Millis.of("the maximum watermark lag", lag, 0));
    }

    /**
     * Sets the idle timeout, which is the wall-clock time after which the watermark stops waiting for a split without
     * new records. The default is 30 seconds. The watermark always waits for splits with unread or blocked records, and
     * for unreachable sources.
     *
     * <p>A shorter timeout lets windows close sooner when one split is quiet, but that split's next records are more
     * likely to be late.
     *
     * @param silence the timeout, in whole milliseconds from zero to 100 years
     * @throws IllegalArgumentException if the duration is out of range or has a fraction of a millisecond
     * @see #withMaxWatermarkLag
     */
    public StreamOptions withIdleness(Duration silence) {
        return with(draft -> draft.idleMillis = Millis.of("the idle timeout", silence, 0));
    }

    /**
     * Sets how far the event time of a record may be ahead of the clock. A record that is further ahead is a poison
     * record. The default is one hour.
     *
     * <p>A rejected record is accepted if you rewind the stream after the record's time has passed.
     *
     * @param most the permitted lead over the wall clock, in whole milliseconds from zero to 100 years
     * @throws IllegalArgumentException if the duration is out of range or has a fraction of a millisecond
     */
    public StreamOptions withMaxClockSkew(Duration most) {
        return with(draft -> draft.aheadMillis = Millis.of("the maximum clock skew", most, 0));
    }

    /**
     * Lets an event time that is ahead of the wall clock advance the watermark, as simulated times must. By default it
     * does not, so that one fast clock cannot make the other records late.
     *
     * @see #withMaxClockSkew
     */
    public StreamOptions trustingClocks() {
        return with(draft -> draft.trustsClocks = true);
    }

    /**
     * Makes the stream read all available records, close all windows, and finish permanently. Use this option to
     * process a fixed input or to drain a running stream. This option replaces {@link #availableNow()}.
     *
     * <p>The input counts as complete, so windows close only at its end, and its order does not matter. A record can
     * only be late for a window that an earlier run has closed.
     *
     * <p>All pending timers fire before the stream finishes. Starting a finished stream again is rejected if its
     * sources have unread records, but a stream that uses event time can still be rewound.
     *
     * @see StreamHandle#await()
     */
    public StreamOptions untilEnd() {
        return with(draft -> {
            draft.ends = true;
            draft.availableNow = false;
        });
    }

    /**
     * Makes a stream with {@link #untilEnd()} advance its watermark while it reads, like an endless one. It then emits
     * results earlier and keeps less state, but records can be late. Use this option for large input that is sorted by
     * time, or to test how a program treats late records.
     */
    public StreamOptions usingWatermarks() {
        return with(draft -> draft.usesWatermarks = true);
    }

    /**
     * Makes the stream read all available records and then pause, keeping its open windows and state for the next
     * start. Use this option for periodic jobs. This option replaces {@link #untilEnd()}.
     *
     * <p>Windows that the watermark has not yet closed are emitted by a later run. This option corresponds to
     * {@code Trigger.AvailableNow} in Spark.
     *
     * @see StreamHandle#await()
     */
    public StreamOptions availableNow() {
        return with(draft -> {
            draft.ends = false;
            draft.availableNow = true;
        });
    }

    /**
     * Lets the stream continue with its state whenever a source has lost records, for example through Kafka retention.
     * Each loss is logged and counted. By default the stream fails, and you can accept the individual loss with
     * {@link StreamHandle#resumeAcceptingDataLoss}.
     */
    public StreamOptions acceptingDataLoss() {
        return with(draft -> draft.losses = Settings.Losses.ACCEPTED);
    }

    /**
     * Lets the stream read a renamed file as new input, and deliver a whole file again after it has changed.
     * By default the stream fails, because the records may be duplicates, and you can accept the individual case with
     * {@link StreamHandle#resumeAcceptingDataLoss}.
     */
    public StreamOptions acceptingRepeatedFiles() {
        return with(draft -> draft.refusesRepeatedFiles = false);
    }

    /**
     * Discards the stored offsets and state of sources and operators that are no longer in the program, and the
     * undelivered records of sinks that are no longer in it. Without this option, starting such a program is rejected.
     *
     * <p>Changing the size of a window or the interval of a join also requires this option, and the changed operator
     * starts with empty state.
     *
     * @see KeyedStream#withStateName
     */
    public StreamOptions droppingUnusedState() {
        return with(draft -> draft.dropsUnusedState = true);
    }

    /**
     * Lets operators keep their state although the code of their key functions has changed. Without this option,
     * starting such a program is rejected, because a key with another value starts with empty state. The acceptance
     * holds for one version of the key functions, so it can stay in the program.
     *
     * @param id the identifier that the rejection gives for the changed functions
     */
    public StreamOptions acceptingKeyChange(String id) {
        return with(draft -> draft.acceptedKeys = Optional.of(id));
    }

    /**
     * Adds a sink for another branch of the stream, such as a side output. Sources and keyed operators that several
     * branches share run only once. Each sink receives each batch once, but no transaction spans the sinks.
     *
     * <p>A sink that is added to an existing stream receives only subsequent records. A slow or unreachable sink falls
     * behind the others, up to the limit of {@link #withOutboxLimit}.
     *
     * <pre>{@code
     * RecordStream<String> lines = Streams.in(akkord).text(Folder.of("logs"));
     * RecordStream<String> errors = lines.filter(line -> line.contains("ERROR"));
     * lines.start("logs", JsonFiles.in("all"),
     *     StreamOptions.DEFAULT.withSink("errors", errors, JsonFiles.in("errors")));
     * }</pre>
     *
     * @param name identifies the sink across restarts; 1 to 20 letters, digits, dashes and underscores
     * @param records the branch to write
     * @param sink receives the records of the branch
     * @throws IllegalArgumentException if the name is invalid, or if another sink has the same name, ignoring case
     */
    public <T> StreamOptions withSink(String name, RecordStream<T> records, Sink<? super T> sink) {
        Pipeline.Target added = records.target("_" + Names.require("sink", name, MAX_SINK_NAME), sink);
        if (sinks.stream()
                .anyMatch(target ->
                        target.output().name().equalsIgnoreCase(added.output().name()))) {
            throw new IllegalArgumentException("there is already a sink named " + name + "; give each its own name");
        }
        return new StreamOptions(
                settings, Stream.concat(sinks.stream(), Stream.of(added)).toList());
    }

    /**
     * Makes the stream count and skip poison records instead of failing. A poison record cannot be decoded, makes a
     * function throw, has an event time too far in the future, or is rejected by a sink. Use {@link #withDeadLetterSink} to
     * keep the skipped records.
     *
     * <p>A failed connection does not make a record a poison record, and the batch is retried instead. An exception
     * from the reduce function of a window still fails the stream.
     *
     * @see StreamStatus#poison()
     */
    public StreamOptions skippingPoison() {
        return with(draft -> draft.skipsPoison = true);
    }

    /**
     * Sets a sink for late records and for the poison records that {@link #skippingPoison()} skips. Each dead letter is
     * a {@link SetAside} with the record's origin and the reason for dropping it. By default, dropped records are
     * counted but not kept.
     *
     * <p>A dead letter contains the original key, value and headers. Setting this sink does not enable skipping, so poison
     * records still fail the stream without {@link #skippingPoison()}.
     *
     * @param sink receives the dead letters, replacing any dead letter sink that was set before
     */
    public StreamOptions withDeadLetterSink(Sink<? super SetAside> sink) {
        return with(draft -> draft.aside = Optional.of(sink));
    }

    /**
     * Same as {@link #withDeadLetterSink}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public StreamOptions settingAside(Sink<? super SetAside> sink) {
        return withDeadLetterSink(sink);
    }

    /**
     * Sets how much output may wait for one sink that is slow or unreachable. Until a sink's backlog reaches either
     * limit, the stream keeps reading and the other sinks keep receiving their records. The defaults are 2,000 batches
     * and 256 MiB. The stream checks the limits between rounds, so the backlog can exceed them by the output of one round.
     *
     * @param batches the number of micro-batches with records for the sink
     * @param bytes the size of their records in the checkpoint store
     * @throws IllegalArgumentException if a limit is not positive
     */
    public StreamOptions withOutboxLimit(int batches, long bytes) {
        if (batches < 1 || bytes < 1) {
            throw new IllegalArgumentException("the outbox must hold at least 1 batch and 1 byte, but its limits are "
                    + batches + " and " + bytes);
        }
        return with(draft -> draft.outboxLimit = Optional.of(new Settings.OutboxLimit(batches, bytes)));
    }

    private StreamOptions with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        Rules rules = new Rules(
                draft.lanes,
                draft.everyMillis,
                draft.latenessMillis,
                draft.idleMillis,
                draft.aheadMillis,
                draft.ends,
                draft.skipsPoison,
                draft.aside);
        return new StreamOptions(
                new Settings(
                        rules,
                        draft.availableNow,
                        draft.maxLagMillis,
                        draft.losses,
                        draft.dropsUnusedState,
                        draft.outboxLimit,
                        Optional.empty(),
                        new TimeRules(draft.late, draft.acceptsDisorder, draft.trustsClocks, draft.usesWatermarks),
                        draft.acceptedKeys,
                        draft.refusesRepeatedFiles),
                sinks);
    }

    private final class Draft {
        final Rules rules = rules();
        boolean availableNow = settings.availableNow();
        long maxLagMillis = settings.maxLagMillis();
        Settings.Losses losses = settings.losses();
        boolean dropsUnusedState = settings.dropsUnusedState();
        Optional<Settings.OutboxLimit> outboxLimit = settings.outboxLimit();
        Optional<String> acceptedKeys = settings.acceptedKeys();
        boolean refusesRepeatedFiles = settings.refusesRepeatedFiles();
        TimeRules.Late late = settings.time().late();
        boolean acceptsDisorder = settings.time().acceptsDisorder();
        boolean trustsClocks = settings.time().trustsClocks();
        boolean usesWatermarks = settings.time().usesWatermarks();
        int lanes = rules.lanes();
        long everyMillis = rules.everyMillis();
        long latenessMillis = rules.latenessMillis();
        long idleMillis = rules.idleMillis();
        long aheadMillis = rules.aheadMillis();
        boolean ends = rules.ends();
        boolean skipsPoison = rules.skipsPoison();
        Optional<Sink<? super SetAside>> aside = rules.aside();
    }

    Rules rules() {
        return settings.rules();
    }

    Pipeline pipeline(Pipeline.Target main) {
        return new Pipeline(Stream.concat(Stream.of(main), sinks.stream()).toList(), settings);
    }
}
