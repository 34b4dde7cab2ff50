package io.akkord.simulation.cluster;

import io.akkord.api.Sharing;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.FaultKind;

/**
 * An operator who, in some runs with crashing workers, pauses the graph a few times, reassigns it and expedites its retries. It has dice of its
 * own, so that all other runs stay as they are.
 */
final class SimPauses {
    private static final int PAUSES = 3;
    private static final String BY = "somebody";

    private final World world;
    private final SimRandom dice;
    private boolean isOnCall;
    private int begun;

    SimPauses(World world) {
        this.world = world;
        this.dice = new SimRandom(world.plan().seed() * 0x9E3779B97F4A7C15L + 0x9A05EL);
    }

    void start() {
        isOnCall = world.plan().troubles().has(FaultKind.WORKER_CRASH) && dice.chance(0.15);
        if (isOnCall) {
            actLater();
        }
    }

    void retryScheduled() {
        if (isOnCall) {
            world.time()
                    .after(
                            dice.nanos(SimRandom.MILLI),
                            () -> world.requests().ask(client -> new GraphCommand.RetryNow(BY, client)));
        }
    }

    /** A request may be lost with its supervisor, so the operator goes by the journal. */
    private void actLater() {
        world.time().after(dice.nanos(dice.oneOf(100, 1_000, 6_000) * SimRandom.MILLI), () -> {
            if (world.hasEnded()) {
                return;
            }
            if (world.journal().rules().isPaused()) {
                world.requests().ask(client -> new GraphCommand.UnpauseGraph(BY, client));
            } else if (begun++ < PAUSES) {
                world.requests().ask(client -> new GraphCommand.PauseGraph(BY, "", client));
                if (begun == PAUSES) {
                    world.requests()
                            .ask(client -> new GraphCommand.ReassignGraph(
                                    Sharing.NONE.withPool("other").withPriority(1), BY, client));
                }
            }
            actLater();
        });
    }
}
