package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.action.GraphAction;
import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.action.Operator;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.node.ClusterAccess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
            "Resumes paused, failed or blocked graphs.",
            "By default, the command resumes paused graphs. With options, it resumes graphs that have failed,"
                    + " whose code has changed, or whose replay has diverged by making a different call than the"
                    + " journal recorded, and graphs that wait for a lost result.",
            "A graph that was merely interrupted, for example by a crash, resumes automatically."
        })
public final class ResumeCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ActionTarget target = new ActionTarget();

    @Option(
            names = "--accept-changed",
            description = {
                "Runs the remaining tasks with the code that the workers have now. The journal records who accepted"
                        + " the changed code.",
                "Results that the old code has already recorded stay unchanged."
            })
    private boolean acceptChanged;

    @Option(
            names = "--successor",
            paramLabel = "LAMBDA=CANDIDATE",
            description = {
                "Names the successor of a lambda that the workers no longer find, and implies --accept-changed. The graph's status shows the lambda's id and its candidates, such as Shop.java:12.",
                "Repeat the option for each such lambda."
            })
    private Map<String, String> successors = new LinkedHashMap<>();

    @Option(
            names = "--failed",
            description = "Runs the failed tasks of a failed graph again, with the same effect tokens (idempotency"
                    + " keys).")
    private boolean failed;

    @Option(
            names = "--declare-lost",
            description = {
                "Declares that the stored results which the graph's status shows as unreadable are gone for good. Their tasks fail, and the journal records who declared the loss.",
                "The side effects of these tasks have happened and are not undone, but a workflow that catches the failure runs its handler."
            })
    private boolean declareLost;

    @Option(
            names = "--from",
            paramLabel = "STEP",
            description = {
                "Runs a workflow that is running or has failed again from a step or an awaited signal, such as charge or charge#2. That step and all later ones run with new effect tokens, and nothing is undone.",
                "With --dry-run, lists the effects that would repeat."
            })
    private @Nullable String from;

    @ArgGroup
    private @Nullable Divergence divergence;

    /** At most one of these may be given. */
    static final class Divergence {

        @Option(
                names = "--same-call",
                description =
                        "Resumes a replayed workflow that made a different call than the journal recorded, by treating"
                                + " the two calls as the same. The new call, which the graph's status shows, returns"
                                + " the recorded result and does not run.")
        private boolean sameCall;

        @Option(
                names = "--abandon-call",
                description = "Resumes a replayed workflow that made a different call than the journal recorded, by"
                        + " abandoning the recorded call, which the graph's status shows. The side effect of the"
                        + " abandoned call is not undone, and the workflow's new call runs.")
        private boolean abandonCall;

        @Option(
                names = "--abandon-effect",
                description =
                        "Gives up the effect that the graph's status shows as holding up a handler or a saga. The effect fails and is interrupted, so it may or may not have happened.")
        private boolean abandonEffect;

        GraphHandle.Resolution resolution() {
            if (abandonEffect) {
                return GraphHandle.Resolution.ABANDON_EFFECT;
            }
            return sameCall && !abandonCall ? GraphHandle.Resolution.SAME_CALL : GraphHandle.Resolution.ABANDON_CALL;
        }
    }

    public ResumeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (from != null) {
            return reset(from);
        }
        return target.single().map(this::resume).orElseGet(() -> target.apply(context, action()));
    }

    private int reset(String step) {
        boolean isDryRun = target.single().isEmpty();
        GraphId id = target.named()
                .filter(any -> !(failed || acceptsCode() || declareLost || divergence != null))
                .orElseThrow(() -> target.usage("--from needs one GRAPH, and can be combined only with --dry-run"));
        try (ClusterAccess access = target.cluster.connect(context)) {
            GraphHandle<?> graph = access.session().attach(id);
            if (isDryRun) {
                List<String> effects = Answers.of(graph.previewReset(step));
                String text = effects.isEmpty()
                        ? "No effect would repeat."
                        : "These effects would repeat:\n  " + String.join("\n  ", effects);
                context.terminal()
                        .data(
                                target.cluster.json()
                                        ? Json.object().put("repeated", effects).put("dryRun", true)
                                        : text);
                return ExitCode.OK;
            }
            GraphStatus status = Answers.of(graph.reset(
                    step, Operator.of(access.session(), access.admin()).name()));
            StatusView.print(status, target.cluster.json(), context.terminal());
            return StatusView.exitCode(status);
        }
    }

    private boolean acceptsCode() {
        return acceptChanged || !successors.isEmpty();
    }

    private GraphAction action() {
        if (divergence != null || declareLost || (failed && acceptsCode())) {
            throw target.usage(
                    "filters and --dry-run can be combined with at most one of --failed and"
                            + " --accept-changed, and not with --same-call, --abandon-call, --abandon-effect or --declare-lost");
        }
        if (acceptsCode()) {
            return GraphActions.acceptChangedCode(successors);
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
            if (acceptsCode() && !status.state().isFinal()) {
                status = Answers.of(GraphActions.acceptChanged(access.session().attach(id), successors, user));
            }
            if (divergence != null && !status.state().isFinal()) {
                status = Answers.of(access.session().attach(id).resolveDivergence(divergence.resolution(), user));
            }
            if (declareLost) {
                status = access.admin().requests().declareLost(id, user);
            }
            if (!acceptsCode()
                    && !declareLost
                    && divergence == null
                    && status.attribute(GraphStatus.PAUSED_SINCE).isPresent()) {
                status = access.admin().requests().unpause(id, user);
            }
            StatusView.print(status, target.cluster.json(), context.terminal());
            return StatusView.exitCode(status);
        }
    }
}
