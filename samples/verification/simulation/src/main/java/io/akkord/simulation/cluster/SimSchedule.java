package io.akkord.simulation.cluster;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Schedule;
import io.akkord.core.await.DropCause;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.workflow.TimeRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The owner of a schedule, and its runs. Half of the owners use policies, triggers and backfills. It has dice of its own. */
final class SimSchedule {
    /** What a schedule may warn of. Its runs are never refused, and the clock is never set back far. */
    static final List<String> WARNINGS = List.of(
            DropCause.MISSED.text(),
            DropCause.OVERLAP.text(),
            "drops the runs that were waiting",
            "cannot tell whether");

    private record Run(long dueMillis, long endNanos) {}

    private final World world;
    private final SimRandom dice;
    private final boolean usesPolicies;
    private final Map<GraphId, Run> runs = new HashMap<>();
    private long requests;

    SimSchedule(World world) {
        this.world = world;
        this.dice = new SimRandom(world.plan().seed() * 0x9E3779B97F4A7C15L + 0x5C4EDL);
        this.usesPolicies = dice.chance(0.5);
    }

    void set(String cron) {
        byte[] work = {1};
        if (!usesPolicies) {
            world.requests()
                    .ask(client -> new GraphCommand.SetSchedule(cron, "Z", Schedule.Overlap.ALLOW, 0, work, client));
            return;
        }
        Schedule.Overlap overlap = dice.oneOf(List.of(Schedule.Overlap.values()));
        long catchUp = dice.oneOf(0, 10_000);
        world.requests().ask(client -> new GraphCommand.SetSchedule(cron, "Z", overlap, catchUp, work, client));
        // Some requests are repetitions.
        long request = dice.chance(0.7) ? ++requests : requests;
        long now = world.time().wallMillis();
        boolean isTrigger = request % 2 == 0;
        world.requests()
                .ask(client -> isTrigger
                        ? new GraphCommand.TriggerRun(request, "somebody", client)
                        : new GraphCommand.BackfillRuns(request, now - 9_000, now - 2_000, "somebody", client));
    }

    /** Answers in the name of a run, or returns nothing if the command is not one that a schedule sends. */
    Optional<ClientReply> answer(GraphId id, GraphCommand command) {
        if (command instanceof GraphCommand.SubmitGraph submit) {
            if (world.seams().submitsRuns()) {
                rules().runSubmitted(submit.life());
            }
            runs.putIfAbsent(id, new Run(submit.life(), world.time().now() + dice.nanos(3 * SimRandom.SECOND)));
            return Optional.of(new ClientReply.Accepted(status(id, GraphStatus.State.RUNNING)));
        }
        Run run = runs.get(id);
        if (run == null) {
            return Optional.empty();
        }
        if (command instanceof GraphCommand.RequestCancel) {
            runs.put(
                    id,
                    new Run(
                            run.dueMillis(),
                            Math.min(run.endNanos(), world.time().now() + SimRandom.SECOND)));
        }
        boolean hasEnded = run.endNanos() <= world.time().now();
        if (hasEnded) {
            rules().runEnded(run.dueMillis());
        }
        GraphStatus status = status(id, hasEnded ? GraphStatus.State.COMPLETED : GraphStatus.State.RUNNING);
        return Optional.of(dice.chance(0.1) ? new ClientReply.Damaged("unreadable") : new ClientReply.Status(status));
    }

    private TimeRules rules() {
        return Objects.requireNonNull(world.workflow()).times();
    }

    private static GraphStatus status(GraphId id, GraphStatus.State state) {
        return new GraphStatus(id, state, 1, 0, 0, 0, 0, 0, 1, 0, Optional.empty());
    }
}
