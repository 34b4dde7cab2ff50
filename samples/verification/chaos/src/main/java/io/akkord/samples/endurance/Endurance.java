package io.akkord.samples.endurance;

import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.chaos.Diagnosis;
import io.akkord.samples.chaos.FaultLog;
import io.akkord.samples.chaos.Faults;
import io.akkord.samples.chaos.client.GraphStream;
import io.akkord.samples.chaos.ground.NodeId;
import io.akkord.samples.chaos.ground.Terrain;
import io.akkord.samples.chaos.nemesis.Kinds;
import io.akkord.samples.chaos.nemesis.Nemesis;
import io.akkord.samples.chaos.stage.Nodes;
import io.akkord.samples.chaos.stage.Stage;
import io.akkord.samples.chaos.trial.Trials;
import io.akkord.samples.chaos.work.RandomGraphs;
import io.akkord.samples.orders.OrderStream;
import io.akkord.samples.orders.Releases;
import io.akkord.storage.internal.testkit.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One run: all jobs under faults, then the verdict of the oracles, then two restores. To be used once. */
final class Endurance {

    private static final int SALES_PER_SECOND = 50;
    private static final int TICK_MILLIS = 250;

    /** These two nodes outlive the faults. The worker has none of the shop's code, so no deploy needs to restart it. */
    private static final NodeId OLD_COORDINATOR = new NodeId(true, 0);

    private static final NodeId OLD_WORKER = new NodeId(false, 0);

    private static final List<NodeId> NODES =
            List.of(OLD_COORDINATOR, new NodeId(true, 1), OLD_WORKER, new NodeId(false, 1), new NodeId(false, 2));

    private static final List<String> FAULTS = List.of(
            "kill-worker",
            "kill-coordinator",
            "kill-all",
            "freeze-worker",
            "stop-database",
            "kill-database",
            "database-failover",
            "deploy");

    /** @param everySeconds the average time between two faults */
    record Plan(int seconds, int everySeconds, long seed) {}

    /** What remains of the first cluster for the restores. */
    private record Remains(Releases releases, Optional<Path> runningBackup, Backups.Snapshot snapshot) {}

    private final Plan plan;
    private final Path directory;
    private final FaultLog log;
    private final Findings findings;
    private final Gauges gauges;
    private final Progress progress = new Progress();
    private final List<Oracle.Answer> answers = new CopyOnWriteArrayList<>();
    private final S3Server store = S3Server.shared();
    private final Credentials credentials;

    Endurance(Plan plan, Path directory, FaultLog log) throws IOException {
        this.plan = plan;
        this.directory = directory.toAbsolutePath();
        this.log = log;
        this.findings = new Findings(log);
        this.gauges = new Gauges(this.directory.resolve("gauges"));
        this.credentials = new Credentials(this.directory);
    }

    @SuppressWarnings("try") // The renewals only have to last.
    Report run() throws Exception {
        try (Routine renewals = watched("renewals", Credentials.RENEWAL_SECONDS, credentials::renew);
                Data data = new Data(directory.resolve("data"), store, plan.seed())) {
            data.uploadPhotos();
            data.sell(SALES_PER_SECOND);
            Remains remains = runCluster(data);
            Recovery recovery = new Recovery(store, credentials, data, remains.releases(), findings, log);
            if (remains.runningBackup().isPresent()) {
                recovery.checkThatTheStreamStops(remains.runningBackup().get(), directory.resolve("restored-ahead"));
            }
            recovery.checkThatAllJobsGoOn(remains.snapshot(), directory.resolve("restored"));
        }
        return new Report(
                plan,
                findings.wrong(),
                findings.stalled(),
                log.counts(),
                progress.counts(),
                progress.longestPauses(),
                gauges.growth(plan.seconds()));
    }

    private Remains runCluster(Data data) throws Exception {
        try (Site site = new Site(directory.resolve("cluster"), store, credentials);
                Terrain terrain =
                        new Terrain(NODES, false, false, site.database().access());
                ProcessCluster cluster = ProcessCluster.start(site.plan(2), terrain)) {
            cluster.addWorker();
            Releases releases = new Releases(cluster, directory.resolve("releases"));
            cluster.addWorkers(2);
            try (ClusterAccess shop = cluster.access(credentials.shop());
                    Analyst analyst = new Analyst(site, cluster, credentials, data);
                    OrderStream orders = new OrderStream(shop, releases, directory.resolve("data"), false)) {
                Stage stage = new Stage(
                        new Nodes(cluster),
                        new Stage.Database(site.database()),
                        new GraphStream(shop.session(), new RandomGraphs(plan.seed(), directory), run -> {}),
                        terrain,
                        List.of(),
                        List.of(),
                        new Trials(directory),
                        releases);
                Backups backups = new Backups(directory.resolve("backups"), site, analyst, findings);
                analyst.deploy(directory.resolve("releases"));
                log.say("started all jobs on the cluster at " + cluster.addresses());
                log.begin();
                List<Routine> clients = startClients(site, stage.nodes(), analyst, backups, data);
                try {
                    progress.watch("orders", 0, orders::ended);
                    progress.watch("oldestOrder", 0, orders::oldestOpen);
                    strike(stage, orders, analyst);
                } finally {
                    clients.forEach(Routine::close);
                }
                orders.keep();
                Backups.Snapshot snapshot = backups.snapshot(orders, data);
                data.sell(SALES_PER_SECOND);
                judge(stage.nodes(), orders, analyst, data);
                return new Remains(releases, backups.latest(), snapshot);
            }
        }
    }

    private List<Routine> startClients(Site site, Nodes nodes, Analyst analyst, Backups backups, Data data) {
        progress.watch(
                "rows", 0, () -> answers.isEmpty() ? 0 : answers.getLast().rows());
        progress.watch("trainings", 30, () -> data.runsOf("train"));
        progress.watch("inferences", 30, () -> data.runsOf("classify"));
        return List.of(
                watched("queries", 5, () -> answers.add(analyst.query())),
                watched("deploys", 100, () -> analyst.deploy(directory.resolve("releases"))),
                watched("backups", 70, backups::rotate),
                watched("prunings", 150, site::pruneCode),
                every("sales", 1, () -> data.sell(SALES_PER_SECOND)),
                every(
                        "listings",
                        10,
                        () -> findings.addFailedGraphs(analyst.access().session())),
                every("store sizes", 10, () -> gauges.sampleStores(log.seconds(), site)),
                every("node sizes", 30, () -> {
                    if (log.seconds() > plan.seconds() / 6.0) {
                        gauges.sampleNode(log.seconds(), "coordinator", nodes.process(OLD_COORDINATOR));
                        gauges.sampleNode(log.seconds(), "worker", nodes.process(OLD_WORKER));
                    }
                }));
    }

    private Routine watched(String job, int pauseSeconds, Routine.Action action) {
        Routine routine = every(job, pauseSeconds, action);
        progress.watch(job, pauseSeconds, routine::successes);
        return routine;
    }

    private Routine every(String job, int pauseSeconds, Routine.Action action) {
        return Routine.start(job, Duration.ofSeconds(pauseSeconds), action, log);
    }

    /** Both coordinators are killed in the first sixth of the run, and only one of them afterward. */
    private void strike(Stage stage, OrderStream orders, Analyst analyst) throws Exception {
        List<Nemesis> kinds = Stream.concat(Kinds.named(FAULTS).stream(), Stream.of(new BucketOutage(store)))
                .toList();
        Faults faults = Faults.draw(plan.seed(), plan.seconds(), plan.everySeconds(), kinds, stage, log);
        stage.nodes().spare(OLD_WORKER);
        while (log.seconds() < plan.seconds()) {
            if (log.seconds() > plan.seconds() / 6.0) {
                stage.nodes().spare(OLD_COORDINATOR);
            }
            faults.look();
            orders.keep();
            tend(stage.nodes());
            for (String job : progress.update(log.seconds())) {
                findings.addStall(job + " stood still until " + Math.round(log.seconds()) + " s");
                diagnose(stage.nodes(), orders, analyst);
            }
            TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
        }
        faults.healAll();
        findings.await("all nodes are up", () -> {
            tend(stage.nodes());
            return stage.nodes().areWhole();
        });
        log.say("no more faults, after " + progress.counts());
    }

    private void tend(Nodes nodes) {
        findings.addWrong(
                nodes.tend().stream().map(node -> "a node has exited: " + node).toList());
    }

    private void judge(Nodes nodes, OrderStream orders, Analyst analyst, Data data) throws Exception {
        if (!findings.await("all orders have ended", orders::collect)) {
            diagnose(nodes, orders, analyst);
        }
        findings.addWrong(orders.judge().violations());
        answers.add(analyst.catchUp(findings));
        findings.addFailedGraphs(analyst.access().session());
        tend(nodes);
        nodes.kill(nodes.all());
        findings.addWrong(Oracle.judge(data.evidence(), answers, false));
    }

    private void diagnose(Nodes nodes, OrderStream orders, Analyst analyst) throws InterruptedException {
        List<String> graphs = new ArrayList<>(List.of("train", "classify"));
        graphs.addAll(orders.openGraphs());
        Diagnosis.of(
                        analyst.access(),
                        graphs,
                        nodes.all().stream().map(nodes::process).toList())
                .forEach(log::say);
    }
}
