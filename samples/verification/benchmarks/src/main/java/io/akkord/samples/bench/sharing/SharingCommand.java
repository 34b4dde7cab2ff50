package io.akkord.samples.bench.sharing;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.api.TaskOptions;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.bench.compare.DataBench;
import io.akkord.samples.bench.compare.PeerOptions;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of graphs that compete for one cluster, as a command. */
@Command(
        name = "sharing",
        description = {
            "Measures how well many graphs share one cluster.",
            "Sleeping tasks run on four worker processes with two slots each. The cases measure response times, the"
                    + " wait of an urgent graph, the shares of two owners, and the failures that a broken worker causes."
                    + " The exit code does not depend on the figures."
        })
public final class SharingCommand implements Callable<Integer> {

    private static final String RESPONSE = "response";
    private static final String SHORTEST_JOB = "shortest-job";
    private static final String URGENT = "urgent";
    private static final String OWNERS = "owners";
    private static final String BROKEN = "broken";
    private static final List<String> CASES = List.of(RESPONSE, SHORTEST_JOB, URGENT, OWNERS, BROKEN);

    private final Terminal terminal;

    @Option(
            names = "--only",
            split = ",",
            description = "Selects cases from response, shortest-job, urgent, owners and broken. Default: all.")
    private List<String> only = List.of("");

    @Option(
            names = "--graphs",
            description = "Sets the number of graphs in the trace, and in the queue before the urgent graph. The large"
                    + " owner has a fifth as many graphs, and the case broken has a tenth as many tasks of each kind."
                    + " Default: ${DEFAULT-VALUE}.")
    private int graphs = 1_000;

    @Option(
            names = "--seconds",
            description = "Sets how long each share of the case owners is measured. Default: ${DEFAULT-VALUE}.")
    private int seconds = 20;

    @Option(names = "--seed", description = "Sets the seed of the trace. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Mixin
    private PeerOptions peers = new PeerOptions();

    @Mixin
    private RunOptions run = new RunOptions();

    public SharingCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        Options.requireAtLeast("--graphs", graphs, 10);
        Options.requireAtLeast("--seconds", seconds, 1);
        DataBench.requireCases(only, CASES);
        RunDirectory directory = run.directory("sharing");
        terminal.say("sharing  " + graphs + " graphs, seed " + seed + "   files: " + directory.path());
        Json outcome = Json.object()
                .put("benchmark", "sharing")
                .put("workers", SharedCluster.WORKERS)
                .put("slots", SharedCluster.SLOTS)
                .put("graphs", graphs)
                .put("seed", seed);
        Trace trace = Trace.random(graphs, SharedCluster.SLOTS, seed);
        SharingReport report = new SharingReport(terminal, trace.idealResponseSeconds(SharedCluster.SLOTS), outcome);
        if (isChosen(RESPONSE)) {
            report.peers(replayOnPeers(trace, directory));
        }
        measure(trace, directory.path(), report);
        run.print(terminal, outcome.put("load", Load.average()), directory);
        return ExitCode.OK;
    }

    private List<JsonNode> replayOnPeers(Trace trace, RunDirectory directory) throws IOException, InterruptedException {
        List<String> arguments = List.of(
                "--trace=" + trace.write(directory.path().resolve("trace.csv")),
                "--workers=" + SharedCluster.WORKERS,
                "--slots=" + SharedCluster.SLOTS_PER_WORKER,
                "--warm=" + SharedCluster.WARM_UP_GRAPHS);
        return peers.lines("sharing.py", arguments, directory, terminal);
    }

    private void measure(Trace trace, Path folder, SharingReport report)
            throws IOException, InterruptedException, ExecutionException {
        if (begins(RESPONSE)) {
            report.response("response", ResponseCase.withDefaults(folder.resolve(RESPONSE), trace));
        }
        if (begins(SHORTEST_JOB)) {
            report.response("shortestJob", ResponseCase.withShortestJobFirst(folder.resolve(SHORTEST_JOB), trace));
        }
        if (begins(URGENT)) {
            report.urgent(UrgentCase.overtakenBy(folder.resolve(URGENT), graphs));
        }
        if (begins(OWNERS)) {
            report.owners(OwnersCase.measure(folder.resolve(OWNERS), graphs / 5, Duration.ofSeconds(seconds)));
        }
        if (begins(BROKEN)) {
            int tasks = graphs / 10;
            report.brokenWorker(
                    BrokenWorkerCase.measure(folder.resolve("broken-pure"), tasks, TaskOptions.DEFAULT),
                    BrokenWorkerCase.measure(folder.resolve("broken-effects"), tasks, TaskOptions.DEFAULT.asEffect()));
        }
    }

    /** Announces a chosen case, which is silent until it ends. */
    private boolean begins(String name) {
        if (isChosen(name)) {
            terminal.say("Measuring the case " + name);
        }
        return isChosen(name);
    }

    private boolean isChosen(String name) {
        return only.stream().anyMatch(name::contains);
    }
}
