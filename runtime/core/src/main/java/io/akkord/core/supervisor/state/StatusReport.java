package io.akkord.core.supervisor.state;

import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.GraphStatus.State;
import io.akkord.api.Schedule;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.await.RunIds;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.graph.CodeComparison;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renders the state for people and clients. */
public final class StatusReport {

    private StatusReport() {}

    /** The status, with what there is to say of it; its epoch is 0 if there is nothing of the graph, or nothing any more. */
    public static GraphStatus of(GraphView state, GraphId id, int liveWorkers, Optional<String> message) {

        return new GraphStatus(
                id,
                stateOf(state),
                state.tasks().count(),
                state.counts().recorded(),
                state.workers().inFlight(),
                state.counts().failed(),
                state.counts().recomputed(),
                state.counts().attemptsLost(),
                state.isBegun() || state.isEnded() ? state.epoch() : 0,
                liveWorkers,
                message,
                withWork(withSharing(withRun(withSchedule(attributes(state), state), state), state), state, id));
    }

    private static Attributes withSharing(Attributes others, GraphView state) {
        if (!state.isSubmitted()) {
            return others;
        }
        Attributes all =
                state.pool().map(pool -> others.with(GraphStatus.POOL, pool)).orElse(others);
        all = state.priority() == 0 ? all : all.with(GraphStatus.PRIORITY, state.priority());
        return state.weight() == 1 ? all : all.with(GraphStatus.WEIGHT, state.weight());
    }

    private static Attributes withRun(Attributes others, GraphView state) {
        return state.inheritance().hasEarlierRuns()
                ? others.with(GraphStatus.RUN, state.inheritance().run())
                : others;
    }

    private static Attributes withWork(Attributes others, GraphView state, GraphId id) {
        if (state.schedule().isSet()) {
            try {
                return others.with(
                        AttributeKeys.WORK,
                        workOf(SegmentCodec.decode(state.schedule().run())));
            } catch (IllegalArgumentException malformed) {
                // Each run is refused with this reason.
                return others;
            }
        }
        return state.isSubmitted() && !state.inheritance().hasEarlierRuns() && RunIds.isRun(id)
                ? others.with(
                        AttributeKeys.WORK, workOf(state.submission().segments().getFirst()))
                : others;
    }

    private static String workOf(GraphSegment run) {
        return Long.toHexString(SubmissionHash.of(run).byInstructions() ^ CodeComparison.hash(run));
    }

    private static Attributes attributes(GraphView state) {
        if (state.pause().isPresent() && !state.isEnded()) {
            return Attributes.NONE.with(GraphStatus.PAUSED_SINCE, toSecond(state.pausedMillis()));
        }
        return RetryReport.longest(state)
                .map(task -> Attributes.NONE.with(GraphStatus.RETRYING_SINCE, toSecond(task.sinceMillis())))
                .orElse(Attributes.NONE);
    }

    private static Attributes withSchedule(Attributes others, GraphView state) {
        ScheduleState schedule = state.schedule();
        Attributes all =
                schedule.droppedRuns() == 0 ? others : others.with(Schedule.DROPPED_RUNS, schedule.droppedRuns());
        return schedule.isSet() && state.passivation().isPresent()
                ? all.with(AttributeKeys.PREVIOUS_DUE, toSecond(schedule.times().before(schedule.nextMillis())))
                : all;
    }

    static Instant toSecond(long millis) {
        return Instant.ofEpochSecond(millis / 1000);
    }

    /**
     * What the graph itself says, then what the caller knows of why it does not move, and then the signals that it has not read.
     * These are left out while it moves, as it may be about to read them.
     */
    public static Optional<String> message(GraphView state, Optional<String> waits) {
        return message(state, waits, Optional.empty());
    }

    /** As {@link #message(GraphView, Optional)}, with the steps that a cancellation has replaced. */
    public static Optional<String> message(GraphView state, Optional<String> waits, Optional<String> replaced) {
        Optional<String> cleaning = state.cleanUps()
                .cancellation()
                .filter(any -> !state.isEnded())
                .map(reason ->
                        "it was cancelled (" + reason + ") and is cleaning up, which akkord cancel --force would stop");
        Optional<String> unread =
                state.isEnded() || waits.isPresent() ? state.waits().unreadSignals() : Optional.empty();
        List<String> parts = new ArrayList<>();
        for (Optional<String> part : List.of(
                state.pause(),
                RetryReport.message(state),
                Optional.of(state.message()).filter(text -> !text.isEmpty()),
                cleaning,
                replaced,
                waits,
                unread,
                Optional.of(state.timeline().loss()).filter(text -> !text.isEmpty()))) {
            if (part.isPresent() && !parts.contains(part.get())) {
                parts.add(part.get());
            }
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts));
    }

    private static State stateOf(GraphView state) {
        if (state.outcome() != null) {
            return state.outcome();
        }
        if (!state.isSubmitted()) {
            return State.SUBMITTING;
        }
        return state.unfinished() == 0 && !state.isSealed() ? State.IDLE : State.RUNNING;
    }
}
