package io.akkord.simulation.sharing;

import io.akkord.api.GraphOptions;
import io.akkord.core.access.Quota;
import io.akkord.core.access.Right;
import io.akkord.core.access.User;
import io.akkord.core.access.Users;
import io.akkord.core.allocation.Pool;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.simulation.cluster.World;
import io.akkord.simulation.scenario.ClusterSpec;
import io.akkord.simulation.scenario.FaultRates;
import io.akkord.simulation.scenario.Plan;
import io.akkord.simulation.scenario.WorkerSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Builds a scenario in which graphs compete. Times count from a moment at which the first workers have registered.
 * Workers are numbered from 0 in the order in which they start, and graphs in the order in which they are submitted.
 */
public final class SharingScenario {

    /** Something that happens to a run. */
    record Incident(Duration at, Consumer<SharingRun> action) {}

    private static final int UNRECORDED_LIMIT = 65_536;
    private static final int INLINE_LIMIT = 1024;

    final List<WorkerSpec> workers;
    final List<Incident> incidents = new ArrayList<>();
    final Map<String, Pool> pools = new TreeMap<>();
    final Map<String, Integer> quotas = new TreeMap<>();
    int coordinators = 1;
    private ClusterSpec cluster;
    private long seed = 1;
    private Plan.Weather weather = Plan.Weather.FINE;
    private Duration weatherUntil = Duration.ZERO;
    private Plan.Scrutiny scrutiny = Plan.Scrutiny.CHEAP;

    private SharingScenario(List<WorkerSpec> workers) {
        this.workers = List.copyOf(workers);
        this.cluster = ClusterSpec.of(workers.size(), workers.getFirst().slots());
    }

    public static SharingScenario on(int workers, int slots) {
        return on(Collections.nCopies(workers, WorkerSpec.of(slots)));
    }

    public static SharingScenario on(List<WorkerSpec> workers) {
        return new SharingScenario(workers);
    }

    /** The graphs go to the coordinators in turn. */
    public SharingScenario coordinators(int count) {
        coordinators = count;
        return this;
    }

    /** Configures the pool of an owner. */
    public SharingScenario pool(String owner, Pool settings) {
        pools.put(owner, settings);
        return this;
    }

    public SharingScenario quota(String owner, int slots) {
        quotas.put(owner, slots);
        return this;
    }

    public SharingScenario seed(long value) {
        seed = value;
        return this;
    }

    public SharingScenario latencies(Duration message, Duration commit) {
        cluster =
                cluster.withNetwork(message.toNanos(), cluster.bytesPerSecond()).withCommit(commit.toNanos());
        return this;
    }

    /** Lets the network lose, repeat and delay messages from the start until the given time. */
    public SharingScenario weather(Plan.Weather value, Duration until) {
        weather = value;
        weatherUntil = until;
        return this;
    }

    /** Also recounts the state after each commit and replays the journals, which is slower. */
    public SharingScenario checked() {
        scrutiny = Plan.Scrutiny.ALL;
        return this;
    }

    public SharingScenario submit(Duration at, Job job) {
        return add(at, run -> run.submit(job));
    }

    public SharingScenario submit(Duration at, int copies, Job job) {
        return submit(Collections.nCopies(copies, new Arrival(at, job)));
    }

    public SharingScenario submit(List<Arrival> arrivals) {
        arrivals.forEach(arrival -> submit(arrival.at(), arrival.job()));
        return this;
    }

    public SharingScenario join(Duration at, int count, WorkerSpec worker) {
        return add(at, run -> Collections.nCopies(count, worker).forEach(run::join));
    }

    /** The tasks that begin on the worker from then on take this many times as long. */
    public SharingScenario slowDown(Duration at, int worker, int factor) {
        return add(at, run -> run.slowDown(worker, factor));
    }

    /** The tasks that begin on the worker from then on throw at once. */
    public SharingScenario breakDown(Duration at, int worker) {
        return add(at, run -> run.breakDown(worker));
    }

    public SharingScenario kill(Duration at, int worker) {
        return add(at, run -> run.kill(worker));
    }

    /** Kills a coordinator, and starts its successor after an outage. Number 0 has the allocator. */
    public SharingScenario restartCoordinator(Duration at, int coordinator, Duration outage) {
        return add(at, run -> run.restartCoordinator(coordinator, outage.toNanos()));
    }

    /** Lets the supervisors of all unfinished graphs on a coordinator crash. */
    public SharingScenario crashSupervisors(Duration at, int coordinator) {
        return add(at, run -> run.crashSupervisors(coordinator));
    }

    private SharingScenario add(Duration at, Consumer<SharingRun> action) {
        incidents.add(new Incident(at, action));
        return this;
    }

    /** Runs until all graphs have ended, or throws the first violation of an invariant. */
    public SharingReport run() {
        return run(World.Options.ORDINARY);
    }

    /** As {@link #run()}, with a mutant's seams or a listener. */
    public SharingReport run(World.Options options) {
        SharingRun run = new SharingRun(this, options);
        run.run();
        return run.report();
    }

    Users users() {
        Map<String, User> users = new TreeMap<>();
        quotas.forEach(
                (owner, slots) -> users.put(owner, new User(Right.SUBMITTER, List.of(), new Quota(slots, 0, 0))));
        return new Users(users, Right.OPERATOR);
    }

    Plan plan() {
        return new Plan(
                seed,
                cluster,
                GraphOptions.DEFAULT,
                SchedulerSettings.USUAL,
                UNRECORDED_LIMIT,
                INLINE_LIMIT,
                weather,
                FaultRates.NONE.withDeathsKnown(),
                SharingRun.START + weatherUntil.toNanos(),
                Long.MAX_VALUE,
                false,
                Plan.Pace.STEADY,
                scrutiny);
    }
}
