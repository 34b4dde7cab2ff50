package io.akkord.samples.bench.cluster;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of a cluster with many real workers. */
@Command(
        name = "cluster",
        description = {
            "Measures a cluster of many real workers on this machine.",
            "The workers each run one task at a time and share a few JVMs. The workers join the cluster, run a merge"
                    + " graph and a shuffle graph, and then stay idle. The command fails if a result is wrong or a"
                    + " live worker is declared lost."
        })
public final class ClusterBenchCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(names = "--workers", description = "Sets the number of worker nodes. Default: ${DEFAULT-VALUE}.")
    private int workers = 20;

    @Option(
            names = "--kill",
            description = "Sets the number of workers that are killed together during a second shuffle. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int kill;

    @Option(
            names = "--idle-seconds",
            description = "Sets the length of the idle period, in seconds. Only the second half of the idle period is"
                    + " measured. Default: ${DEFAULT-VALUE}.")
    private int idleSeconds = 60;

    @Mixin
    private RunOptions run = new RunOptions();

    public ClusterBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Options.requireAtLeast("--kill", kill, 0);
        Options.requireAtLeast("--workers", workers, kill + 1);
        Options.requireAtLeast("--idle-seconds", idleSeconds, 1);
        RunDirectory directory = run.directory("cluster");
        terminal.say("cluster  " + workers + " workers   files: " + directory.path());
        Json outcome = Json.object()
                .put("benchmark", "cluster")
                .put("workers", workers)
                .put("killedWorkers", kill);
        try (ClusterRun cluster = new ClusterRun(directory.path(), workers, kill, terminal, outcome)) {
            cluster.join();
            boolean isRight = cluster.work();
            outcome.put("load", Load.average());
            cluster.idle(Duration.ofSeconds(idleSeconds));
            long lost = cluster.lostWorkers();
            terminal.say((isRight ? "All results are right" : "A result is WRONG") + ", and " + lost
                    + " live workers were declared lost.");
            run.print(terminal, outcome.put("lostWorkers", lost), directory);
            return isRight && lost == 0 ? ExitCode.OK : ExitCode.FAILED;
        }
    }
}
