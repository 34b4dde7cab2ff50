package io.akkord.simulation.cluster;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.simulation.check.Blame;
import io.akkord.simulation.check.HeldEventRules;
import io.akkord.simulation.check.JournalRules;
import io.akkord.simulation.check.Oracle;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.check.WakeRules;
import io.akkord.simulation.engine.SimProcess;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.TaskStatistics;
import io.akkord.simulation.engine.VirtualTime;
import io.akkord.simulation.scenario.FaultKind;
import io.akkord.simulation.scenario.Network;
import io.akkord.simulation.scenario.Plan;
import io.akkord.simulation.store.SimCheckpoints;
import io.akkord.simulation.workflow.NamedGraphs;
import io.akkord.simulation.workflow.Workflow;
import io.akkord.simulation.workflow.WorkflowRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One graph of a simulation: its tasks, its journal, its rules, and its view of the {@link SimCluster}. */
public final class World {

    /** The name of a graph that has its cluster to itself. */
    public static final String GRAPH = "simulated";

    /**
     * Where a graph is in its cluster.
     *
     * @param home the number of its coordinator
     * @param firstKey the key of its first task in the result stores, which all graphs share
     */
    record Place(GraphId id, int home, int firstKey) {}

    private final SimCluster cluster;
    private final Place place;
    private final Plan plan;
    private final Tasks tasks;
    private final Oracle oracle;
    private final SimCheckpoints checkpoints = new SimCheckpoints();
    private final SimJournal journal;
    private final TaskStatistics statistics;
    private final Blame blame;
    private final SimCode code;
    private final @Nullable WorkflowRules workflow;
    private final SimOutside outside;
    private final HeldEventRules held;
    private final WakeRules wakeUps = new WakeRules();
    private final SimRequests requests = new SimRequests(this);
    private boolean calm;
    private int lastChecked;
    private int livesSinceEnd;

    World(SimCluster cluster, Place place, Tasks tasks, GraphOptions options) {
        this.cluster = cluster;
        this.place = place;
        this.plan = cluster.plan().withOptions(options);
        this.tasks = tasks;
        this.oracle = new Oracle(tasks);
        JournalRules rules = new JournalRules(tasks, oracle);
        this.held = new HeldEventRules(tasks, oracle, rules);
        this.workflow = tasks instanceof Workflow flows
                ? new WorkflowRules(
                        flows, rules, cluster.graphs(), cluster.dice().split())
                : null;
        this.outside = new SimOutside(this);
        this.journal = new SimJournal(rules, this::watch, cluster.time(), cluster.seams(), plan);
        this.code = new SimCode(this);
        this.blame = new Blame(tasks);
        this.statistics = new TaskStatistics(
                cluster.time(), tasks.size(), cluster.options().traced());
    }

    /** Returns the only graph of a new cluster, in which no process runs yet. */
    public static World alone(Plan plan, Tasks tasks, SimRandom dice, Options options) {
        return new SimCluster(plan, dice, options).addGraph(GRAPH, tasks, plan.options(), 0);
    }

    /**
     * What is special about one run.
     *
     * @param traced whether it is kept when and where each task ran
     * @param listener told of every step, if there is one
     */
    public record Options(
            Seams seams,
            Network.Fate fate,
            boolean traced,
            @Nullable Consumer<String> listener) {

        public static final Options ORDINARY = new Options(new Seams(), Network.Fate.ORDINARY, false, null);

        public Options withSeams(Seams value) {
            return new Options(value, fate, traced, listener);
        }

        public Options withFate(Network.Fate value) {
            return new Options(seams, value, traced, listener);
        }

        public Options traced(boolean value) {
            return new Options(seams, fate, value, listener);
        }

        public Options withListener(@Nullable Consumer<String> value) {
            return new Options(seams, fate, traced, value);
        }
    }

    private void watch(GraphEvent event) {
        cluster.observer().committed(name(), event);
        wakeUps.accept(event);
        if (workflow != null) {
            workflow.accept(event, time().wallMillis());
            outside.accept(event);
            livesSinceEnd = event instanceof GraphEvent.GraphResumed ? 0 : livesSinceEnd;
        }
    }

    /** Whether the graph has ended, and nobody is going to resume it. */
    public boolean hasEnded() {
        GraphStatus.State outcome = journal.rules().outcome();
        return outcome != null && (outcome != GraphStatus.State.FAILED || !outside.wantsRetry());
    }

    public SimCluster cluster() {
        return cluster;
    }

    /** Returns the number of the graph's coordinator. */
    public int home() {
        return place.home();
    }

    GraphId id() {
        return place.id();
    }

    public String name() {
        return place.id().value();
    }

    /** Returns the key of a task's result in a worker's store. */
    int key(int task) {
        return place.firstKey() + task;
    }

    public Plan plan() {
        return plan;
    }

    public Tasks tasks() {
        return tasks;
    }

    Seams seams() {
        return cluster.seams();
    }

    Blame blame() {
        return blame;
    }

    HeldEventRules held() {
        return held;
    }

    NamedGraphs graphs() {
        return cluster.graphs();
    }

    WakeRules wakeUps() {
        return wakeUps;
    }

    public SimRequests requests() {
        return requests;
    }

    /** Returns the coordinator unless it is dead or frozen. */
    Optional<SimCoordinator> runningCoordinator() {
        return Optional.ofNullable(coordinator()).filter(home -> !home.isFrozen());
    }

    /** Null unless the graph is a {@link Workflow}. */
    @Nullable
    WorkflowRules workflow() {
        return workflow;
    }

    public SimOutside outside() {
        return outside;
    }

    SimCode code() {
        return code;
    }

    SimRandom dice() {
        return cluster.dice();
    }

    public VirtualTime time() {
        return cluster.time();
    }

    /** A delay that is drawn around a mean, or the exact one if the pace is exact. */
    long delay(long mean, long exact) {
        return cluster.delay(mean, exact);
    }

    Oracle oracle() {
        return oracle;
    }

    SimCheckpoints checkpoints() {
        return checkpoints;
    }

    public Network network() {
        return cluster.network();
    }

    public SimJournal journal() {
        return journal;
    }

    public TaskStatistics statistics() {
        return statistics;
    }

    /** The coordinator that lives; null between two. */
    @Nullable
    public SimCoordinator coordinator() {
        return cluster.coordinators().get(place.home());
    }

    /** Returns null while the graph has no supervisor. */
    public @Nullable SimSupervisor supervisor() {
        SimCoordinator home = coordinator();
        return home == null ? null : home.supervisor(this);
    }

    /** Lets the supervisor crash, if there is one. */
    public void killSupervisor() {
        Optional.ofNullable(coordinator()).ifPresent(home -> home.killSupervisor(this));
    }

    /** All workers that ever were. */
    public List<SimWorker> workers() {
        return cluster.workers();
    }

    public List<SimWorker> liveWorkers() {
        return workers().stream().filter(SimProcess::isAlive).toList();
    }

    void lifeBegins() {
        livesSinceEnd += journal.rules().outcome() == null ? 0 : 1;
    }

    /** Lives of the supervisor that began when the end was recorded already. */
    public int livesSinceEnd() {
        return livesSinceEnd;
    }

    /** From now on nothing goes wrong any more. */
    void calmDown() {
        calm = true;
        network().calmDown();
    }

    /** Number of facts when the dear checks were last made. */
    int lastChecked() {
        return lastChecked;
    }

    void checkedNow() {
        lastChecked = journal.size();
    }

    boolean isCalm() {
        return calm;
    }

    /** Nothing goes wrong, and everybody is back. */
    public boolean isSettled() {
        return calm
                && runningCoordinator().isPresent()
                && workers().stream().noneMatch(worker -> worker.isFrozen() || worker.isCutOff());
    }

    /** Whether results may vanish from stores without anybody's doing. */
    boolean resultsMayVanish() {
        return plan.troubles().has(FaultKind.RESULT_LOSS);
    }

    /** The truth of the present supervisor; null if there is none. */
    @Nullable
    public GraphState truth() {
        SimSupervisor supervisor = supervisor();
        return supervisor == null ? null : supervisor.state();
    }
}
