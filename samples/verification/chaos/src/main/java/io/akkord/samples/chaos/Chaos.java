package io.akkord.samples.chaos;

import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.postgres.PgBouncer;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.cluster.tls.CertificateFiles;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.samples.chaos.client.ClientHistory;
import io.akkord.samples.chaos.client.GraphRun;
import io.akkord.samples.chaos.client.GraphStream;
import io.akkord.samples.chaos.client.HistoryClients;
import io.akkord.samples.chaos.clock.Clocks;
import io.akkord.samples.chaos.ground.Disks;
import io.akkord.samples.chaos.ground.Networks;
import io.akkord.samples.chaos.ground.NodeId;
import io.akkord.samples.chaos.ground.SmallDisk;
import io.akkord.samples.chaos.ground.Terrain;
import io.akkord.samples.chaos.nemesis.Need;
import io.akkord.samples.chaos.nemesis.Nemesis;
import io.akkord.samples.chaos.stage.Nodes;
import io.akkord.samples.chaos.stage.Stage;
import io.akkord.samples.chaos.trial.Trial;
import io.akkord.samples.chaos.trial.Trials;
import io.akkord.samples.chaos.work.RandomGraphs;
import io.akkord.samples.orders.OrderStream;
import io.akkord.samples.orders.Releases;
import io.akkord.samples.support.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One run: graphs and faults for a time, then healing, waiting and judging. */
final class Chaos {

    /**
     * What to do.
     *
     * @param seconds how long faults come; empty for as long as it takes each kind to strike once
     * @param everySeconds how long after one the next starts, on average
     * @param fast whether the profile {@code fast} is used
     * @param settleSeconds how long graphs may take to end after everything is healed
     */
    record Orders(
            OptionalInt seconds,
            int everySeconds,
            long seed,
            boolean fast,
            List<Nemesis> kinds,
            int settleSeconds,
            Setup setup) {}

    /**
     * @param partial whether the nodes use TLS, and further clients record a history
     * @param pooler whether the coordinators reach the database through PgBouncer
     */
    record Setup(boolean partial, boolean pooler) {}

    /**
     * What happened.
     *
     * @param kinds faults of each kind
     */
    record Outcome(Verdict verdict, Map<String, Integer> kinds, double seconds, ClientHistory history) {}

    private static final int COORDINATORS = 3;
    /** Processes are killed from outside here: no task is to be quarantined for that. */
    private static final String NOBODYS_FAULT = "akkord.coordinator.executing-deaths=1000";

    /** Clocks jump by ten years, and a name must still be taken afterwards. */
    private static final String NAMES_STAY = "akkord.journal.keep-named-for=36500d";

    private static final int WORKERS = 2;
    private static final int SLOTS = 2;
    private static final int POOLED_CONNECTIONS = 20;
    private static final int GRAPHS_AT_A_TIME = 3;
    private static final int TICK_MILLIS = 200;
    private static final int LONG_PATIENCE_SECONDS = 300;

    private final Orders orders;
    private final Path directory;
    private final FaultLog log;
    private final Verdict verdict = new Verdict();
    private final ClientHistory history = new ClientHistory();

    Chaos(Orders orders, Path directory, Terminal terminal) {
        this.orders = orders;
        this.directory = directory;
        this.log = new FaultLog(terminal, directory.resolve("happenings"));
    }

    Outcome run() throws IOException, InterruptedException {
        requireTools();
        RandomGraphs source = new RandomGraphs(orders.seed(), directory.resolve("tried"));
        List<Clocks> clocks = needs(Need.CLOCKS) ? List.of(new Clocks(directory.resolve("clocks"))) : List.of();
        try (PostgresServer server = PostgresServer.start();
                PgBouncer pooler = orders.setup().pooler() ? PgBouncer.start(server, POOLED_CONNECTIONS) : null;
                Terrain terrain = terrain(pooler == null ? server.access() : pooler.access());
                Disks disks = new Disks(needs(Need.DISK), directory);
                ProcessCluster cluster = ProcessCluster.start(secure(plan(server, disks, clocks), terrain), terrain)) {
            Releases releases = new Releases(cluster, directory);
            cluster.addWorkers(WORKERS);
            try (ClusterAccess access = cluster.access(tls());
                    HistoryClients callers = new HistoryClients(history, log::seconds);
                    Trials trials = new Trials(directory);
                    GraphStream graphs = new GraphStream(access.session(), source, this::ended);
                    OrderStream workflows = new OrderStream(access, releases, directory, !clocks.isEmpty())) {
                awaitOpening(workflows);
                log.begin();
                log.say("started " + COORDINATORS + " coordinators and " + WORKERS + " workers");
                Stage stage = new Stage(
                        new Nodes(cluster),
                        new Stage.Database(server),
                        graphs,
                        terrain,
                        disks.list(),
                        clocks,
                        trials,
                        releases);
                if (orders.setup().partial()) {
                    cluster.addresses().forEach(at -> callers.watch(at.toString(), cluster.access(tls(), List.of(at))));
                    callers.callEntities(access.session());
                }
                strike(stage, workflows);
                if (!settle(stage, workflows)) {
                    diagnose(access, stage, workflows);
                }
                if (!callers.finish(orders.settleSeconds())) {
                    verdict.hung("a call of an entity or a lock");
                }
                if (orders.setup().partial()) {
                    log.say("the slowest calls of entities took " + history.slowestByMinute());
                }
                log.say("judging");
                history.violations().forEach(verdict::wrong);
                verdict.workflows(workflows.judge());
                judge(stage);
            }
        }
        if (orders.seconds().isEmpty()) {
            orders.kinds().stream()
                    .map(Nemesis::kind)
                    .filter(kind -> !log.counts().containsKey(kind))
                    .forEach(verdict::neverStruck);
        }
        return new Outcome(verdict, log.counts(), log.seconds(), history);
    }

    /** Before anything is started. */
    private void requireTools() {
        if (needs(Need.NETWORKS)) {
            Networks.requireTools();
        }
        if (needs(Need.DISK)) {
            SmallDisk.requireTools();
        }
    }

    private Terrain terrain(PostgresAccess database) {
        List<NodeId> nodes = Stream.concat(
                        IntStream.range(0, COORDINATORS).mapToObj(number -> new NodeId(true, number)),
                        IntStream.range(0, WORKERS).mapToObj(number -> new NodeId(false, number)))
                .toList();
        return new Terrain(nodes, needs(Need.NETWORKS), needs(Need.LINKS), database);
    }

    private boolean needs(Need need) {
        return orders.kinds().stream().anyMatch(kind -> kind.need() == need);
    }

    private Plan plan(PostgresServer server, Disks disks, List<Clocks> clocks) {
        Plan plan = Plan.of(directory, 0)
                .withCoordinators(COORDINATORS, server.writeSettings(directory.resolve("journal.conf")))
                .withSlots(SLOTS)
                .withSetting(NOBODYS_FAULT)
                .withSetting(NAMES_STAY)
                .withAllow(Place.ALLOWED);
        for (String setting : disks.settings()) {
            plan = plan.withSetting(setting);
        }
        for (Clocks shifted : clocks) {
            plan = plan.withFlags(plan.flags().with(shifted.flag()));
        }
        return Releases.prepare(orders.fast() ? plan.withProfile("fast") : plan);
    }

    private Plan secure(Plan plan, Terrain terrain) {
        if (!orders.setup().partial()) {
            return plan;
        }
        CertificateFiles.make(certificates(), terrain.hosts(), Optional.empty());
        return plan.withProfile("secure").withSetting("akkord.tls.directory=\"" + certificates() + "\"");
    }

    private Map<String, String> tls() {
        return orders.setup().partial()
                ? Map.of(
                        "akkord.tls.enabled",
                        "on",
                        "akkord.tls.directory",
                        certificates().toString())
                : Map.of();
    }

    private Path certificates() {
        return directory.toAbsolutePath().resolve("certs");
    }

    /** Otherwise the faults may keep every order from being placed. If the workflows never start, the verdict says so. */
    private static void awaitOpening(OrderStream workflows) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LONG_PATIENCE_SECONDS);
        while (!workflows.isOpen() && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
        }
    }

    private void strike(Stage stage, OrderStream workflows) throws InterruptedException {
        Faults faults = faults(stage);
        while (orders.seconds().isPresent() ? log.seconds() < orders.seconds().getAsInt() : !faults.areOver()) {
            faults.look();
            stage.graphs().keep(orders.setup().partial() ? 1 : GRAPHS_AT_A_TIME);
            workflows.keep();
            tend(stage);
            TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
        }
        faults.healAll();
        log.say("no more faults; waiting for " + stage.graphs().open().size() + " graphs");
    }

    private Faults faults(Stage stage) {
        if (orders.seconds().isEmpty()) {
            FaultSchedule schedule = FaultSchedule.eachOnce(orders.seed(), orders.everySeconds(), orders.kinds());
            return new Faults(schedule, LONG_PATIENCE_SECONDS, stage, log);
        }
        return Faults.draw(
                orders.seed(), orders.seconds().getAsInt(), orders.everySeconds(), orders.kinds(), stage, log);
    }

    private void tend(Stage stage) {
        for (String ended : stage.nodes().tend()) {
            log.say("ended by itself: " + ended);
            verdict.endedByItself(ended);
        }
    }

    /** Returns whether everything has ended and all nodes are up in time. */
    private boolean settle(Stage stage, OrderStream workflows) throws InterruptedException {
        double from = log.seconds();
        boolean settled = false;
        while (!settled && log.seconds() - from < orders.settleSeconds()) {
            tend(stage);
            boolean ended = stage.graphs().collect();
            settled = workflows.collect()
                    && ended
                    && stage.nodes().areWhole()
                    && stage.trials().areOver();
            TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
        }
        stage.graphs()
                .open()
                .forEach(run -> verdict.hung(run.drawn().id() + " ("
                        + run.drawn().shape() + ", " + run.drawn().tasks() + " tasks): " + run.standstill()));
        return settled;
    }

    private void diagnose(ClusterAccess access, Stage stage, OrderStream workflows) throws InterruptedException {
        List<String> open = Stream.concat(
                        workflows.openGraphs().stream(),
                        stage.graphs().open().stream().map(run -> run.drawn().id()))
                .toList();
        Nodes nodes = stage.nodes();
        Diagnosis.of(access, open, nodes.all().stream().map(nodes::process).toList())
                .forEach(log::say);
    }

    /** A cluster of its own has a journal of its own. */
    private void judge(Trial trial) {
        if (!trial.isOver()) {
            verdict.hung("the trial in " + trial.journal());
            return;
        }
        trial.findings().forEach(each -> verdict.wrong(trial.journal() + ": " + each));
        try (GraphJournal journal = GraphJournal.open(trial.journal())) {
            Judge judge = new Judge(journal, verdict);
            trial.runs().forEach(judge::judge);
        } catch (JournalUnavailableException e) {
            verdict.lost(trial.journal() + ": " + e.getMessage());
        }
    }

    private void ended(GraphRun run) {
        log.say(String.format(
                Locale.ROOT,
                "graph  %s (%s, %d tasks) ended after %.1f s, %d wrong",
                run.drawn().id(),
                run.drawn().shape(),
                run.drawn().tasks(),
                run.seconds(),
                run.wrong()));
    }

    private void judge(Stage stage) throws InterruptedException {
        stage.trials().all().forEach(this::judge);
        Recheck recheck = new Recheck(verdict);
        for (GraphRun run : stage.graphs().runs()) {
            recheck.ask(run);
        }
        try (GraphJournal journal = GraphJournal.open(stage.database().server().access())) {
            Judge judge = new Judge(journal, verdict);
            stage.graphs().runs().forEach(judge::judge);
            verdict.findings(CatalogueJudge.judge(journal));
            if (!verdict.isClean()) {
                stage.graphs()
                        .runs()
                        .forEach(run -> judge.dump(
                                run.drawn().id(),
                                directory
                                        .resolve("journals")
                                        .resolve(run.drawn().id() + ".json")));
            }
        }
    }
}
