package io.akkord.cluster.cli.graph;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.admin.WorkerActivity;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "status",
        description = {
            "Shows the current state of a graph.",
            "The output lists the tasks that are running, waiting or being retried. For a hyperparameter"
                    + " search, the output also ranks the candidates."
        })
public final class StatusCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    public StatusCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            GraphStatus status = Answers.status(access, graph.id());
            Standings standings = Standings.of(status, access.session().attach(graph.id()), context.terminal());
            Json json = standings.addTo(StatusView.json(status));
            String text =
                    status.state().isFinal() ? StatusView.text(status) : withActivity(access.admin(), status, json);
            context.terminal().data(cluster.json() ? json : text + standings.text());
            return ExitCode.OK;
        }
    }

    /** Adds the condition and the tasks to the JSON, and returns the whole as text. */
    private String withActivity(ClusterAdmin admin, GraphStatus status, Json json) {
        PendingTasks pending = admin.tasks().pending(status.id());
        WorkerActivity activity =
                status.dispatched() == 0 ? WorkerActivity.NONE : admin.tasks().running(status.id());
        String word = admin.describe(status.id())
                .filter(now -> now.status().state() == status.state())
                .orElseGet(() -> GraphSummary.of(status))
                .word();
        ActivityView.addTo(ActivityView.addTo(json.put("condition", word), pending), activity);
        ActivityView.saySilent(activity, context.terminal());
        return StatusView.text(status, word) + ActivityView.text(pending, activity);
    }
}
