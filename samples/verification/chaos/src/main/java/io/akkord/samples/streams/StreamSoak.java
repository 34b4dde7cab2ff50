package io.akkord.samples.streams;

import io.akkord.TestSession;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.samples.clicks.Clicks;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;

/** The code of streams as it is, on the inline runtime and a virtual clock, through the faults that a seed draws. For one thread. */
final class StreamSoak {

    private static final String NAME = "day";
    private static final int QUARTERS = 4;
    private static final int LONGEST_CALM_MILLIS = 30_000;
    private static final int ONE_TASK_DIES_IN = 100;

    /** The streams and the supervisors would warn of each injected fault. */
    private static final Logger STREAMS = Logger.getLogger("io.akkord.stream");

    private static final String SUPERVISORS = "io.akkord.execution.inline";

    /** What the runtime holds. */
    record Level(int graphs, long tasks, long heapBytes) {}

    /** @param levels the most graphs and tasks in each quarter of the time, and the heap at its end */
    record Outcome(StreamStatus end, long wrong, long restarts, long repeats, List<Level> levels) {}

    private final TestSession session;
    private final Day day;
    private final Ledger ledger;
    private final SplittableRandom dice;
    private long restarts;

    private StreamSoak(TestSession session, Day day, Ledger ledger) {
        this.session = session;
        this.day = day;
        this.ledger = ledger;
        this.dice = new SplittableRandom(~day.seed());
    }

    static Outcome run(long seed, long clicks, Duration length) {
        muteWarnings(true);
        try (TestSession session = TestSession.start()) {
            Day day = new Day(seed, clicks, session.now().toEpochMilli(), length.toMillis());
            try (Ledger ledger = new Ledger(day)) {
                return new StreamSoak(session, day, ledger).soak();
            }
        } finally {
            muteWarnings(false);
        }
    }

    private static void muteWarnings(boolean mutes) {
        STREAMS.setFilter(mutes ? warning -> false : null);
        if (LoggerFactory.getLogger(SUPERVISORS) instanceof ch.qos.logback.classic.Logger log) {
            log.setLevel(mutes ? ch.qos.logback.classic.Level.ERROR : null);
        }
    }

    private Outcome soak() {
        session.killWorkerIn(key -> dice.nextInt(ONE_TASK_DIES_IN) == 0);
        StreamHandle stream = start(options());
        List<Level> levels = new ArrayList<>();
        for (int quarter = 1; quarter <= QUARTERS; quarter++) {
            levels.add(passUntil(day.beginMillis() + day.lengthMillis() * quarter / QUARTERS, stream));
        }
        ledger.mend();
        StreamStatus end = start(options().untilEnd()).await();
        return new Outcome(end, ledger.wrong(end), restarts, ledger.repeats(), levels);
    }

    private Level passUntil(long millis, StreamHandle stream) {
        int graphs = 0;
        long tasks = 0;
        while (session.now().toEpochMilli() < millis) {
            calm();
            List<GraphStatus> kept = Results.await(session.graphs());
            graphs = Math.max(graphs, kept.size());
            tasks = Math.max(tasks, kept.stream().mapToLong(GraphStatus::tasks).sum());
            disturb(stream);
        }
        ManagementFactory.getMemoryMXBean().gc();
        return new Level(
                graphs,
                tasks,
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }

    private void calm() {
        session.advance(Duration.ofMillis(dice.nextInt(LONGEST_CALM_MILLIS)));
    }

    private void disturb(StreamHandle stream) {
        int fault = dice.nextInt(4);
        if (fault == 0) {
            stream.pause();
            calm();
        } else if (fault == 1) {
            ledger.breakOnce();
        }
        if (fault == 2 || stream.status().state() != StreamStatus.State.RUNNING) {
            restarts++;
            start(options());
        }
    }

    /** Each start has another pace and parallelism. */
    private StreamOptions options() {
        return StreamOptions.DEFAULT
                .withMaxOutOfOrderness(Day.DISORDER)
                .withIdleness(Day.DAY)
                .droppingLate()
                .usingWatermarks()
                .skippingPoison()
                .withParallelism(dice.nextInt(1, 4))
                .every(Duration.ofMillis(dice.nextInt(100, 1_000)));
    }

    private StreamHandle start(StreamOptions options) {
        return Clicks.sums(session, day, Day.WINDOW).start(NAME, ledger.sink(), options);
    }
}
