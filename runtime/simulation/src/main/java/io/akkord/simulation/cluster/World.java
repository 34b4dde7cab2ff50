package io.akkord.simulation.cluster;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.simulation.check.Blame;
import io.akkord.simulation.check.Fingerprint;
import io.akkord.simulation.check.HeldEventRules;
import io.akkord.simulation.check.JournalRules;
import io.akkord.simulation.check.Oracle;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.check.WakeRules;
import io.akkord.simulation.engine.FairNetwork;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What all parts of one simulation share. */
public final class World {

    public static final String GRAPH = "simulated";
    static final GraphId ID = new GraphId(GRAPH);

    private final Plan plan;
    private final Tasks tasks;
    private final Seams seams;
    private final SimRandom dice;
    private final VirtualTime time = new VirtualTime();
    private final Oracle oracle;
    private final SimCheckpoints checkpoints = new SimCheckpoints();
    private final Network network;
    private final FairNetwork transfers;
    private final SimJournal journal;
    private final TaskStatistics statistics;
    private final Blame blame;
    private final SimCode code;
    private final @Nullable WorkflowRules workflow;
    private final SimOutside outside;
    private final HeldEventRules held;
    private final NamedGraphs graphs;
    private final WakeRules wakeUps = new WakeRules();
    private final SimRequests requests = new SimRequests(this);
    private final SimDeaths deaths = new SimDeaths(this);
    private final NetworkPartitions partings = new NetworkPartitions();
    private final SimLimit limit = new SimLimit(this);
    private final List<SimWorker> workers = new ArrayList<>();
    private final Map<String, SimWorker> workersById = new HashMap<>();
    private final Set<Class<?>> messages = new HashSet<>();
    private final @Nullable Consumer<String> listener;
    private @Nullable SimCoordinator coordinator;
    private boolean calm;
    private int lastChecked;
    private int livesSinceEnd;

    public World(Plan plan, Tasks tasks, SimRandom dice, Options options) {
        this.plan = plan;
        this.tasks = tasks;
        this.seams = options.seams();
        this.dice = dice;
        this.oracle = new Oracle(tasks);
        this.network = new Network(time, dice.split(), plan, options.fate());
        this.transfers = new FairNetwork(time, plan.cluster().bytesPerSecond());
        JournalRules rules = new JournalRules(tasks, oracle);
        this.held = new HeldEventRules(tasks, oracle, rules);
        this.graphs = new NamedGraphs(seams.retention(NamedGraphs.RETENTION), name -> Optional.ofNullable(coordinator)
                .ifPresent(home -> home.catalogue().otherGraphRan(name)));
        this.workflow = tasks instanceof Workflow flows ? new WorkflowRules(flows, rules, graphs, dice.split()) : null;
        this.outside = new SimOutside(this);
        this.journal = new SimJournal(rules, this::watch, time, seams, plan.checksAll());
        this.listener = options.listener();
        this.code = new SimCode(this);
        this.blame = new Blame(tasks);
        this.statistics = new TaskStatistics(time, tasks.size(), options.traced());
    }

    /**
     * What is special about one run.
     *
     * @param traced whether it is kept when and where each task ran
     * @param listener told of every step, if there is one
     */
    public record Options(Seams seams, Network.Fate fate, boolean traced, @Nullable Consumer<String> listener) {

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
        wakeUps.accept(event);
        if (workflow != null) {
            workflow.accept(event, time.wallMillis());
            outside.accept(event);
            livesSinceEnd = event instanceof GraphEvent.GraphResumed ? 0 : livesSinceEnd;
        }
    }

    /** Whether the graph has ended, and nobody is going to resume it. */
    public boolean hasEnded() {
        GraphStatus.State outcome = journal.rules().outcome();
        return outcome != null && (outcome != GraphStatus.State.FAILED || !outside.wantsRetry());
    }

    public Plan plan() {
        return plan;
    }

    public Tasks tasks() {
        return tasks;
    }

    Seams seams() {
        return seams;
    }

    Blame blame() {
        return blame;
    }

    HeldEventRules held() {
        return held;
    }

    NamedGraphs graphs() {
        return graphs;
    }

    WakeRules wakeUps() {
        return wakeUps;
    }

    public SimRequests requests() {
        return requests;
    }

    /** Returns the coordinator unless it is dead or frozen. */
    Optional<SimCoordinator> runningCoordinator() {
        return Optional.ofNullable(coordinator).filter(home -> !home.isFrozen());
    }

    SimDeaths deaths() {
        return deaths;
    }

    NetworkPartitions partings() {
        return partings;
    }

    /** Null unless the graph is a {@link Workflow}. */
    @Nullable
    WorkflowRules workflow() {
        return workflow;
    }

    public SimOutside outside() {
        return outside;
    }

    /** The cluster's version at present. */
    int version() {
        return plan.versionAt(time.now());
    }

    SimCode code() {
        return code;
    }

    SimRandom dice() {
        return dice;
    }

    public VirtualTime time() {
        return time;
    }

    /** A delay that is drawn around a mean, or the exact one if the pace is exact. */
    long delay(long mean, long exact) {
        return plan.isExact() ? exact : dice.nanos(mean);
    }

    Oracle oracle() {
        return oracle;
    }

    SimCheckpoints checkpoints() {
        return checkpoints;
    }

    public Network network() {
        return network;
    }

    public FairNetwork transfers() {
        return transfers;
    }

    public SimJournal journal() {
        return journal;
    }

    public TaskStatistics statistics() {
        return statistics;
    }

    @Nullable
    Consumer<String> listener() {
        return listener;
    }

    /** The coordinator that lives; null between two. */
    @Nullable
    public SimCoordinator coordinator() {
        return coordinator;
    }

    public void coordinator(@Nullable SimCoordinator next) {
        coordinator = next;
    }

    /** All workers that ever were. */
    public List<SimWorker> workers() {
        return workers;
    }

    public List<SimWorker> liveWorkers() {
        return workers.stream().filter(SimProcess::isAlive).toList();
    }

    public SimWorker addWorker() {
        SimWorker worker = new SimWorker(this, workers.size());
        workers.add(worker);
        workersById.put(worker.id(), worker);
        transfers.addWorker();
        worker.start();
        return worker;
    }

    /** The worker of a name; null if there never was one. */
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

    /** The types of messages that came to a core. */
    public Set<Class<?>> messages() {
        return messages;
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
        network.calmDown();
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
                && coordinator != null
                && !coordinator.isFrozen()
                && workers.stream().noneMatch(worker -> worker.isFrozen() || worker.isCutOff());
    }

    /** Whether results may vanish from stores without anybody's doing. */
    boolean resultsMayVanish() {
        return plan.troubles().has(FaultKind.RESULT_LOSS);
    }

    /** The truth of the present supervisor; null if there is none. */
    @Nullable
    public GraphState truth() {
        SimSupervisor supervisor = coordinator == null ? null : coordinator.supervisor();
        return supervisor == null ? null : supervisor.state();
    }

    SimLimit limit() {
        return limit;
    }
}
