package io.akkord.stream.internal.task;

import io.akkord.api.Operation4;
import io.akkord.api.Session;
import io.akkord.api.internal.RescheduleException;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.client.Clients;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.SourcePlan;
import io.akkord.stream.internal.source.SourceState;
import io.akkord.stream.internal.source.SourceSurvey;
import io.akkord.stream.internal.source.SourceUse;
import io.akkord.stream.internal.source.Watermarks;
import io.akkord.stream.internal.time.Watermark;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Waits until a batch is due and has something to do, and plans it. It waits by being rescheduled, which takes no slot and writes
 * nothing. It gets the receipt of the batch before the last, so one batch is read while another is written.
 *
 * @param sources by their ids
 * @param ending what follows when all available records are read
 */
public record PlanTask(
        Map<Integer, SourceUse> sources,
        Watermarks watermarks,
        Timing timing,
        BatchPlan.Ending ending,
        boolean acceptsLosses,
        List<String> tables,
        Numbering numbering,
        boolean refusesRepeatedFiles)
        implements Operation4<Integer, Offsets, Receipt, List<Map<?, ?>>, BatchPlan> {

    private static final long MAX_POLL_MILLIS = 1_000;

    /** A quiet stream polls after this fraction of the time for which it has been quiet. */
    private static final int BACKOFF_DIVISOR = 20;

    private static final int MAX_BACKOFF_INTERVALS = 15;
    private static final long MAX_BACKOFF_MILLIS = 3_000;

    private static final long MAX_OVERRUN_MILLIS = 10_000;

    /**
     * @param startMillis when the round began
     * @param waitMillis how long the round waits for work. After that it ends as soon as it would have to wait
     */
    public record Timing(long everyMillis, long outOfOrderMillis, long startMillis, long waitMillis) {}

    /** Compares the number of a batch with what the sinks have. */
    public interface Numbering {
        /** The start of each sink's series. */
        String series();

        /** Returns the plan with its final number. */
        BatchPlan checked(BatchPlan plan) throws Exception;
    }

    @Override
    public BatchPlan apply(Integer step, Offsets offsets, Receipt receipt, List<Map<?, ?>> loaded) throws Exception {
        String stream = ConnectorPoints.streamOf(numbering.series());
        if (step == 0 && timing.waitMillis() == 0) {
            // A program that has just been started may have other sources, sinks and settings files.
            Clients.release(stream);
        }
        return Clients.serving(
                stream, Duration.ofMillis(timing.everyMillis()), () -> plan(step, offsets, receipt, loaded));
    }

    private BatchPlan plan(int step, Offsets offsets, Receipt receipt, List<Map<?, ?>> loaded) throws Exception {
        Poll poll = new Poll(offsets, receipt, Session.current().now().toEpochMilli());
        if (step > 0 && offsets.pace().reason().isSkipped()) {
            return poll.unasked(offsets.pace().reason());
        }
        if (receipt.isOver()
                || receipt.phase() == Receipt.Phase.UNDELIVERED
                || (step > 0 && poll.now > timing.startMillis() + timing.waitMillis() + MAX_OVERRUN_MILLIS)) {
            return poll.unasked(BatchPlan.Reason.ROUND_OVER);
        }
        BatchPlan plan = poll.plan();
        if (plan.isSkipped()) {
            return plan;
        }
        if (loaded.size() == tables.size()) {
            return numbering.checked(plan);
        }
        boolean canLoad = LookupTables.missing(
                        RuntimeSession.of(Session.current()).unrecorded(), tables)
                .isEmpty();
        return canLoad ? poll.unasked(BatchPlan.Reason.NEEDS_TABLES) : poll.pause(MAX_POLL_MILLIS);
    }

    private final class Poll {
        final Offsets offsets;
        final Receipt receipt;
        final long now;

        Poll(Offsets offsets, Receipt receipt, long now) {
            this.offsets = offsets;
            this.receipt = receipt;
            this.now = now;
        }

        BatchPlan plan() throws IOException, RescheduleException {
            if (offsets.ending() != BatchPlan.Ending.NONE || receipt.phase() == Receipt.Phase.BEHIND) {
                return unasked(BatchPlan.Reason.WORK);
            }
            long every = ending == BatchPlan.Ending.NONE
                    ? timing.everyMillis()
                    : Math.min(timing.everyMillis(), MAX_POLL_MILLIS);
            long untilTick = every - Math.floorMod(now, every);
            Offsets.Pace pace = offsets.pace();
            if (!pace.isCatchingUp() && ending == BatchPlan.Ending.NONE && now / every == pace.batchMillis() / every) {
                return pause(untilTick);
            }
            Map<Integer, SourcePlan> surveyed = survey();
            BatchPlan plan = planned(BatchPlan.Reason.WORK, surveyed);
            if (hasWork(plan)) {
                return plan;
            }
            if (receipt.batches() < offsets.batches() && pace.reason() == BatchPlan.Reason.WORK && !isOver()) {
                return planned(BatchPlan.Reason.FOLLOW_UP, surveyed);
            }
            return pause(Math.max(untilTick, backoff(every, surveyed)));
        }

        /** Quiet streams poll at the same moments, so that the worker wakes once for all. None sleeps through a window's end. */
        long backoff(long every, Map<Integer, SourcePlan> surveyed) {
            long longest = Math.min(MAX_BACKOFF_MILLIS, MAX_BACKOFF_INTERVALS * every);
            long millis = Math.min(
                    (now - offsets.pace().batchMillis()) / BACKOFF_DIVISOR, longest - Math.floorMod(now, longest));
            Poll later = new Poll(offsets, receipt, now + millis);
            return later.hasWork(later.planned(BatchPlan.Reason.WORK, surveyed)) ? 0 : millis;
        }

        boolean isOver() {
            return timing.waitMillis() == 0 || now >= timing.startMillis() + timing.waitMillis();
        }

        BatchPlan pause(long millis) throws RescheduleException {
            if (isOver()) {
                return unasked(BatchPlan.Reason.ROUND_OVER);
            }
            throw new RescheduleException(Math.min(millis, timing.startMillis() + timing.waitMillis() - now));
        }

        BatchPlan unasked(BatchPlan.Reason reason) {
            return new BatchPlan(offsets.batches(), now, reason, offsets.ending(), timing.outOfOrderMillis(), Map.of());
        }

        BatchPlan planned(BatchPlan.Reason reason, Map<Integer, SourcePlan> surveyed) {
            BatchPlan plan = new BatchPlan(
                    offsets.batches(), now, reason, BatchPlan.Ending.NONE, timing.outOfOrderMillis(), surveyed);
            return ending != BatchPlan.Ending.NONE
                            && offsets.after(plan, Intake.NOTHING).mayEnd(ending)
                    ? new BatchPlan(plan.number(), now, reason, ending, plan.outOfOrderMillis(), surveyed)
                    : plan;
        }

        boolean hasWork(BatchPlan plan) {
            if (plan.ending() != BatchPlan.Ending.NONE
                    || plan.sources().entrySet().stream()
                            .anyMatch(own -> offsets.source(own.getKey()).isChangedBy(own.getValue(), now))) {
                return true;
            }
            Intake expected = watermarks.apply(offsets, plan, List.of());
            boolean isReceiptCurrent =
                    receipt.batches() == offsets.batches() || offsets.pace().reason() != BatchPlan.Reason.WORK;
            return (isReceiptCurrent && receipt.isDue(expected, now))
                    || sources.keySet().stream().anyMatch(source -> moves(source, expected.watermark(source)));
        }

        /** A watermark that follows the clock always moves, so it only causes a batch through an alarm. */
        boolean moves(int source, Watermark expected) {
            Watermark current = offsets.source(source).watermark();
            return watermarks.followsClock(source) ? expected.isIdle() != current.isIdle() : !expected.equals(current);
        }

        Map<Integer, SourcePlan> survey() throws IOException {
            SourceSurvey.Request request = new SourceSurvey.Request(
                    now,
                    watermarks.idleMillis(),
                    ending == BatchPlan.Ending.DRAIN,
                    acceptsLosses,
                    offsets.awaitsFirstSurvey(),
                    refusesRepeatedFiles);
            AtomicInteger ranks = new AtomicInteger(offsets.ranks());
            Map<Integer, SourcePlan> plans = new TreeMap<>();
            for (Map.Entry<Integer, SourceUse> source : sources.entrySet()) {
                SourceState known = offsets.source(source.getKey());
                long floor = known.watermark().time();
                try {
                    plans.put(source.getKey(), new SourceSurvey(source.getValue(), known, request).plan(ranks, floor));
                } catch (IOException e) {
                    plans.put(
                            source.getKey(),
                            new SourcePlan(
                                    List.of(),
                                    List.of(),
                                    List.of(),
                                    outage(source.getValue().source(), known, e),
                                    floor));
                }
            }
            return plans;
        }

        String outage(Source source, SourceState known, IOException failure) throws IOException {
            if (failure instanceof AccessDeniedException
                    || Thread.currentThread().isInterrupted()) {
                throw failure;
            }
            String text = source.name() + ": " + Outages.describe(failure);
            if (!known.isAway()) {
                StreamLog.warn("A stream waits for " + text);
            }
            return text;
        }
    }
}
