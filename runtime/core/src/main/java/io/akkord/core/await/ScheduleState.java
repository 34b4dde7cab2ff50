package io.akkord.core.await;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Schedule;
import io.akkord.api.StandingGraphs;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.core.packed.PackedReader;
import io.akkord.core.packed.PackedWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The truth about a graph that is a schedule: its times, its work, and how far its runs have come. Changed by events only. */
public final class ScheduleState {

    /** What each run is submitted with fits into one message. */
    public static final int MOST_BYTES = 128 * 1024;

    private @Nullable Schedule times;
    private byte[] run = {};

    /** When the last run was due; 0 before the first. */
    private long lastMillis;

    private long nextMillis = Long.MAX_VALUE;
    private boolean submitting;
    private String refusal = "";

    /** Other times count from now on; with the same ones a run that was missed is still made up for. */
    public void set(Schedule other, byte[] work, long wallMillis) {
        if (!other.equals(times)) {
            times = other;
            nextMillis = next(Math.max(wallMillis, lastMillis));
        }
        run = work;
    }

    public void due(long dueMillis) {
        lastMillis = dueMillis;
        nextMillis = next(dueMillis);
        submitting = true;
    }

    public void submitted(String refused) {
        submitting = false;
        refusal = refused;
    }

    private long next(long afterMillis) {
        return Objects.requireNonNull(times)
                .next(Instant.ofEpochMilli(afterMillis))
                .toEpochMilli();
    }

    public boolean isSet() {
        return times != null;
    }

    public boolean has(Schedule other, byte[] work) {
        return other.equals(times) && Arrays.equals(run, work);
    }

    /** The encoded segment of each run. */
    public byte[] run() {
        return run;
    }

    /** When the run was due that is still to be submitted. */
    public Optional<Long> submitting() {
        return submitting ? Optional.of(lastMillis) : Optional.empty();
    }

    /** When another run is due, once the one before is submitted; {@link Long#MAX_VALUE} until then. */
    public long nextDueMillis() {
        return submitting ? Long.MAX_VALUE : nextMillis;
    }

    /** The time of the run that is to begin now: of those that were missed, the last. */
    public Optional<Long> dueAt(long nowMillis) {
        return times == null || nowMillis < nextDueMillis()
                ? Optional.empty()
                : Optional.of(Math.max(
                        nextMillis, times.last(Instant.ofEpochMilli(nowMillis)).toEpochMilli()));
    }

    /** For people; empty if the graph is no schedule. */
    public Optional<String> status() {
        return Optional.ofNullable(times)
                .map(known -> "a schedule, \"" + known.cron() + "\" in zone " + known.zone()
                        + ": its next run is due at " + Instant.ofEpochMilli(nextMillis)
                        + (refusal.isEmpty() ? "" : "; the last one was refused: " + refusal));
    }

    public void writeTo(PackedWriter out) {
        out.oneByte(times == null ? 0 : 1);
        if (times != null) {
            out.text(times.cron()).text(times.zone().getId()).bytes(run);
            out.signed(lastMillis)
                    .signed(nextMillis)
                    .oneByte(submitting ? 1 : 0)
                    .text(refusal);
        }
    }

    public void readFrom(PackedReader in) {
        if (in.oneByte() == 1) {
            times = new Schedule(in.text(), ZoneId.of(in.text()));
            run = in.bytes();
            lastMillis = in.signed();
            nextMillis = in.signed();
            submitting = in.oneByte() == 1;
            refusal = in.text();
        }
    }

    /**
     * What each run is submitted with.
     *
     * @throws GraphRejectedException if that is too large
     */
    public static byte[] compile(Function<Task<Instant>, Task<?>> run, ValueEncoder encoder) {
        byte[] segment = SegmentCodec.encode(new GraphCompiler(encoder, GraphOptions.DEFAULT)
                .extend(StandingGraphs.run(run).outputs()));
        if (segment.length > MOST_BYTES) {
            throw new GraphRejectedException("the tasks of a run take " + segment.length
                    + " bytes with their literals, and a schedule keeps at most " + MOST_BYTES
                    + "; let a flatMap return them, and publish large values");
        }
        return segment;
    }
}
