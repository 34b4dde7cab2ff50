package io.akkord.simulation.sharing;

import io.akkord.core.allocation.Pools;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.check.Checks;
import io.akkord.simulation.cluster.FinalChecks;
import io.akkord.simulation.cluster.SimClient;
import io.akkord.simulation.cluster.SimCluster;
import io.akkord.simulation.cluster.SimTrace;
import io.akkord.simulation.cluster.SimWorker;
import io.akkord.simulation.cluster.World;
import io.akkord.simulation.engine.SeededRun;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.VirtualTime;
import io.akkord.simulation.scenario.Plan;
import io.akkord.simulation.scenario.WorkerSpec;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a {@link SharingScenario} on the production core, and checks the invariants on the way. */
public final class SharingRun implements SeededRun {

    /** The virtual time at which a scenario starts. */
    static final long START = SimRandom.SECOND;

    private static final long LOOK = 50 * SimRandom.MILLI;

    /** A lease ends, or a lost frame is sent again, within this time. */
    private static final long RECOVERY = 5 * SimRandom.SECOND;

    /** The catalogue has started a crashed supervisor again after this time. */
    private static final long RESTART = 2 * SimRandom.SECOND;

    private final SharingScenario scenario;
    private final Plan plan;
    private final SimCluster cluster;
    private final Ledger ledger;
    private final SharingRules rules;
    private int happened;

    public SharingRun(SharingScenario scenario, World.Options options) {
        this.scenario = scenario;
        this.plan = scenario.plan();
        this.cluster = new SimCluster(plan, new SimRandom(plan.seed()), options);
        this.ledger = new Ledger(cluster.time());
        this.rules = new SharingRules(ledger, new Entitlements(scenario, ledger));
        cluster.configure(new Pools(scenario.pools), scenario.users());
        cluster.observeBy(ledger);
    }

    @Override
    public void run() {
        Checks.requireNoError(this::runChecked);
    }

    private void runChecked() {
        start();
        while (happened < scenario.incidents.size() || !ledger.open().isEmpty()) {
            time().runFor(LOOK);
            rules.check(time().now());
        }
        for (World world : cluster.worlds()) {
            // The other graphs were checked just before they were pruned.
            if (!world.journal().isPruned()) {
                FinalChecks.checkEnd(world, Objects.requireNonNullElseGet(world.truth(), world.journal()::replay));
            }
        }
    }

    private void start() {
        IntStream.range(0, scenario.coordinators).forEach(cluster::startCoordinator);
        scenario.workers.forEach(this::join);
        if (!plan.weather().equals(Plan.Weather.FINE)) {
            time().after(plan.faultsUntil(), cluster.network()::calmDown);
            rules.excuseUntil(plan.faultsUntil() + RECOVERY);
        }
        for (SharingScenario.Incident incident : scenario.incidents) {
            time().after(START + incident.at().toNanos(), () -> {
                happened++;
                incident.action().accept(this);
            });
        }
    }

    void submit(Job job) {
        int number = cluster.worlds().size();
        World world = cluster.addGraph("graph-" + number, job.tasks(), job.options(), number % scenario.coordinators);
        ledger.submitted(world.name(), job);
        new SimClient(world).start();
    }

    void join(WorkerSpec worker) {
        ledger.joined(worker);
        cluster.addWorker(worker);
    }

    void slowDown(int worker, int factor) {
        strike(worker, "slows down").slowDown(factor);
    }

    void breakDown(int worker) {
        strike(worker, "breaks").breakDown();
        ledger.workers().get(worker).retire();
    }

    void kill(int worker) {
        strike(worker, "dies").die();
        ledger.died(worker);
        rules.excuseUntil(time().now() + RECOVERY);
    }

    private SimWorker strike(int worker, String what) {
        SimTrace.log(cluster, () -> "worker-" + worker + " " + what);
        return cluster.workers().get(worker);
    }

    void crashSupervisors(int coordinator) {
        cluster.worlds().stream()
                .filter(world -> world.home() == coordinator && !world.hasEnded())
                .forEach(World::killSupervisor);
        rules.excuseUntil(time().now() + RESTART);
    }

    void restartCoordinator(int coordinator, long outageNanos) {
        cluster.killCoordinator(coordinator);
        time().after(outageNanos, () -> cluster.startCoordinator(coordinator));
        rules.excuseUntil(time().now() + outageNanos + RECOVERY);
    }

    SharingReport report() {
        return ledger.report(cluster.network().carried());
    }

    @Override
    public VirtualTime time() {
        return cluster.time();
    }

    @Override
    public List<GraphEvent> events() {
        return cluster.worlds().stream()
                .flatMap(world -> world.journal().events().stream())
                .toList();
    }

    @Override
    public String describe() {
        return Stream.concat(ledger.workers().stream(), ledger.open().stream())
                .map(each -> "\n  " + each)
                .collect(Collectors.joining());
    }
}
