package io.akkord.core.await;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Schedule;
import io.akkord.api.Task;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.StoredCron;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.compiler.ValueEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The recorded state of a graph that is a schedule: its times, policies and work, and how far its runs have come. Only events change it.
 */
public final class ScheduleState {
    /** What each run is submitted with fits into one message. */
    public static final int MOST_BYTES = 128 * 1024;

    /** A smaller setback of the clock only delays the next run, since the clocks of coordinators always differ a little. */
    public static final long SETBACK_MILLIS = 60_000;

    private final WaitingRuns waiting = new WaitingRuns();
    private final PassedTimes passed = new PassedTimes();
    private final DroppedRuns dropped = new DroppedRuns();

    /** Has no policies, which are recorded separately. */
    private @Nullable Schedule times;

    private Schedule.Overlap overlap = Schedule.Overlap.ALLOW;
    private long catchUpMillis;
    private byte[] run = {};

    /** When the run was due that started last; 0 before the first. */
    private long lastMillis;

    private long nextMillis = Long.MAX_VALUE;
    private boolean submitting;
    private String refusal = "";

    /** Other times count from now on; with the same ones a run that was missed is still made up for. */
    public void set(Schedule other, byte[] work, long wallMillis) {
        if (!other.equals(times)) {
            times = other;
            nextMillis =
                    passed.isEmpty() ? times().after(Math.max(wallMillis, lastMillis)) : firstOpenAfter(wallMillis);
        }
        run = work;
    }

    public void setPolicies(Schedule.Overlap policy, long windowMillis) {
        overlap = policy;
        catchUpMillis = windowMillis;
    }

    /** A run becomes due and starts in one step. */
    public void due(long dueMillis) {
        lastMillis = dueMillis;
        nextMillis = times().after(dueMillis);
        submitting = true;
    }

    /** Consecutive scheduled times have come, and their runs wait for their start. */
    public void queue(long[] dueMillis, boolean isCatchUp, long wallMillis) {
        long last = dueMillis[dueMillis.length - 1];
        notePassedBeforeUpgrade();
        waiting.add(dueMillis, !isCatchUp, wallMillis);
        passed.add(dueMillis[0], last, times());
        nextMillis = firstOpenAfter(last);
    }

    public void request(long request, long[] dueMillis, long wallMillis) {
        waiting.request(request, dueMillis, wallMillis);
    }

    public void start(long dueMillis, long wallMillis) {
        notePassedBeforeUpgrade();
        waiting.start(dueMillis, wallMillis);
        lastMillis = dueMillis;
        submitting = true;
    }

    public void submitted(String refused) {
        submitting = false;
        refusal = refused;
    }

    public void drop(DropCause cause, long count, long firstDueMillis, long lastDueMillis) {
        dropped.add(cause, count, lastDueMillis);
        if (cause == DropCause.OVERLAP) {
            waiting.removeRegular(firstDueMillis, lastDueMillis);
        } else if (cause == DropCause.MISSED || cause == DropCause.LIMIT) {
            nextMillis = firstOpenAfter(lastDueMillis);
        }
    }

    /** The clock was set back. Runs that wait for a time in the future are given up, and their times come again. */
    public void rewind(long wallMillis) {
        notePassedBeforeUpgrade();
        Arrays.stream(waiting.after(wallMillis)).findFirst().ifPresent(passed::forgetFrom);
        waiting.removeAfter(wallMillis);
        nextMillis = firstOpenAfter(wallMillis);
    }

    /** Of the runs that started by {@link #due}, only the last one is known. The names of the others keep them from running again. */
    private void notePassedBeforeUpgrade() {
        if (passed.isEmpty() && lastMillis > 0) {
            passed.add(lastMillis, lastMillis, times());
        }
    }

    private long firstOpenAfter(long millis) {
        long time = passed.firstOpenAfter(millis, times());
        return time == lastMillis ? passed.firstOpenAfter(time, times()) : time;
    }

    public boolean isSet() {
        return times != null;
    }

    /** Requires that the graph is a schedule. */
    public ScheduleTimes times() {
        return new ScheduleTimes(Objects.requireNonNull(times));
    }

    public boolean has(Schedule other, byte[] work) {
        return other.equals(times) && Arrays.equals(run, work);
    }

    public Schedule.Overlap overlap() {
        return overlap;
    }

    /** The catch-up window, or 0 if only the latest missed run starts. */
    public long catchUpMillis() {
        return catchUpMillis;
    }

    /** The encoded segment of each run. */
    public byte[] run() {
        return run;
    }

    public WaitingRuns waiting() {
        return waiting;
    }

    public long droppedRuns() {
        return dropped.total();
    }

    /** When the run was due that started last. */
    public Optional<Long> previous() {
        return lastMillis == 0 ? Optional.empty() : Optional.of(lastMillis);
    }

    /** When the run was due that is still to be submitted. */
    public Optional<Long> submitting() {
        return submitting ? Optional.of(lastMillis) : Optional.empty();
    }

    /** The first scheduled time that has neither become due nor been dropped. */
    public long nextMillis() {
        return nextMillis;
    }

    /** When another run is due, once the one before is submitted; {@link Long#MAX_VALUE} until then. */
    public long nextDueMillis() {
        return submitting ? Long.MAX_VALUE : nextMillis;
    }

    /** The end of the range that begins at {@link #nextMillis} and whose scheduled times have all come without being handled. */
    public long overdueUntil(long wallMillis) {
        return Math.min(wallMillis, passed.openUntil(nextMillis));
    }

    /** Whether the schedule has followed a clock that was ahead of this time, so that it would now leave runs out. */
    public boolean isAheadOf(long wallMillis) {
        long horizon = wallMillis + SETBACK_MILLIS;
        return isSet() && (firstOpenAfter(horizon) < nextMillis || waiting.after(horizon).length > 0);
    }

    /** For people; empty if the graph is no schedule. */
    public Optional<String> status() {
        return Optional.ofNullable(times)
                .map(known -> "a schedule, \"" + known.cron() + "\" in zone " + known.zone() + policies()
                        + ": its next run is due at " + Instant.ofEpochMilli(nextMillis)
                        + (refusal.isEmpty() ? "" : "; the last one was refused: " + refusal)
                        + (overlap == Schedule.Overlap.ALLOW ? "" : waiting.status(lastMillis))
                        + dropped.status());
    }

    private String policies() {
        return (overlap == Schedule.Overlap.ALLOW ? "" : ", overlap " + overlap)
                + (catchUpMillis == 0 ? "" : ", catch-up " + Duration.ofMillis(catchUpMillis));
    }

    public void writeTo(PackedWriter out) {
        out.oneByte(times == null ? 0 : 1);
        if (times != null) {
            out.text(StoredCron.write(times.cron(), times.zone()))
                    .text(times.zone().getId())
                    .bytes(run);
            out.signed(lastMillis)
                    .signed(nextMillis)
                    .oneByte(submitting ? 1 : 0)
                    .text(refusal);
        }
    }

    public void readFrom(PackedReader in) {
        if (in.oneByte() == 1) {
            String cron = in.text();
            ZoneId zone = ZoneId.of(in.text());
            times = new Schedule(StoredCron.read(cron, zone), zone);
            run = in.bytes();
            lastMillis = in.signed();
            nextMillis = in.signed();
            submitting = in.oneByte() == 1;
            refusal = in.text();
        }
    }

    /** Writes the policies, and the runs that wait, have passed or were dropped. */
    public void writeRestTo(PackedWriter out) {
        if (isSet()) {
            waiting.writeTo(out.text(overlap.name()).unsigned(catchUpMillis));
            passed.writeTo(out);
            dropped.writeTo(out);
        }
    }

    public void readRestFrom(PackedReader in) {
        if (isSet()) {
            setPolicies(Schedule.Overlap.valueOf(in.text()), in.unsigned());
            waiting.readFrom(in);
            passed.readFrom(in);
            dropped.readFrom(in);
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
