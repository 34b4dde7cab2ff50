package io.akkord.simulation.scenario;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.Ordering;
import io.akkord.api.ShardingStrategy;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.Plan.Weather;
import java.util.Arrays;

/**
 * A graph and what happens to it, some deadly tasks included; all of it follows from the seed. Each seed draws which faults there are and how often,
 * so that each kind gets its share (swarm testing: Groce and others, ISSTA 2012).
 *
 * @param segments in how many parts the graph is sent, {@link #RETURNED}, {@link #CALLED} or {@link #WORKFLOW}
 */
public record Scenario(Plan plan, GraphShape shape, int tasks, int segments, Traits traits, boolean deadly) {

    /** Only the first tasks are sent, and return the others. */
    public static final int RETURNED = 0;

    /** Only the first tasks are sent, and their bodies call for the others. */
    public static final int CALLED = -1;

    /** The graph is a {@code Workflow}, whose tasks wait for times, signals and shared results. */
    public static final int WORKFLOW = -2;

    /** About so long does a workflow take. */
    private static final long WORKFLOW_NANOS = 4 * SimRandom.SECOND;

    /** So many deaths happen to no task that does not cause them. */
    private static final int NEVER = 1_000_000;

    private static final int FIRST_STRATEGIES = 7;
    private static final int FIRST_ORDERINGS = 6;

    public Scenario(Plan plan, GraphShape shape, int tasks, int segments, Traits traits) {
        this(plan, shape, tasks, segments, traits, false);
    }

    /** Shares of tasks of some kind, and what tasks are like. */
    public record Traits(
            double impure,
            double failing,
            double brittle,
            double flaky,
            double checkpointed,
            long runNanos,
            int bytes) {

        /** Pure tasks of a millisecond. */
        static final Traits PLAIN = new Traits(0, 0, 0, 0, 0, SimRandom.MILLI, 100);

        /** Mostly impure tasks, half of them effects, that take so long that some wait at each worker. */
        static final Traits EFFECTS = new Traits(0.9, 0, 0, 0, 0, 200 * SimRandom.MILLI, 100);
    }

    public static Scenario of(long seed, FaultSet faults) {
        SimRandom dice = diceOf(seed, 0x1234567L);
        boolean workflow = isWorkflow(seed, faults);
        boolean deadly = !workflow && isDeadly(seed, faults);
        boolean growing = dice.chance(0.25);
        boolean calm = dice.chance(0.1);
        int tasks = 1 + dice.between(0, dice.oneOf(4, 30, 199));
        Traits drawn = traits(dice);
        Traits traits = faults == FaultSet.SUSPEND ? Traits.EFFECTS : drawn;
        int workers = dice.between(faults == FaultSet.CROWDED ? 2 : 1, 5);
        int slots = dice.oneOf(1, 1, 2, 4);
        long length =
                workflow ? WORKFLOW_NANOS : 20 * SimRandom.MILLI + tasks * traits.runNanos() / ((long) workers * slots);
        long faultsUntil = calm ? 0 : dice.oneOf(1L, 3L, 8L) * SimRandom.SECOND + length;
        Plan plan = new Plan(
                seed,
                cluster(dice, workers, slots),
                speculating(movable(options(dice, seed), faults), seed),
                settings(dice).withExecutingDeaths(deadly ? 3 : NEVER),
                dice.oneOf(1, 3, 20, 65_536, 65_536),
                dice.oneOf(16, 200, 1024),
                calm ? Weather.FINE : faults.weather(weather(dice)),
                calm ? FaultRates.NONE : troubles(dice, faults, seed, length, deadly),
                faultsUntil,
                faultsUntil + 240 * SimRandom.SECOND,
                dice.chance(0.04),
                Plan.Pace.LIVELY,
                Plan.Scrutiny.ALL);
        GraphShape shape = dice.oneOf(GraphShape.values());
        if (workflow) {
            return new Scenario(plan, shape, tasks, WORKFLOW, traits);
        }
        int segments = growing ? dice.between(2, 6) : growsByItself(seed, tasks, traits, deadly) ? RETURNED : 1;
        boolean calls = segments == 1 && tasks > 2 && diceOf(seed, 0xCA115L).chance(0.15);
        return new Scenario(plan, shape, tasks, calls ? CALLED : segments, traits, deadly);
    }

    /** Three tenths of the seeds. */
    private static boolean isWorkflow(long seed, FaultSet faults) {
        return faults.hasAll()
                && seed % 8 != 5
                && seed % 8 != 7
                && diceOf(seed, 0xF10FL).chance(0.4);
    }

    /** Whether most inputs name parts. */
    boolean hasParts() {
        return diceOf(plan.seed(), 0x9A275L).chance(0.3);
    }

    /** Whether tasks read exchanges. */
    boolean hasExchanges() {
        return hasParts() && diceOf(plan.seed(), 0xE8C4AL).chance(0.7);
    }

    /** Whether many tasks share a limit: in a sixteenth of the seeds, but not where they could wait for each other. */
    boolean hasLimit() {
        return plan.seed() % 16 == 13 && segments != CALLED;
    }

    /** Whether most of the tasks are returned by others. */
    private static boolean growsByItself(long seed, int tasks, Traits traits, boolean deadly) {
        return tasks > 2
                && !deadly
                && traits.failing() + traits.brittle() == 0
                && diceOf(seed, 0x57E4D1AL).chance(0.15);
    }

    /** Whether some tasks end their workers' processes. */
    private static boolean isDeadly(long seed, FaultSet faults) {
        return (faults.hasAll() || faults == FaultSet.WORKERS)
                && diceOf(seed, 0x1357924L).chance(0.06);
    }

    private static FaultRates troubles(SimRandom dice, FaultSet faults, long seed, long length, boolean deadly) {
        FaultRates drawn = troubles(dice, length)
                .with(FaultKind.LEAVE, maybe(diceOf(seed, 0x2468ACEL), 0.15, length))
                .with(FaultKind.STANDSTILL, maybe(diceOf(seed, 0x369CF12L), 0.1, length))
                .with(FaultKind.PARTING, maybe(diceOf(seed, 0x48D159EL), 0.1, length));
        return spared(faults.troubles(drawn), deadly);
    }

    /** Dice of their own for what was added later, so that everything else of a seed stays as it was. */
    private static SimRandom diceOf(long seed, long purpose) {
        return new SimRandom(seed * 0x9E3779B97F4A7C15L + purpose);
    }

    /** Where tasks are deadly no process is killed from outside: nobody could tell the one from the other. */
    private static FaultRates spared(FaultRates drawn, boolean deadly) {
        return deadly
                ? drawn.without(
                        FaultKind.WORKER_CRASH,
                        FaultKind.EVERYTHING_CRASH,
                        FaultKind.LEAVE,
                        FaultKind.STANDSTILL,
                        FaultKind.PARTING)
                : drawn;
    }

    private static ClusterSpec cluster(SimRandom dice, int workers, int slots) {
        return new ClusterSpec(
                workers,
                slots,
                dice.oneOf(2_000L, 1L << 30),
                dice.oneOf(50 * SimRandom.MICRO, 500 * SimRandom.MICRO, 5 * SimRandom.MILLI),
                dice.oneOf(100_000L, 1_250_000_000L),
                dice.oneOf(100 * SimRandom.MICRO, 3 * SimRandom.MILLI, 30 * SimRandom.MILLI));
    }

    private static SchedulerSettings settings(SimRandom dice) {
        return new SchedulerSettings(
                dice.oneOf(1, 2, 8, 64, 100_000),
                dice.oneOf(1_000L, 500_000L),
                dice.oneOf(1L, 5L, 10L) * SimRandom.SECOND);
    }

    private static Traits traits(SimRandom dice) {
        return new Traits(
                dice.chance(0.4) ? dice.oneOf(0.05, 0.3) : 0,
                dice.chance(0.15) ? dice.oneOf(0.01, 0.1) : 0,
                dice.chance(0.1) ? dice.oneOf(0.05, 0.3) : 0,
                dice.chance(0.2) ? 0.1 : 0,
                dice.chance(0.3) ? 0.2 : 0,
                dice.oneOf(50 * SimRandom.MICRO, 1 * SimRandom.MILLI, 20 * SimRandom.MILLI, 200 * SimRandom.MILLI),
                dice.oneOf(8, 100, 3000));
    }

    private static GraphOptions options(SimRandom dice, long seed) {
        GraphOptions options = GraphOptions.DEFAULT
                .withSharding(oneOf(ShardingStrategy.values(), FIRST_STRATEGIES, dice, seed))
                .withOrdering(oneOf(Ordering.values(), FIRST_ORDERINGS, dice, seed))
                .withDurability(dice.oneOf(Durability.RECORDED, Durability.RECORDED, Durability.CHECKPOINTED))
                .withSeed(dice.bits());
        return dice.chance(0.1) ? options.withFailFast() : options;
    }

    /** One of the first so many. Each that was added later has a sixteenth of the seeds, so that the others stay as they were. */
    private static <T> T oneOf(T[] all, int first, SimRandom dice, long seed) {
        T drawn = dice.oneOf(Arrays.copyOf(all, first));
        int later = (int) (seed % 16);
        return later >= first && later < all.length ? all[later] : drawn;
    }

    private static GraphOptions movable(GraphOptions options, FaultSet faults) {
        return faults == FaultSet.CROWDED ? options.withSharding(ShardingStrategy.LOCALITY) : options;
    }

    private static GraphOptions speculating(GraphOptions options, long seed) {
        SimRandom dice = diceOf(seed, 0x7654321L);
        return dice.chance(0.4) ? options.withSpeculation(dice.oneOf(1.0, 1.3, 3.0)) : options;
    }

    private static Weather weather(SimRandom dice) {
        return new Weather(
                dice.oneOf(0.0, 0.02, 0.2),
                dice.oneOf(0.0, 0.1),
                dice.oneOf(0.0, 0.1),
                dice.oneOf(40 * SimRandom.MILLI, 600 * SimRandom.MILLI));
    }

    /** Few kinds of faults at a time, so that each gets its share, and often enough to strike while the graph runs. */
    private static FaultRates troubles(SimRandom dice, long length) {
        FaultRates drawn = FaultRates.NONE
                .with(FaultKind.WORKER_CRASH, maybe(dice, 0.4, length))
                .with(FaultKind.FREEZE, maybe(dice, 0.35, length))
                .with(FaultKind.CUT_OFF, maybe(dice, 0.25, length))
                .with(FaultKind.SYSTEM_RESTART, maybe(dice, 0.3, length))
                .with(FaultKind.SUPERVISOR_CRASH, maybe(dice, 0.4, length))
                .with(FaultKind.COORDINATOR_CRASH, maybe(dice, 0.15, length))
                .with(FaultKind.EVERYTHING_CRASH, maybe(dice, 0.1, length))
                .with(FaultKind.RESULT_LOSS, maybe(dice, 0.3, length) / 4)
                .with(FaultKind.CHECKPOINT_DAMAGE, maybe(dice, 0.2, length) / 4);
        return new FaultRates(drawn.means(), dice.chance(0.2) ? dice.oneOf(0.02, 0.2) : 0, dice.chance(0.5));
    }

    private static long maybe(SimRandom dice, double probability, long length) {
        return dice.chance(probability) ? Math.max(4 * SimRandom.MILLI, length / dice.oneOf(1, 3, 10)) : 0;
    }
}
