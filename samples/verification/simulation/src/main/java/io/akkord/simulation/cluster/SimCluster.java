package io.akkord.simulation.cluster;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.core.access.Users;
import io.akkord.core.allocation.Pools;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.simulation.check.Fingerprint;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.engine.ClusterObserver;
import io.akkord.simulation.engine.FairNetwork;
import io.akkord.simulation.engine.NetworkPartitions;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.VirtualTime;
import io.akkord.simulation.scenario.Network;
import io.akkord.simulation.scenario.Plan;
import io.akkord.simulation.scenario.WorkerSpec;
import io.akkord.simulation.workflow.NamedGraphs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What all graphs of one simulation share: the clock, the network, the coordinators and the workers. */
public final class SimCluster {

    private final Plan plan;
    private final SimRandom dice;
    private final World.Options options;
    private final VirtualTime time = new VirtualTime();
    private final Network network;
    private final FairNetwork transfers;
    private final NamedGraphs graphs;
    private final SimDeaths deaths = new SimDeaths(this);
    private final NetworkPartitions partings = new NetworkPartitions();
    private final SimLimit limit = new SimLimit(this);
    private final List<CatalogueEvent> catalogueEvents = new ArrayList<>();
    private final Map<String, World> worlds = new LinkedHashMap<>();
    private final Map<Integer, SimCoordinator> coordinators = new TreeMap<>();
    private final List<SimWorker> workers = new ArrayList<>();
    private final Map<String, SimWorker> workersById = new HashMap<>();
    private final Set<Class<?>> messages = new HashSet<>();
    private ClusterObserver observer = ClusterObserver.NONE;
    private int resultKeys;
    private Pools pools = Pools.NONE;
    private Users users = Users.NOBODY;

    public SimCluster(Plan plan, SimRandom dice, World.Options options) {
        this.plan = plan;
        this.dice = dice;
        this.options = options;
        this.network = new Network(time, dice.split(), plan, options.fate());
        this.transfers = new FairNetwork(time, plan.cluster().bytesPerSecond());
        this.graphs = new NamedGraphs(
                options.seams().retention(NamedGraphs.RETENTION),
                name -> catalogue().ifPresent(catalogue -> catalogue.otherGraphRan(name)));
    }

    /** Adds a graph that has yet to be submitted, and whose supervisor runs on the coordinator with the number {@code home}. */
    public World addGraph(String name, Tasks tasks, GraphOptions graphOptions, int home) {
        World world = new World(this, new World.Place(new GraphId(name), home, resultKeys), tasks, graphOptions);
        resultKeys += tasks.size();
        worlds.put(name, world);
        return world;
    }

    boolean hasWorld(String graph) {
        return worlds.containsKey(graph);
    }

    World world(String graph) {
        return Objects.requireNonNull(worlds.get(graph), graph);
    }

    public Collection<World> worlds() {
        return worlds.values();
    }

    /** Starts the coordinator with this number, or its successor. Number 0 hosts the catalogue. */
    public SimCoordinator startCoordinator(int number) {
        SimCoordinator coordinator = new SimCoordinator(this, number);
        coordinators.put(number, coordinator);
        coordinator.start();
        return coordinator;
    }

    /** Returns the living coordinators by their numbers. */
    Map<Integer, SimCoordinator> coordinators() {
        return coordinators;
    }

    Optional<SimCatalogue> catalogue() {
        return Optional.ofNullable(coordinators.get(0)).map(SimCoordinator::catalogue);
    }

    /** Starts a worker of the plan's size. */
    public SimWorker addWorker() {
        return addWorker(WorkerSpec.of(plan.cluster().slots()).withResource("memory", 3));
    }

    public SimWorker addWorker(WorkerSpec spec) {
        SimWorker worker = new SimWorker(this, workers.size(), spec);
        workers.add(worker);
        workersById.put(worker.id(), worker);
        transfers.addWorker();
        worker.start();
        return worker;
    }

    /** Returns all workers that ever were. */
    public List<SimWorker> workers() {
        return workers;
    }

    /** Returns null if there never was such a worker. */
    @Nullable
    SimWorker worker(String id) {
        return workersById.get(id);
    }

    /** A message has come to a core. */
    void noteMessage(Object message) {
        if (plan.checksAll()) {
            messages.add(message.getClass());
            time.mix(Fingerprint.of(message));
        }
    }

    /** Returns the types of messages that came to a core. */
    public Set<Class<?>> messages() {
        return messages;
    }

    /** Returns a delay that is drawn around a mean, or the exact one if the pace is exact. */
    long delay(long mean, long exact) {
        return plan.isExact() ? exact : dice.nanos(mean);
    }

    /** Sets the pools and quotas of the coordinators that start from now on. */
    public void configure(Pools configured, Users listed) {
        pools = configured;
        users = listed;
    }

    Pools pools() {
        return pools;
    }

    Users users() {
        return users;
    }

    public void killCoordinator(int number) {
        Optional.ofNullable(coordinators.get(number)).ifPresent(SimCoordinator::die);
    }

    public void observeBy(ClusterObserver value) {
        observer = value;
    }

    Seams seams() {
        return options.seams();
    }

    ClusterObserver observer() {
        return observer;
    }

    Plan plan() {
        return plan;
    }

    SimRandom dice() {
        return dice;
    }

    World.Options options() {
        return options;
    }

    public VirtualTime time() {
        return time;
    }

    public Network network() {
        return network;
    }

    public FairNetwork transfers() {
        return transfers;
    }

    NamedGraphs graphs() {
        return graphs;
    }

    SimDeaths deaths() {
        return deaths;
    }

    NetworkPartitions partings() {
        return partings;
    }

    SimLimit limit() {
        return limit;
    }

    List<CatalogueEvent> catalogueEvents() {
        return catalogueEvents;
    }
}
