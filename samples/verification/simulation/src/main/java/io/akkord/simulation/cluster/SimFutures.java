package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.graph.TaskNames;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.FailureOrigin;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.TaskResult;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.engine.SimRandom;
import java.util.Optional;

/** A client that changes its mind: cancels and retries futures of an open graph, and wants all that it cancelled in the end. */
final class SimFutures {
    private static final int MOST_CHANGES = 40;

    private final World world;

    /** Its own, so that other schedules stay as they are. */
    private final SimRandom dice;

    private int changesLeft = MOST_CHANGES;

    SimFutures(World world) {
        this.world = world;

        this.dice = new SimRandom(~world.plan().seed());
    }

    void start() {
        world.time().after(dice.nanos(30 * SimRandom.MILLI), () -> {
            if (changesLeft-- > 0) {
                Optional.ofNullable(world.truth()).ifPresent(state -> change(state.view()));
                start();
            }
        });
    }

    private void change(GraphView state) {
        int[] outputs = state.graph().outputs();
        if (outputs.length == 0) {
            return;
        }
        String name = TaskNames.ofNumber(outputs[dice.between(0, outputs.length - 1)]);
        boolean cancels = dice.chance(0.5);
        world.requests()
                .ask(
                        client -> cancels
                                ? new GraphCommand.CancelTask(name, client)
                                : new GraphCommand.RetryTask(name, client),
                        reply -> checkSkipped(state));
        if (cancels) {
            world.requests().ask(client -> new GraphCommand.GetResult(name, client), reply -> checkResult(name, reply));
        }
    }

    private void checkResult(String name, ClientReply reply) {
        if (reply instanceof ClientReply.ResultCancelled) {
            TaskResult committed = new GraphScheduler(
                            world.journal().replay(), world.plan().settings())
                    .results()
                    .find(name);
            require(
                    Invariant.COMMITTED_BEFORE_TOLD,
                    committed instanceof TaskResult.Cancelled,
                    () -> "a client is told of a cancellation, while the journal says " + committed);
        }
    }

    private static void checkSkipped(GraphView state) {
        for (int output : state.graph().outputs()) {
            require(
                    Invariant.NO_TASK_IS_LOST,
                    state.halt(output) == 0 || FailureOrigin.of(state, output).isPresent(),
                    () -> "output " + output + " is skipped, and nothing holds it up");
        }
    }

    /** Makes no further changes, because the seal follows. */
    void wantAll(GraphScheduler scheduler) {
        changesLeft = 0;
        for (int task = 0; task < scheduler.taskCount(); task++) {
            String name = TaskNames.ofNumber(task);
            if (scheduler.results().find(name) instanceof TaskResult.Cancelled) {
                world.requests().ask(client -> new GraphCommand.RetryTask(name, client));
            }
        }
    }
}
