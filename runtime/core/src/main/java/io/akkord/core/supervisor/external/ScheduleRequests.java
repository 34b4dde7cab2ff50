package io.akkord.core.supervisor.external;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Schedule;
import io.akkord.core.packed.PackedWriter;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.host.GraphContext;
import io.akkord.core.supervisor.requests.HeldReplies;
import io.akkord.core.supervisor.waits.RunRequests;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Takes the requests by which clients set a schedule, trigger it and backfill it. */
record ScheduleRequests(GraphContext graph, HeldReplies replies) {

    /** Returns false for any other command. */
    boolean take(GraphCommand command) {
        if (command instanceof GraphCommand.SetSchedule set) {
            replies.acknowledgeUnless(
                    set(() -> new Schedule(set.cron(), ZoneId.of(set.zone())), set.run()), set.replyTo());
        } else if (command instanceof GraphCommand.SetScheduleWithPolicies set) {
            replies.acknowledgeUnless(set(() -> scheduleOf(set), set.run()), set.replyTo());
        } else if (command instanceof GraphCommand.TriggerRun run) {
            answer(run.replyTo(), requests -> requests.trigger(run.request(), run.by(), graph.wallMillis()));
        } else if (command instanceof GraphCommand.BackfillRuns runs) {
            answer(
                    runs.replyTo(),
                    requests -> requests.backfill(
                            runs.request(), runs.fromMillis(), runs.toMillis(), runs.by(), graph.wallMillis()));
        } else {
            return false;
        }
        return true;
    }

    private static Schedule scheduleOf(GraphCommand.SetScheduleWithPolicies set) {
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
            long[] dueMillis = request.apply(graph.scheduler().runs().requests());
            replies.sendAfterCommit(
                    client,
                    new ClientReply.ResultInline(
                            new PackedWriter().longs(dueMillis).toBytes()));
        } catch (GraphRejectedException refused) {
            replies.acknowledgeUnless(Optional.of(String.valueOf(refused.getMessage())), client);
        }
    }
}
