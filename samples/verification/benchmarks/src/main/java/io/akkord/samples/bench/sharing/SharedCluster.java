package io.akkord.samples.bench.sharing;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.cluster.tls.Tokens;
import io.akkord.samples.bench.Merge;
import io.akkord.samples.bench.clients.Submitters;
import io.akkord.samples.support.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * A coordinator and four worker processes with two users. Each measurement has its own cluster, so that it inherits
 * neither queued work nor what the scheduler has learned.
 */
final class SharedCluster implements AutoCloseable {

    static final int WORKERS = 4;
    static final int SLOTS_PER_WORKER = 2;
    static final int SLOTS = WORKERS * SLOTS_PER_WORKER;
    static final int WARM_UP_GRAPHS = 200;

    private static final String FIRST_OWNER = "first";
    private static final String SECOND_OWNER = "second";

    private final ProcessCluster processes;
    private final List<ClusterAccess> clients = new ArrayList<>();

    /** @param settings further settings of all nodes, each as {@code key=value} */
    SharedCluster(Path directory, String... settings) throws IOException {
        Plan plan = Plan.of(Files.createDirectories(directory).toAbsolutePath(), 0)
                .withSlots(SLOTS_PER_WORKER)
                .withFlags(JvmFlags.QUICK.with("-Xmx2g"))
                .withAllow(Place.ALLOWED);
        for (String setting : settings) {
            plan = plan.withSetting(setting);
        }
        processes = ProcessCluster.start(withUser(withUser(plan, FIRST_OWNER), SECOND_OWNER));
        startWorkers();
    }

    /** Workers that start together can starve each other on a small machine, until one is taken for dead. */
    private void startWorkers() {
        try {
            for (int worker = 0; worker < WORKERS; worker++) {
                processes.addWorker();
            }
        } catch (RuntimeException e) {
            processes.close();
            throw e;
        }
    }

    private static Plan withUser(Plan plan, String name) {
        String key = "akkord.access.users." + name;
        String hash = Tokens.make(name, tokenFile(plan.directory(), name));
        return plan.withSetting(key + ".right=submitter").withSetting(key + ".tokens=[\"" + hash + "\"]");
    }

    private static Path tokenFile(Path directory, String user) {
        return directory.resolve(user + ".token");
    }

    /** Connects as the first user, and warms the cluster up with empty graphs. */
    Session warmSession() throws InterruptedException, ExecutionException {
        Session session = connect(FIRST_OWNER);
        Submitters.run(SLOTS, WARM_UP_GRAPHS, number -> session.compute(Task.call(Merge::part, number)));
        return session;
    }

    Session sessionOfSecondOwner() {
        return connect(SECOND_OWNER);
    }

    private Session connect(String user) {
        ClusterAccess client = processes.access(Map.of(
                "akkord.access.token-file",
                tokenFile(processes.directory(), user).toString()));
        clients.add(client);
        return client.session();
    }

    /** Returns the file for the {@link Starts} of a group of tasks. */
    Path log(String group) {
        return processes.directory().resolve(group + ".starts");
    }

    long pidOfOneWorker() {
        return processes.workers().getFirst().pid();
    }

    @Override
    public void close() {
        try (processes) {
            clients.forEach(ClusterAccess::close);
        }
    }
}
