package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.action.GraphAction;
import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.action.Operator;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.StatusPrefix;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Resumes a graph that needs the decision of an operator. */
@Command(
        name = "resume",
        description = {
            "Resume graphs that are paused. With an option, resume those that have failed, or that wait because their code has changed or a replay has diverged.",
            "After every other interruption a graph resumes by itself."
        })
public final class ResumeCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ActionTarget target = new ActionTarget();

    @Option(
            names = "--accept-changed",
            description = {
                "Run what is left with the code that the workers have now. The journal keeps who accepted it.",
                "What is recorded stays as the old code made it."
            })
    private boolean acceptChanged;

    @Option(
            names = "--failed",
            description = "Run the failed tasks of a failed graph again, with the same effect tokens.")
    private boolean failed;

    @ArgGroup
    private @Nullable Divergence divergence;

    /** At most one of these may be given. */
    static final class Divergence {

        @Option(
                names = "--same-call",
                description =
                        "The new call that the status names is the recorded one: it gets the recorded answer and does not run.")
        private boolean sameCall;

        @Option(
                names = "--abandon-call",
                description =
                        "Go on without the recorded call that the status names. Its effect stays, and the new call runs.")
        private boolean abandonCall;

        GraphHandle.Resolution resolution() {
            return sameCall && !abandonCall ? GraphHandle.Resolution.SAME_CALL : GraphHandle.Resolution.ABANDON_CALL;
        }
    }

    public ResumeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return target.single().map(this::resume).orElseGet(() -> target.apply(context, action()));
    }

    private GraphAction action() {
        if (divergence != null || (failed && acceptChanged)) {
            throw target.usage(
                    "filters and --dry-run take at most one of --failed and --accept-changed, and no decision about a replay");
        }
        if (acceptChanged) {
            return GraphActions.acceptChangedCode();
        }
        return failed ? GraphActions.resumeFailed() : GraphActions.resume();
    }

    private int resume(GraphId id) {
        try (ClusterAccess access = target.cluster.connect(context)) {
            GraphStatus status = Answers.status(access, id);
            String user = Operator.of(access.session(), access.admin()).name();
            if (failed) {
                status = Answers.of(access.session().attach(id).retry(user));
            }
            if (acceptChanged && !status.state().isFinal()) {
                status = Answers.of(GraphActions.acceptChanged(access.session().attach(id), user));
            }
            if (divergence != null && !status.state().isFinal()) {
                status = Answers.of(access.session().attach(id).resolveDivergence(divergence.resolution(), user));
            }
            if (!acceptChanged && divergence == null && StatusPrefix.isPaused(status)) {
                status = access.admin().requests().unpause(id, user);
            }
            StatusView.print(status, target.cluster.json(), context.terminal());
            return StatusView.exitCode(status);
        }
    }
}
