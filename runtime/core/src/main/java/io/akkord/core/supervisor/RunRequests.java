package io.akkord.core.supervisor;

import io.akkord.api.GraphRejectedException;
import io.akkord.core.await.WaitingRuns;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.time.Instant;
import java.util.Arrays;

/**
 * Decides on triggers and backfills. Each method returns the due times of the requested runs, or throws a {@link
 * GraphRejectedException}. A repeated request records nothing, also after a restart.
 */
public final class RunRequests {
    private final GraphView state;
    private final Recorder recorder;

    RunRequests(GraphView state, Recorder recorder) {
        this.state = state;
        this.recorder = recorder;
    }

    public long[] trigger(long request, String by, long wallMillis) {
        requireSchedule();
        WaitingRuns waiting = state.schedule().waiting();
        long[] due = {waiting.ofRequest(request).orElseGet(() -> waiting.ofTrigger(wallMillis))};
        return queue(new GraphEvent.RunsRequested(request, due, by, wallMillis));
    }

    public long[] backfill(long request, long fromMillis, long toMillis, String by, long wallMillis) {
        requireSchedule();
        require(fromMillis > 0, "a backfill must start after " + Instant.EPOCH + "; choose a later start");
        String range = "from " + Instant.ofEpochMilli(fromMillis) + " to " + Instant.ofEpochMilli(toMillis);
        long[] due = state.schedule()
                .times()
                .between(fromMillis, toMillis)
                .limit(WaitingRuns.MOST + 1)
                .toArray();
        require(due.length > 0, "the schedule has no time " + range + "; choose a range that contains one");
        require(
                due[due.length - 1] <= wallMillis,
                "the backfill " + range + " includes runs that are not due yet; end it at "
                        + Instant.ofEpochMilli(wallMillis) + " or earlier");
        require(
                due.length <= WaitingRuns.MOST,
                "the backfill " + range + " has more than " + WaitingRuns.MOST
                        + " runs, which is the limit; divide it into shorter ranges");
        return queue(new GraphEvent.RunsRequested(request, due, by, wallMillis));
    }

    private void requireSchedule() {

        require(state.schedule().isSet(), "the graph is not a schedule; give the name that Session.schedule was given");
    }

    private long[] queue(GraphEvent.RunsRequested runs) {
        WaitingRuns waiting = state.schedule().waiting();
        if (waiting.ofRequest(runs.request()).isEmpty()) {
            require(!state.isEnded(), "the schedule was cancelled; schedule it again");
            require(state.pause().isEmpty(), "the schedule is paused; resume it first");
            long added = Arrays.stream(runs.dueMillis())
                    .filter(due -> !waiting.contains(due))
                    .count();
            require(
                    waiting.size() + added <= WaitingRuns.MOST,
                    waiting.size() + " runs of the schedule are waiting, and " + added
                            + " more would exceed the limit of " + WaitingRuns.MOST
                            + "; repeat the request when some have started");
            recorder.record(runs);
        }
        return runs.dueMillis();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new GraphRejectedException(otherwise);
        }
    }
}
