package io.akkord.core.supervisor;

import io.akkord.core.allocation.Want;
import io.akkord.core.load.RunTimes;
import io.akkord.core.supervisor.state.GraphView;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Estimates run times for the allocator from hints, from the graph's own completions and from those of earlier graphs. */
public final class TaskSizes {
    /** Thousands of workflows may start before the first one has ended, and their bodies mostly wait. */
    private static final long WORKFLOW_MICROS = 2_000;

    private static final int SAMPLED_TASKS = 64;
    private static final Duration LONGEST = Duration.ofDays(365);

    private final GraphView state;
    private final SchedulerSettings settings;
    private final RunTimes shared;
    private final Map<Integer, Optional<RunTimes.Estimate>> earlier = new HashMap<>();
    private int[] published;

    public TaskSizes(GraphView state, SchedulerSettings settings, RunTimes shared) {
        this.state = state;
        this.settings = settings;
        this.shared = shared;
        this.published = new int[state.graph().operationCount()];
        Arrays.setAll(published, state.costs()::samples);
    }

    /** Shares what the graph has learned since the last call, and takes in what the others have. */
    public void exchange() {
        earlier.clear();
        published = Arrays.copyOf(published, state.graph().operationCount());
        for (int operation = 0; operation < published.length; operation++) {
            int samples = state.costs().samples(operation);
            if (samples > published[operation]) {
                shared.learn(
                        RunTimes.key(state.graph(), operation),
                        state.costs().runMicros(operation, 0),
                        samples - published[operation]);
                published[operation] = samples;
            }
        }
    }

    /** Returns the expected run time, or 0 if nothing is known. */
    public long micros(int task) {
        Optional<Duration> hint = state.graph().options(task).expectedRun();
        if (hint.isPresent()) {
            return (hint.get().compareTo(LONGEST) > 0 ? LONGEST : hint.get()).toNanos() / 1_000;
        }
        int operation = state.graph().operationRow(task);
        long own = state.costs().runMicros(operation, -1);
        return own >= 0
                ? own
                : earlier(operation).map(RunTimes.Estimate::meanMicros).orElse(0L);
    }

    /** Returns how much of a grant a task uses up. */
    public int size(int task, Rationing rationing) {
        long micros = rationing == Rationing.QUOTA ? Long.MAX_VALUE : boundMicros(task, rationing);
        return micros >= settings.horizonMicros() / 2
                ? Want.WHOLE
                : (int) Math.max(1, Math.min(micros, 2 * micros(task)) * Want.WHOLE / settings.horizonMicros());
    }

    /** Whether the graph's tasks take less than a tenth of the horizon on average. */
    public boolean areQuick() {
        long mean = state.costs().overallMicros();
        return (mean >= 0 ? mean : boundMicros(0, Rationing.CONTENDED)) < settings.horizonMicros() / 10;
    }

    /** Returns a time that the task is unlikely to exceed. */
    private long boundMicros(int task, Rationing rationing) {
        int operation = state.graph().operationRow(task);
        if (state.graph().options(task).expectedRun().isPresent()) {
            return micros(task);
        }
        long own = state.costs().peakMicros(operation);
        if (state.costs().samples(operation) >= RunTimes.RELIABLE_SAMPLES) {
            return own;
        }
        return rationing == Rationing.BESIDE_RESERVE
                ? Long.MAX_VALUE
                : Math.max(
                        own,
                        earlier(operation)
                                .filter(RunTimes.Estimate::isReliable)
                                .map(RunTimes.Estimate::peakMicros)
                                .orElse(
                                        state.graph().operationAt(operation).isWorkflow()
                                                ? WORKFLOW_MICROS
                                                : Long.MAX_VALUE));
    }

    /** Estimates the run time of the unfinished tasks from a sample. */
    public long remainingMicros() {
        int step = 1 + state.tasks().count() / SAMPLED_TASKS;
        double sum = 0;
        int sampled = 0;
        for (int task = 0; task < state.tasks().count(); task += step) {
            if (!state.tasks().isFinal(task)) {
                sum += (double) micros(task);
                sampled++;
            }
        }
        return (long) ((sampled > 0 ? sum / sampled : Math.max(0, state.costs().overallMicros())) * state.unfinished());
    }

    private Optional<RunTimes.Estimate> earlier(int operation) {
        return earlier.computeIfAbsent(operation, any -> shared.of(RunTimes.key(state.graph(), operation)));
    }
}
