package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphIdConverter;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.ClusterAccess;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Resumes a graph that needs the decision of an operator. */
@Command(
        name = "resume",
        description = {
            "Resume a graph that has failed, or that waits because its code has changed or a replay has diverged, and show its state.",
            "After every other interruption a graph resumes by itself."
        })
public final class ResumeCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "GRAPH",
            converter = GraphIdConverter.class,
            description = "Id of the graph.")
    private @Nullable GraphId graph;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description =
                    "With --accept-changed, instead of GRAPH: all unfinished graphs whose ids begin with this text.")
    private @Nullable String prefix;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec command;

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
        if (prefix != null && graph == null && acceptChanged && divergence == null && !failed) {
            return acceptAll(prefix);
        }
        if (prefix != null || graph == null) {
            throw new ParameterException(
                    command.commandLine(),
                    "give either GRAPH, or --prefix with --accept-changed and no other decision");
        }
        return resume(graph);
    }

    private int acceptAll(String beginning) {
        try (ClusterAccess access = cluster.connect(context)) {
            GraphFilter unfinished = GraphFilter.ALL
                    .withPrefix(beginning)
                    .withStates(GraphStatus.State.RUNNING, GraphStatus.State.IDLE, GraphStatus.State.NOT_ANSWERING);
            List<GraphId> graphs = Answers.of(access.session().graphs(unfinished)).stream()
                    .map(GraphStatus::id)
                    .toList();
            CodeAcceptance outcome = CodeAcceptance.of(access.session(), graphs, user());
            context.terminal().data(cluster.json() ? outcome.json() : outcome.text());
            return outcome.hasRefusals() ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private int resume(GraphId id) {
        try (ClusterAccess access = cluster.connect(context)) {
            GraphStatus status = Answers.status(access, id);
            if (failed) {
                status = Answers.of(access.session().attach(id).retry(user()));
            }
            if (acceptChanged && !status.state().isFinal()) {
                status = Answers.of(CodeAcceptance.accept(access.session().attach(id), user()));
            }
            if (divergence != null && !status.state().isFinal()) {
                status = Answers.of(access.session().attach(id).resolveDivergence(divergence.resolution(), user()));
            }
            StatusView.print(status, cluster.json(), context.terminal());
            return StatusView.exitCode(status);
        }
    }

    private static String user() {
        String name = System.getProperty("user.name", "somebody");
        try {
            return name + "@" + InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return name;
        }
    }
}
