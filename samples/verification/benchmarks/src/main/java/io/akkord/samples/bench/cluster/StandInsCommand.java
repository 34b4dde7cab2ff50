package io.akkord.samples.bench.cluster;

import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.samples.bench.Merge;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of one coordinator with more workers than this machine could run. */
@Command(
        name = "stand-ins",
        description = {
            "Measures a coordinator with thousands of simulated workers.",
            "The coordinator and its journal are real. The simulated workers send heartbeats and report each task"
                    + " as completed when its run time has passed. The report shows how much of the"
                    + " simulated workers' capacity was used."
        })
public final class StandInsCommand implements Callable<Integer> {

    /** The graph has tasks for so many further run times, so that its end is not measured. */
    private static final int SPARE_ROUNDS = 5;

    private static final int END_MINUTES = 10;

    private final Terminal terminal;

    @Option(names = "--workers", description = "Sets the number of simulated workers. Default: ${DEFAULT-VALUE}.")
    private int workers = 2_000;

    @Option(
            names = "--slots",
            description = "Sets the number of slots of each simulated worker. Default: ${DEFAULT-VALUE}.")
    private int slots = 8;

    @Option(
            names = "--task-millis",
            description = "Sets the run time of each task, in milliseconds. Default: ${DEFAULT-VALUE}.")
    private int taskMillis = 1_000;

    @Option(
            names = "--warm-seconds",
            description = "Sets the length of the warm-up after the submission, in seconds. Default: ${DEFAULT-VALUE}.")
    private int warmSeconds = 60;

    @Option(
            names = "--seconds",
            description = "Sets the length of the measurement, in seconds. Default: ${DEFAULT-VALUE}.")
    private int seconds = 30;

    @Option(
            names = "--graphs",
            description =
                    "Divides the tasks among this many graphs, which are submitted at once. Default: ${DEFAULT-VALUE}.")
    private int graphs = 1;

    @Mixin
    private RunOptions run = new RunOptions();

    public StandInsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Options.requireAtLeast("--workers", workers, 1);
        Options.requireAtLeast("--slots", slots, 1);
        Options.requireAtLeast("--graphs", graphs, 1);
        Options.requireAtLeast("--task-millis", taskMillis, 1);
        Options.requireAtLeast("--warm-seconds", warmSeconds, 0);
        Options.requireAtLeast("--seconds", seconds, 1);
        int tasks = Math.toIntExact(((warmSeconds + seconds) * 1000L / taskMillis + SPARE_ROUNDS) * workers * slots);
        RunDirectory directory = run.directory("stand-ins");
        terminal.say("stand-ins  " + workers + " with " + slots + " slots, " + tasks + " tasks   files: "
                + directory.path());
        Json outcome = Json.object()
                .put("benchmark", "stand-ins")
                .put("workers", workers)
                .put("slots", slots)
                .put("graphs", graphs)
                .put("taskMillis", taskMillis)
                .put("tasks", tasks);
        try (ProcessCluster cluster =
                        ProcessCluster.start(Plan.of(directory.path(), 0).withFlags(JvmFlags.AS_LAUNCHED));
                Session session = cluster.connect();
                StandIns standIns = new StandIns()) {
            Task<Long> work = Merge.graph((tasks - 1) / graphs + 1);
            // The graphs are compiled first, because the stand-ins share this JVM and its garbage collector.
            List<GraphHandle<Long>> submitted =
                    Stream.generate(() -> session.submit(work)).limit(graphs).toList();
            submitted.getFirst().status().toCompletableFuture().join();
            standIns.start(cluster.address(), workers, slots, Duration.ofMillis(taskMillis));

            TimeUnit.SECONDS.sleep(warmSeconds);
            measure(standIns, new ProcessUsage(List.of(cluster.coordinator().pid())), outcome);
            for (GraphHandle<Long> graph : submitted) {
                graph.result()
                        .toCompletableFuture()
                        .orTimeout(END_MINUTES, TimeUnit.MINUTES)
                        .join();
            }
            run.print(terminal, outcome.put("lostWorkers", standIns.lost()), directory);
            return standIns.lost() == 0 ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private void measure(StandIns standIns, ProcessUsage coordinator, Json outcome) throws InterruptedException {
        double cpuBefore = coordinator.cpuSeconds();
        long began = System.nanoTime();
        long busyBefore = standIns.busyNanos(began);
        TimeUnit.SECONDS.sleep(seconds);
        long now = System.nanoTime();
        double busySlots = (double) (standIns.busyNanos(now) - busyBefore) / (now - began);
        double busyPercent = 100 * busySlots / workers / slots;
        double cpuPercent = 100 * (coordinator.cpuSeconds() - cpuBefore) / seconds;
        terminal.say(String.format(
                Locale.ROOT,
                "The slots were %.1f %% busy. The coordinator used %.0f %% of a core and lost %d simulated workers.",
                busyPercent,
                cpuPercent,
                standIns.lost()));
        outcome.put("busyPercent", busyPercent)
                .put("tasksPerSecond", busySlots * 1000 / taskMillis)
                .put("cpuPercentOfCoordinator", cpuPercent)
                .put("load", Load.average());
    }
}
