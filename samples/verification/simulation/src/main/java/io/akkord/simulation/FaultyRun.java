package io.akkord.simulation;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.StateInspector;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.worker.CoreInspector;
import io.akkord.simulation.check.Checks;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.cluster.FinalChecks;
import io.akkord.simulation.cluster.SimClient;
import io.akkord.simulation.cluster.SimCoordinator;
import io.akkord.simulation.cluster.SimFaults;
import io.akkord.simulation.cluster.SimSupervisor;
import io.akkord.simulation.cluster.SimWorker;
import io.akkord.simulation.cluster.World;
import io.akkord.simulation.engine.SeededRun;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.VirtualTime;
import io.akkord.simulation.scenario.CallingTasks;
import io.akkord.simulation.scenario.GrowingTasks;
import io.akkord.simulation.scenario.Scenario;
import io.akkord.simulation.scenario.SimGraph;
import io.akkord.simulation.workflow.Workflow;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Runs a small random graph through faults to its end and checks what must hold on the way. */
final class FaultyRun implements SeededRun {

    private static final int LEAST_SETTLED_SECONDS = 5;

    /** The supervisor of an ended graph resends its frames only every 16 seconds. */
    private static final int MOST_SETTLED_SECONDS = 60;

    private static final long MOST_STEPS = 50_000_000;
    private static final int SHOWN_TASKS = 40;

    private final World world;
    private long messagesToTheEnd;

    FaultyRun(Scenario scenario, World.Options options) {
        SimRandom dice = new SimRandom(scenario.plan().seed());
        this.world = World.alone(scenario.plan(), tasksOf(scenario, dice.split()), dice, options);
    }

    private static Tasks tasksOf(Scenario scenario, SimRandom dice) {
        long seed = scenario.plan().seed();
        return switch (scenario.segments()) {
            case Scenario.WORKFLOW -> new Workflow(seed, scenario.traits().runNanos());
            case Scenario.RETURNED -> GrowingTasks.of(SimGraph.of(scenario, dice), seed);
            case Scenario.CALLED -> CallingTasks.of(SimGraph.of(scenario, dice), seed);
            default -> SimGraph.of(scenario, dice);
        };
    }

    @Override
    public void run() {
        Checks.requireNoError(this::runChecked);
    }

    private void runChecked() {
        world.cluster().startCoordinator(0);
        for (int i = 0; i < world.plan().cluster().workers(); i++) {
            world.cluster().addWorker();
        }
        new SimClient(world).start();
        new SimFaults(world).start();
        world.outside().start();
        runUntilEnd();
        messagesToTheEnd = world.network().carried();
        if (!world.journal().isPruned()) {
            FinalChecks.checkEnd(world, Objects.requireNonNullElseGet(world.truth(), world.journal()::replay));
        }
        settle();
        world.outside().retire();
    }

    private void runUntilEnd() {
        for (long steps = 0; !hasEnded(); steps++) {
            long now = world.time().now();
            require(Invariant.GRAPH_ENDS, now < world.plan().deadline(), () -> "not ended in time");
            require(Invariant.GRAPH_ENDS, steps < MOST_STEPS, () -> "too many steps");
            world.time().step();
        }
    }

    /** The end is recorded, and the supervisor that recorded it has said so. */
    private boolean hasEnded() {
        SimCoordinator coordinator = world.coordinator();
        if (!world.hasEnded() || coordinator == null) {
            return false;
        }
        SimSupervisor supervisor = world.supervisor();
        return supervisor == null || supervisor.isIdle();
    }

    /**
     * Long enough after the end, and after everybody is back, nobody has anything of the graph; unless the supervisor was
     * struck twice just then.
     */
    private void settle() {
        int seconds = 0;
        while (seconds
                < (mustBeCleared() && FinalChecks.isAnyWorkerBusy(world)
                        ? MOST_SETTLED_SECONDS
                        : LEAST_SETTLED_SECONDS)) {
            world.requests().ask(GraphCommand.GetStatus::new);
            world.time().runFor(SimRandom.SECOND);
            seconds = world.isSettled() ? seconds + 1 : 0;
        }
        if (mustBeCleared()) {
            FinalChecks.checkNothingLeft(world);
        }
    }

    private boolean mustBeCleared() {
        return world.livesSinceEnd() <= 1 && !world.journal().isPruned();
    }

    @Override
    public List<GraphEvent> events() {
        return world.journal().events();
    }

    @Override
    public VirtualTime time() {
        return world.time();
    }

    /** Messages given to the network before the end was told. */
    long messagesToTheEnd() {
        return messagesToTheEnd;
    }

    Set<Class<?>> messageTypes() {
        return world.cluster().messages();
    }

    @Override
    public String describe() {
        StringBuilder text = new StringBuilder();
        GraphState truth = world.truth();
        if (truth != null) {
            StateInspector inspector = new StateInspector(truth);
            for (int task = 0; task < Math.min(SHOWN_TASKS, inspector.tasks()); task++) {
                text.append("\n  ").append(inspector.describe(task));
            }
        }
        for (SimWorker worker : world.liveWorkers()) {
            text.append("\n  ").append(worker).append(CoreInspector.waiting(worker.core(), World.GRAPH));
        }
        return text.append("\n  facts: ").append(world.journal().size()).toString();
    }
}
