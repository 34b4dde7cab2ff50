package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.ClusterAccess;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "cancel",
        description = {
            "Cancels graphs.",
            "The running tasks of a cancelled graph are interrupted, and then its cleanup tasks run."
        })
public final class CancelCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ActionTarget target = new ActionTarget();

    @Option(
            names = "--reason",
            defaultValue = "by akkord cancel",
            description = "Records this reason for the cancellation in the journal. Default: \"${DEFAULT-VALUE}\".")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String reason;

    @Option(names = "--force", description = "Stops the graph immediately, without running its cleanup tasks.")
    private boolean force;

    public CancelCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return target.single()
                .map(this::cancel)
                .orElseGet(() -> target.apply(context, GraphActions.cancel(reason, force)));
    }

    /** A graph that is named may have ended already, or be the round of a stream. */
    private int cancel(GraphId id) {
        try (ClusterAccess access = target.cluster.connect(context)) {
            Answers.status(access, id);
            GraphHandle<?> handle = access.session().attach(id);
            GraphStatus status = Answers.of(force ? handle.terminate(reason) : handle.cancel(reason));
            StatusView.print(status, target.cluster.json(), context.terminal());
            return ExitCode.OK;
        }
    }
}
