package io.akkord.core.supervisor.host;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Schedule;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.Deadlines;
import io.akkord.core.supervisor.RunRequests;
import io.akkord.core.supervisor.state.GraphView;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Takes the requests by which clients set a schedule, trigger it and backfill it. A request for runs is answered when its first run
 * exists, so that the client can wait for the result, or as soon as that run is known to be held up.
 */
final class ScheduleRequests implements Deadlines {
    private record Request(Recipient<ClientReply> client, long[] dueMillis) {}

    private final GraphContext graph;
    private final HeldReplies replies;
    private final PreviousRunWatch previousRun;
    private final List<Request> unanswered = new ArrayList<>();

    ScheduleRequests(GraphContext graph, HeldReplies replies) {
        this.graph = graph;
        this.replies = replies;
        this.previousRun = new PreviousRunWatch(graph);
    }

    void take(GraphCommand.OfSchedule command) {
        switch (command) {
            case GraphCommand.SetSchedule set ->
                replies.acknowledgeUnless(set(() -> scheduleOf(set), set.run()), set.replyTo());
            case GraphCommand.TriggerRun run ->
                answer(run.replyTo(), requests -> requests.trigger(run.request(), run.by(), graph.wallMillis()));
            case GraphCommand.BackfillRuns runs ->
                answer(
                        runs.replyTo(),
                        requests -> requests.backfill(
                                runs.request(), runs.fromMillis(), runs.toMillis(), runs.by(), graph.wallMillis()));
        }
    }

    private static Schedule scheduleOf(GraphCommand.SetSchedule set) {
        Schedule schedule = new Schedule(set.cron(), ZoneId.of(set.zone())).withOverlap(set.overlap());
        return set.catchUpMillis() == 0 ? schedule : schedule.withCatchUp(Duration.ofMillis(set.catchUpMillis()));
    }

    private Optional<String> set(Supplier<Schedule> schedule, byte[] run) {
        try {
            return graph.scheduler().runs().set(schedule.get(), run, graph.wallMillis());
        } catch (IllegalArgumentException | DateTimeException unknown) {
            return Optional.of("the coordinator cannot read the schedule: " + unknown.getMessage());
        }
    }

    private void answer(Recipient<ClientReply> client, Function<RunRequests, long[]> request) {
        try {
            unanswered.add(
                    new Request(client, request.apply(graph.scheduler().runs().requests())));
            graph.requestDecision();
            if (graph.state().isEnded()) {
                answerSettled();
            }
        } catch (GraphRejectedException refused) {
            replies.acknowledgeUnless(Optional.of(String.valueOf(refused.getMessage())), client);
        }
    }

    @Override
    public long nextDueMillis() {
        return previousRun.nextDueMillis();
    }

    @Override
    public void advance(long wallMillis) {
        previousRun.advance(wallMillis);
        answerSettled();
    }

    private void answerSettled() {
        for (Iterator<Request> each = unanswered.iterator(); each.hasNext(); ) {
            Request request = each.next();
            if (isSettled(request.dueMillis()[0])) {
                each.remove();
                byte[] times = new PackedWriter().longs(request.dueMillis()).toBytes();
                replies.sendAfterCommit(request.client(), new ClientReply.ResultInline(times));
            }
        }
    }

    private boolean isSettled(long dueMillis) {
        GraphView state = graph.state();
        boolean isUnderWay = state.schedule().waiting().contains(dueMillis)
                || state.schedule().submitting().equals(Optional.of(dueMillis));
        return !isUnderWay || previousRun.isHoldingUp() || state.pause().isPresent() || state.isEnded();
    }

    /** The end of the graph is recorded. */
    void end() {
        previousRun.stop();
        answerSettled();
        int waiting = graph.state().schedule().waiting().size();
        if (waiting > 0) {
            graph.warn("schedule " + graph.id() + " has ended and drops the runs that were waiting: " + waiting);
        }
    }
}
