package io.akkord.samples.endurance;

import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.chaos.Diagnosis;
import io.akkord.samples.chaos.FaultLog;
import io.akkord.samples.orders.Releases;
import io.akkord.storage.internal.testkit.S3Server;
import io.akkord.stream.StreamStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Restores backups into new clusters, each with an empty database, bucket and directory. */
record Recovery(
        S3Server store, Credentials credentials, Data data, Releases releases, Findings findings, FaultLog log) {

    private interface Check {
        void run(ProcessCluster cluster, Analyst analyst) throws Exception;
    }

    /** The table has rows that the restored journal does not know, so the stream must stop and say so. */
    void checkThatTheStreamStops(Path backup, Path directory) throws Exception {
        onRestoredCluster(backup, directory, (cluster, analyst) -> {
            Oracle.Answer before = analyst.query();
            // A backup that was taken during a deploy may have the stream between two versions.
            if (analyst.stream().status().state() == StreamStatus.State.PAUSED) {
                analyst.stream().resume();
            }
            if (findings.await(
                    "a stream whose sink is ahead stops",
                    () -> analyst.stream().status().state() == StreamStatus.State.FAILED)) {
                String message = analyst.stream().status().message().orElse("");
                log.say("the stream whose sink is ahead says: " + message);
                if (!message.contains("the journal is older than the output")) {
                    findings.addWrong(List.of("a stream whose sink is ahead does not say so: " + message));
                }
            }
            if (!analyst.query().equals(before)) {
                findings.addWrong(List.of("a restored stream has written to a table that is ahead of it"));
            }
        });
    }

    /** With the sinks of the backup's moment, every job must go on to the right result. */
    void checkThatAllJobsGoOn(Backups.Snapshot snapshot, Path directory) throws Exception {
        snapshot.restoreSinks(data);
        onRestoredCluster(snapshot.backup(), directory, (cluster, analyst) -> {
            analyst.stream().resume();
            try (ClusterAccess shop = cluster.access(credentials.shop())) {
                FutureTask<List<String>> orders =
                        new FutureTask<>(() -> snapshot.orders().finish(shop));
                Thread customers = new Thread(orders, "akkord-endurance-customers");
                customers.start();
                if (findings.await("the restored orders end", orders::isDone)) {
                    findings.addWrong(orders.get());
                } else {
                    log.say(snapshot.orders().progress());
                    Diagnosis.of(shop, snapshot.orders().graphs(), cluster.workers())
                            .forEach(log::say);
                }
                customers.interrupt();
            }
            Oracle.Answer last = analyst.catchUp(findings);
            findings.addFailedGraphs(analyst.access().session());
            cluster.killAll();
            findings.addWrong(Oracle.judge(data.evidence(), List.of(last), true).stream()
                    .map(violation -> "after the restore, " + violation)
                    .toList());
        });
    }

    private void onRestoredCluster(Path backup, Path directory, Check check) throws Exception {
        log.say("restoring " + backup + " in " + directory);
        try (Site site = new Site(directory, store, credentials)) {
            site.restore(backup);
            try (ProcessCluster cluster = ProcessCluster.start(site.plan(1))) {
                releases.installIn(cluster);
                cluster.addWorkers(2);
                try (Analyst analyst = new Analyst(site, cluster, credentials, data)) {
                    check.run(cluster, analyst);
                }
            }
        }
    }
}
