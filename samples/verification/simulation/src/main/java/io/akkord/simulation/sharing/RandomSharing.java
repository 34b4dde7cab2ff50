package io.akkord.simulation.sharing;

import io.akkord.api.GraphOptions;
import io.akkord.api.Ordering;
import io.akkord.api.RetryPolicy;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.TaskOptions;
import io.akkord.core.allocation.Pool;
import io.akkord.core.load.GraphOrdering;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.GraphShape;
import io.akkord.simulation.scenario.Plan;
import io.akkord.simulation.scenario.WorkerSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws a scenario from a seed. Worker 0 can run every task, and neither dies nor breaks. */
public final class RandomSharing {

    private static final String LABEL = "licensed";
    private static final String RESOURCE = "gpu";

    /** Some of this many graphs are passivated while they wait. */
    private static final int PASSIVATED_QUEUE = 130;

    private static final List<TaskOptions> KINDS = List.of(
            TaskOptions.DEFAULT,
            TaskOptions.DEFAULT,
            TaskOptions.DEFAULT.asImpure(),
            TaskOptions.DEFAULT.asEffect(),
            TaskOptions.DEFAULT.withRole(LABEL),
            TaskOptions.DEFAULT.withResource(RESOURCE, 1));

    private final SimRandom dice;

    private RandomSharing(long seed) {
        this.dice = new SimRandom(seed).split();
    }

    public static SharingScenario of(long seed) {
        return new RandomSharing(seed).scenario().seed(seed).checked();
    }

    private SharingScenario scenario() {
        List<WorkerSpec> workers = IntStream.range(0, dice.between(1, 5))
                .mapToObj(number -> worker(number == 0))
                .toList();
        List<Job> jobs = Stream.generate(this::job)
                .limit(dice.between(2, dice.oneOf(4, 12, 30)))
                .toList();
        long loadPercent = dice.oneOf(50, 90, 150, 500);
        Duration period = jobs.stream()
                .map(Job::work)
                .reduce(Duration.ZERO, Duration::plus)
                .multipliedBy(100)
                .dividedBy(loadPercent
                        * workers.stream().mapToInt(WorkerSpec::slots).sum());
        SharingScenario scenario = SharingScenario.on(workers)
                .coordinators(dice.between(1, 3))
                .latencies(
                        Duration.ofNanos(dice.oneOf(50, 500, 2_000) * SimRandom.MICRO),
                        Duration.ofMillis(dice.oneOf(1, 3, 10)))
                .submit(Arrival.spread(jobs, period, dice));
        configure(scenario, period);
        changeWorkers(scenario, period);
        injectFaults(scenario, period);
        return scenario;
    }

    private WorkerSpec worker(boolean hasEverything) {
        WorkerSpec plain = WorkerSpec.of(dice.oneOf(1, 2, 2, 4));
        WorkerSpec labelled = hasEverything || dice.chance(0.5) ? plain.withLabel(LABEL) : plain;
        return hasEverything || dice.chance(0.5)
                ? labelled.withResource(RESOURCE, Math.max(1, plain.slots() / 2))
                : labelled;
    }

    private Job job() {
        long meanNanos = dice.oneOf(20, 200, 1_000) * SimRandom.MILLI;
        List<TaskOptions> kinds = dice.chance(0.2) ? KINDS : List.of(dice.oneOf(KINDS));
        int priority = dice.oneOf(0, 0, 1, 10);
        RetryPolicy retry = dice.oneOf(RetryPolicy.NONE, RetryPolicy.tries(3));
        List<Job.Step> steps = Stream.generate(() -> new Job.Step(
                        Duration.ofNanos((long) (meanNanos * Arrival.heavyTail(dice))),
                        dice.oneOf(kinds).withPriority(priority).withRetry(retry)))
                .limit(dice.between(1, dice.oneOf(1, 8, 30)))
                .toList();
        Job batch = new Job(dice.oneOf("ada", "ben", "cleo"), graphOptions(), steps);
        Job job = dice.chance(0.4) ? batch.shaped(dice.oneOf(GraphShape.values()), dice) : batch;
        return dice.chance(0.4) ? job.withHints() : job;
    }

    private GraphOptions graphOptions() {
        GraphOptions usual =
                GraphOptions.DEFAULT.withWeight(dice.oneOf(1, 1, 3, 10)).withPriority(dice.oneOf(0, 0, 0, 1));
        return dice.chance(0.7)
                ? usual
                : usual.withSharding(dice.oneOf(ShardingStrategy.values())).withOrdering(dice.oneOf(Ordering.values()));
    }

    private void configure(SharingScenario scenario, Duration period) {
        int largest = scenario.workers.getFirst().slots();
        if (dice.chance(0.3)) {
            scenario.pool("ada", new Pool(dice.oneOf(1, 3), 0, Optional.of(dice.oneOf(GraphOrdering.values()))));
        }
        if (dice.chance(0.2)) {
            scenario.quota("ben", dice.between(1, 3));
        }
        if (dice.chance(0.15)) {
            scenario.pool("cleo", new Pool(1, 1, Optional.empty()));
        } else if (dice.chance(0.15)) {
            scenario.submit(Arrival.within(period, dice), job().withTasks(task -> task.withSlots(largest)));
        }
        if (dice.chance(0.05)) {
            scenario.submit(
                    Arrival.within(period, dice),
                    PASSIVATED_QUEUE,
                    Job.single(Duration.ofMillis(300)).withTasks(any -> dice.oneOf(KINDS)));
        }
    }

    private void changeWorkers(SharingScenario scenario, Duration period) {
        int last = scenario.workers.size() - 1;
        if (dice.chance(0.5)) {
            scenario.join(Arrival.within(period, dice), dice.between(1, 3), worker(false));
        }
        if (dice.chance(0.25)) {
            scenario.slowDown(Arrival.within(period, dice), dice.between(0, last), dice.oneOf(3, 20));
        }
        if (last > 0 && dice.chance(0.2)) {
            scenario.breakDown(Arrival.within(period, dice), dice.between(1, last));
        }
        if (last > 0 && dice.chance(0.25)) {
            scenario.kill(Arrival.within(period, dice), dice.between(1, last));
        }
    }

    /** Too few messages are lost to end the lease of a living worker, whose effects could then rightly begin again. */
    private void injectFaults(SharingScenario scenario, Duration period) {
        if (dice.chance(0.25)) {
            scenario.weather(
                    new Plan.Weather(
                            dice.oneOf(0.0, 0.05), dice.oneOf(0.0, 0.1), 0.1, dice.oneOf(20, 200) * SimRandom.MILLI),
                    Arrival.within(period, dice));
        }
        if (dice.chance(0.15)) {
            scenario.restartCoordinator(
                    Arrival.within(period, dice),
                    dice.between(0, scenario.coordinators - 1),
                    Duration.ofMillis(dice.oneOf(500, 8_000)));
        }
        for (int crashes = dice.oneOf(0, 0, 0, 1, 3); crashes > 0; crashes--) {
            scenario.crashSupervisors(Arrival.within(period, dice), dice.between(0, scenario.coordinators - 1));
        }
    }
}
