package io.akkord.simulation;

import io.akkord.api.GraphOptions;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.simulation.check.Violation;
import io.akkord.simulation.cluster.World;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.ClusterSpec;
import io.akkord.simulation.scenario.FaultKind;
import io.akkord.simulation.scenario.FaultRates;
import io.akkord.simulation.scenario.GraphShape;
import io.akkord.simulation.scenario.Network;
import io.akkord.simulation.scenario.Network.Outcome;
import io.akkord.simulation.scenario.Plan;
import io.akkord.simulation.scenario.Plan.Weather;
import io.akkord.simulation.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One small graph on one cluster, run again and again: each time another single message is dropped, repeated or delayed.
 * Whatever the message is and wherever it comes, the graph must end with the same results.
 */
public final class Exhaustive {

    /** Ways to treat a message. */
    public static final int WAYS = 3;

    private static final int TASKS = 50;
    private static final int WORKERS = 3;
    private static final List<Outcome> FATES = List.of(Outcome.DROPPED, Outcome.TWICE, Outcome.LATE);

    /**
     * A run that did not end as it must.
     *
     * @param name of the case
     * @param message which message was treated, counted from 0
     * @param fate what became of it
     */
    public record Deviation(String name, long message, String fate, Violation violation) {}

    private final String name;
    private final Scenario scenario;
    private final long messages;
    private final Set<Class<?>> types;

    private Exhaustive(String name, Scenario scenario) {
        this.name = name;
        this.scenario = scenario;
        FaultyRun run = new FaultyRun(scenario, World.Options.ORDINARY);
        run.run();
        this.messages = run.messagesToTheEnd();
        this.types = run.messageTypes();
    }

    /**
     * The cases: one where nothing else goes wrong, and some where workers or supervisors crash, workers leave, or code is
     * upgraded, so that every type of message occurs.
     */
    public static List<Exhaustive> cases() {
        long often = 40 * SimRandom.MILLI;
        FaultRates supervisorsCrash = FaultRates.NONE.with(FaultKind.SUPERVISOR_CRASH, often);
        // No process crashes in time; code is upgraded only where some might, and if the seed says so.
        FaultRates upgrade = workersCrash(1000 * SimRandom.SECOND);
        return List.of(
                new Exhaustive("calm", scenario(1, FaultRates.NONE, 8)),
                new Exhaustive("stragglers", stragglers()),
                new Exhaustive("growing", growing(scenario(7, FaultRates.NONE, 8), Scenario.RETURNED)),
                new Exhaustive("calling", growing(scenario(5, FaultRates.NONE, 8), Scenario.CALLED)),
                new Exhaustive("limited", scenario(13, FaultRates.NONE, 8)),
                new Exhaustive("failures", scenario(5, FaultRates.NONE, 8, 0.1)),
                new Exhaustive("supervisor-crash", scenario(9, supervisorsCrash, 8)),
                new Exhaustive("worker-crash", scenario(3, workersCrash(often), 8)),
                new Exhaustive(
                        "lost-results", scenario(8, supervisorsCrash.with(FaultKind.RESULT_LOSS, often / 8), 100)),
                new Exhaustive("leaving", scenario(5, FaultRates.NONE.with(FaultKind.LEAVE, often), 8)),
                new Exhaustive("leaving-again", scenario(9, FaultRates.NONE.with(FaultKind.LEAVE, often), 8)),
                new Exhaustive("parting", scenario(6, FaultRates.NONE.with(FaultKind.PARTING, often), 8)),
                new Exhaustive("store-outage", scenario(2, FaultRates.NONE.with(FaultKind.STORE_OUTAGE, often / 8), 8)),
                new Exhaustive("crowded", scenario(1, FaultRates.NONE.with(FaultKind.NEIGHBOUR, often), 8)),
                new Exhaustive("upgrade", scenario(5, upgrade, 8)),
                new Exhaustive("workflow", growing(scenario(19, upgrade, 8), Scenario.WORKFLOW)));
    }

    private static FaultRates workersCrash(long mean) {
        return FaultRates.NONE.with(FaultKind.WORKER_CRASH, mean).withDeathsKnown();
    }

    /** Faults strike while the graph runs; the network is fine but for the one message. */
    private static Scenario scenario(long seed, FaultRates troubles, int inlineLimit) {
        return scenario(seed, troubles, inlineLimit, 0);
    }

    private static Scenario growing(Scenario drawn, int how) {
        return new Scenario(drawn.plan(), drawn.shape(), drawn.tasks(), how, drawn.traits());
    }

    /** Long tasks, and some that are copied. */
    private static Scenario stragglers() {
        Scenario.Traits traits = new Scenario.Traits(0.05, 0, 0, 0, 0.05, 300 * SimRandom.MILLI, 200);
        return scenario(8, FaultRates.NONE, 8, GraphOptions.DEFAULT.withSpeculation(1.5), traits);
    }

    private static Scenario scenario(long seed, FaultRates troubles, int inlineLimit, double failing) {
        Scenario.Traits traits = new Scenario.Traits(0.05, failing, 0, 0, 0.05, 5 * SimRandom.MILLI, 200);
        return scenario(seed, troubles, inlineLimit, GraphOptions.DEFAULT, traits);
    }

    private static Scenario scenario(
            long seed, FaultRates troubles, int inlineLimit, GraphOptions options, Scenario.Traits traits) {
        long faultsUntil = troubles.equals(FaultRates.NONE) ? 0 : 120 * SimRandom.MILLI;
        Plan plan = new Plan(
                seed,
                ClusterSpec.of(WORKERS, 2),
                options,
                new SchedulerSettings(8, 500_000, SimRandom.SECOND),
                65_536,
                inlineLimit,
                Weather.FINE,
                troubles,
                faultsUntil,
                faultsUntil + 120 * SimRandom.SECOND,
                false,
                Plan.Pace.LIVELY,
                Plan.Scrutiny.ALL);
        return new Scenario(plan, GraphShape.STENCIL, TASKS, 1, traits);
    }

    public String name() {
        return name;
    }

    /** Messages that the network carries until the graph has ended. */
    public long messages() {
        return messages;
    }

    /** Types of the messages that cores are told. */
    public Set<Class<?>> messageTypes() {
        return types;
    }

    /** Runs the graph once for each way to treat one message; what went wrong. */
    public List<Deviation> tryMessage(long message) {
        List<Deviation> found = new ArrayList<>();
        for (Outcome fate : FATES) {
            Network.Fate only = number -> number == message ? fate : Outcome.BY_WEATHER;
            try {
                new FaultyRun(scenario, World.Options.ORDINARY.withFate(only)).run();
            } catch (Violation violation) {
                found.add(new Deviation(name, message, fate.name().toLowerCase(Locale.ROOT), violation));
            }
        }
        return found;
    }
}
