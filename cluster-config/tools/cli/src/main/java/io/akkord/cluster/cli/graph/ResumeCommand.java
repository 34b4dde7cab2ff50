package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.node.ClusterAccess;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Graphs go on by themselves; this is for one that waits for a person's word. */
@Command(
        name = "resume",
        description = {
            "Resume a graph that waits because its code has changed or a replay has diverged, and show its state.",
            "After every other interruption a graph resumes by itself."
        })
public final class ResumeCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    @Option(
            names = "--accept-changed",
            description = {
                "Run what is left with the code that the workers have now. The journal keeps who accepted it.",
                "What is recorded stays as the old code made it."
            })
    private boolean acceptChanged;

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
        try (ClusterAccess access = cluster.connect(context)) {
            GraphStatus status = Answers.status(access, graph.id());
            if (acceptChanged && !status.state().isFinal()) {
                status = Answers.of(access.session().attach(graph.id()).acceptChanged(user()));
            }
            if (divergence != null && !status.state().isFinal()) {
                status = Answers.of(
                        access.session().attach(graph.id()).resolveDivergence(divergence.resolution(), user()));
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
