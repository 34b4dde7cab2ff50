package io.akkord.cluster.cli.node;

import io.akkord.api.GraphFilter;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.cli.graph.Answers;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Stopwatch;
import io.akkord.cluster.internal.message.SpellingSuggestion;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.DrainPlan;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.liveness.WorkerInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has a node leave as SIGTERM does, from elsewhere. */
@Command(
        name = "drain",
        description = {
            "Removes a node from the cluster gracefully.",
            "A draining worker receives no new tasks, finishes its running tasks and hands its results to other"
                    + " workers. A draining coordinator hands its graphs to another coordinator.",
            "The command waits until the node has left, and the node's process then exits."
        })
public final class DrainCommand implements Callable<Integer> {

    private static final long PAUSE_MILLIS = 250;

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            paramLabel = "NODE",
            description = "Selects the node by its HOST:PORT address, as \"akkord nodes\" shows it.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String node;

    @Option(
            names = "--timeout",
            converter = DurationConverter.class,
            defaultValue = "90s",
            showDefaultValue = Visibility.ALWAYS,
            description = "Stops waiting after this time. The node leaves the cluster even if the wait times out.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Duration timeout;

    @Option(
            names = "--dry-run",
            description = "Reports which work would move and which capacity the cluster would lose, without draining"
                    + " the node.")
    private boolean dryRun;

    public DrainCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterAccess access = cluster.connect(context)) {
            if (dryRun) {
                return plan(access);
            }
            Stopwatch watch = new Stopwatch();
            Optional<List<String>> others = Answers.of(access.askToLeave(node));
            if (others.isPresent()) {
                return unknown(others.get());
            }
            while (others.isEmpty()) {
                if (watch.seconds() > timeout.toMillis() / 1000.0) {
                    throw new TimeoutException(
                            node + " has not left after " + timeout.toSeconds()
                                    + " s. It will leave when its tasks have finished, or after its akkord.worker.leave-timeout");
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                others = Answers.of(access.askToLeave(node));
            }
            context.terminal()
                    .data(
                            cluster.json()
                                    ? Json.object()
                                            .put("node", node)
                                            .put("left", true)
                                            .put("seconds", watch.seconds())
                                    : node + " has left");
            return ExitCode.OK;
        }
    }

    private int plan(ClusterAccess access) {
        List<NodeReport> all = access.admin().nodes();
        Optional<NodeReport> named = all.stream()
                .filter(each -> each.isNamed(node)
                        && (each.isCoordinator() || each.worker().isPresent()))
                .findFirst();
        if (named.isEmpty()) {
            return unknown(all.stream()
                    .flatMap(each -> each.worker().stream())
                    .map(WorkerInfo::node)
                    .toList());
        }
        List<GraphStatus> unfinished = Answers.of(
                access.session().graphs(GraphFilter.ALL.withStates(GraphStatus.State.RUNNING, GraphStatus.State.IDLE)));
        DrainPlan plan = DrainPlan.of(named.get(), all, access.admin().describe(unfinished));
        context.terminal().data(cluster.json() ? DrainPlanView.json(plan) : DrainPlanView.text(plan));
        return plan.refused() ? ExitCode.FAILED : ExitCode.OK;
    }

    private int unknown(List<String> nodes) {
        String known = nodes.isEmpty() ? "No worker is registered" : "There are workers at " + String.join(", ", nodes);
        context.terminal()
                .error("no node \"" + node + "\" is in the cluster. "
                        + SpellingSuggestion.to(node, nodes)
                                .map(near -> "Maybe you mean " + near)
                                .orElse(known));
        return ExitCode.NOT_FOUND;
    }
}
