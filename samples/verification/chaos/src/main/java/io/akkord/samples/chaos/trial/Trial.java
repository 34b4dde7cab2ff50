package io.akkord.samples.chaos.trial;

import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.chaos.client.GraphRun;
import io.akkord.samples.chaos.work.RandomGraph;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A fault that needs a cluster of its own: one coordinator with a LevelDB journal, and workers. No node may end of it. Runs on a thread of
 * its own; {@link #heal} comes from another.
 */
public abstract class Trial implements Runnable, AutoCloseable {

    private static final int PATIENCE_SECONDS = 120;
    private static final int LOOK_MILLIS = 200;

    private final CountDownLatch mayHeal = new CountDownLatch(1);
    private final List<GraphRun> runs = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    private volatile boolean over;

    abstract ProcessCluster start();

    abstract ClusterAccess connect(ProcessCluster cluster);

    /** Does what is to be tried, and waits for what must come of it. */
    abstract void tryOut(ProcessCluster cluster, Session session) throws InterruptedException;

    /** The LevelDB directory. */
    public abstract Path journal();

    @Override
    public void run() {
        try (ProcessCluster cluster = start();
                ClusterAccess access = connect(cluster)) {
            tryOut(cluster, access.session());
            Stream.concat(cluster.coordinators().stream(), cluster.workers().stream())
                    .filter(node -> !node.isAlive())
                    .map(Trial::death)
                    .forEach(findings::add);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (AkkordException e) {
            findings.add(e.toString());
        } finally {
            over = true;
        }
    }

    private static String death(NodeProcess node) {
        return node.name() + " ended with exit code " + node.exitCode().orElse(0) + ", log " + node.log();
    }

    GraphRun begin(Session session, RandomGraph drawn) {
        GraphRun run = new GraphRun(session, drawn);
        runs.add(run);
        Thread client = new Thread(run, "akkord-chaos-client");
        client.setDaemon(true);
        client.start();
        return run;
    }

    void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AkkordException("not within " + PATIENCE_SECONDS + " s: " + what + "; its first graph: "
                        + runs.getFirst().standstill());
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    void awaitHealing() throws InterruptedException {
        mayHeal.await();
    }

    boolean mayHeal() {
        return mayHeal.getCount() == 0;
    }

    void found(String finding) {
        findings.add(finding);
    }

    /** The fault may end, once all has been seen. */
    public void heal() {
        mayHeal.countDown();
    }

    /** Whether it has ended; what follows may be asked only then. */
    public boolean isOver() {
        return over;
    }

    /** What was not as it should be, for people. */
    public List<String> findings() {
        return List.copyOf(findings);
    }

    /** The graphs that were taken. */
    public List<GraphRun> runs() {
        return List.copyOf(runs);
    }

    @Override
    public void close() {}
}
