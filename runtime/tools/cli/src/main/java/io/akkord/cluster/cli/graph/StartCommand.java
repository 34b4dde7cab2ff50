package io.akkord.cluster.cli.graph;

import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.api.internal.Declaration;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.cli.command.UserClasses;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.ValueView;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.execution.operation.DeclaredMethods;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a workflow by its declared name. */
@Command(
        name = "start",
        description = {
            "Starts a workflow by its declared name.",
            "Starting the same workflow with the same arguments under the same graph name again joins the first start."
        })
public final class StartCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Parameters(index = "0", paramLabel = "WORKFLOW", description = "Gives the name in the annotation @Workflow.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String workflow;

    @Parameters(
            index = "1..*",
            paramLabel = "ARG",
            description = "Passes these arguments to the workflow. A parameter that is not a string is read as JSON."
                    + " Write arguments that begin with a dash after a double dash (--).")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--name", paramLabel = "GRAPH", description = "Names the graph. Default: a generated name.")
    private @Nullable String name;

    @Option(
            names = "--classpath",
            split = "[:;]",
            paramLabel = "JAR",
            description = "Names the jars with the workflow and the class of its result. They are sent to workers that"
                    + " do not have them, provided that akkord.allow-code lets them accept code from clients.")
    private List<Path> classpath = new ArrayList<>();

    @Option(
            names = "--wait",
            description = "Waits for the workflow and prints its result. The exit code reports its outcome.")
    private boolean wait;

    @Option(
            names = "--timeout",
            converter = DurationConverter.class,
            description = "Sets how long --wait waits. The workflow keeps running afterward. Default: no limit.")
    private Duration timeout = Duration.ofDays(36_500);

    public StartCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws TimeoutException, InterruptedException {
        Task<Object> task = Task.workflow(workflow, arguments.toArray());
        ClassLoader classes = UserClasses.loader(classpath);
        Optional<Class<?>> program = classpath.isEmpty() ? Optional.empty() : Optional.of(declaringClass(classes));
        Thread.currentThread().setContextClassLoader(classes);
        try (ClusterAccess access = cluster.connect(context)) {
            program.ifPresent(type -> ((ClusterSession) access.session()).sendCodeOf(type));
            GraphHandle<Object> graph = access.session()
                    .submit(task, name == null ? GraphOptions.DEFAULT : GraphOptions.DEFAULT.withId(name));
            GraphStatus status = Results.await(graph.status());
            if (wait) {
                status = GraphWait.forEnd(access, graph.id(), timeout, context.terminal());
            }
            print(graph, status);
            return status.state().isFinal() ? StatusView.exitCode(status) : ExitCode.OK;
        }
    }

    private Class<?> declaringClass(ClassLoader classes) {
        return DeclaredMethods.classDeclaring(new Declaration(true, workflow), classes)
                .orElseThrow(() -> new SettingsException("no class in " + classpath + " declares the workflow \""
                        + workflow + "\"; check the name, and give the jars that it needs with --classpath"));
    }

    private void print(GraphHandle<Object> graph, GraphStatus status) {
        boolean hasResult = wait && status.state() == GraphStatus.State.COMPLETED;
        Object result = hasResult ? graph.await() : null;
        if (cluster.json()) {
            Json json = StatusView.json(status);
            context.terminal()
                    .data(hasResult ? json.putRaw("value", result == null ? "null" : ValueView.json(result)) : json);
        } else if (hasResult) {
            context.terminal().data(result == null ? "null" : ValueView.text(result));
        } else if (status.state().isFinal()) {
            context.terminal().say(StatusView.text(status));
        } else {
            context.terminal().say("started " + graph.id() + "   next: akkord wait " + graph.id());
        }
    }
}
