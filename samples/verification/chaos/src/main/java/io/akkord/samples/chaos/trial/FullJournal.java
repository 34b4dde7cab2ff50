package io.akkord.samples.chaos.trial;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Session;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.samples.chaos.client.GraphRun;
import io.akkord.samples.chaos.ground.SmallDisk;
import io.akkord.samples.chaos.work.RandomGraph;
import io.akkord.samples.chaos.work.RandomGraphs;
import io.akkord.samples.support.Place;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * A coordinator over LevelDB on a tiny disk, with a worker. While a graph runs the disk fills: first no new graph is
 * taken, then nothing is dispatched and the graph says so, then nothing is written; nobody dies of it; once there is room it goes on by itself, and
 * new graphs are taken again.
 */
public final class FullJournal extends Trial {

    private static final int MEGABYTES = 160;
    private static final int ADMISSION = 48;
    private static final int DISPATCH = 32;
    private static final int BETWEEN = (ADMISSION + DISPATCH) / 2;
    /** What may stay free while the disk is full: less than half of what dispatch needs. */
    private static final int NEARLY_MEGABYTES = 6;

    private static final int QUIET_SECONDS = 3;
    /** Few tasks are dispatched ahead, so that a pause of dispatch soon is one of the graph. */
    private static final String SMALL_WINDOW = "akkord.coordinator.window=16";

    private final Path directory;
    private final RandomGraphs source;
    private final int leftMegabytes;
    private final SmallDisk disk;

    /**
     * A trial.
     *
     * @param directory for its disk and the logs of its nodes
     */
    public FullJournal(Path directory, SplittableRandom random) {
        this.directory = directory;
        this.leftMegabytes = random.nextBoolean() ? 0 : NEARLY_MEGABYTES;
        this.source = new RandomGraphs(random.nextLong(), directory.resolve("tried"));
        this.disk = SmallDisk.mount(directory.resolve("disk"), MEGABYTES);
    }

    @Override
    ProcessCluster start() {
        return ProcessCluster.start(plan());
    }

    @Override
    ClusterAccess connect(ProcessCluster cluster) {
        return cluster.access();
    }

    private Plan plan() {
        Plan plan = Plan.of(directory, 1)
                .withSlots(2)
                .withAllow(Place.ALLOWED)
                .withSetting(SMALL_WINDOW)
                .withSetting("akkord.journal.min-free-space=" + DISPATCH + " MiB")
                .withSetting("akkord.storage.stop-admission-below=" + ADMISSION + " MiB")
                .withSetting("akkord.storage.pause-dispatch-below=" + DISPATCH + " MiB");
        for (String what : List.of("journal", "snapshots", "checkpoints", "spill")) {
            Path place = disk.directory().toAbsolutePath().resolve(what);
            plan = plan.withSetting("akkord.storage." + what + "=\"" + place + "\"");
        }
        return plan;
    }

    @Override
    void tryOut(ProcessCluster cluster, Session session) throws InterruptedException {
        GraphRun run = begin(session, source.next().atOnce());
        await("a graph has begun", () -> run.acknowledged().recorded() > 0);
        disk.fill(BETWEEN);
        await("a new graph is refused", () -> isRefused(session));
        disk.fill(DISPATCH - BETWEEN / 4);
        await("the graph says that it is paused", () -> run.standstill().contains("paused: the disk of"));
        awaitQuiet(run);
        disk.fill(leftMegabytes);
        int kept = run.acknowledged().recorded();
        awaitHealing();
        if (run.acknowledged().recorded() > kept) {
            found("from " + kept + " to " + run.acknowledged().recorded() + " tasks were recorded while the disk"
                    + " was full");
        }
        disk.free();
        await("the graph has ended", () -> run.stage() == GraphRun.Stage.ENDED);
        GraphRun next = begin(session, source.next().atOnce());
        await("another graph has ended", () -> next.stage() == GraphRun.Stage.ENDED);
    }

    /** What was taken all the same, before the disk was looked at again, has to end as any other. */
    private boolean isRefused(Session session) {
        RandomGraph drawn = source.next().atOnce();
        try {
            session.submit(drawn.graph(), drawn.options());
            begin(session, drawn);
            return false;
        } catch (GraphRejectedException e) {
            return String.valueOf(e.getMessage()).contains("new graphs are rejected");
        }
    }

    /** What was dispatched before the pause still runs, and there is room to record it. */
    private void awaitQuiet(GraphRun run) throws InterruptedException {
        int[] last = {-1};
        long[] since = {System.nanoTime()};
        await("what was dispatched before the pause has ended", () -> {
            int now = run.acknowledged().recorded();
            since[0] = now == last[0] ? since[0] : System.nanoTime();
            last[0] = now;
            return System.nanoTime() - since[0] > TimeUnit.SECONDS.toNanos(QUIET_SECONDS);
        });
    }

    @Override
    public Path journal() {
        return disk.directory().resolve("journal");
    }

    @Override
    public void close() {
        disk.close();
    }
}
