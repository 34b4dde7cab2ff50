package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphHandle;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.command.UserClasses;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.ValueView;
import io.akkord.cluster.node.ClusterAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "result", description = "Prints the outputs of a graph or the result of one task.")
public final class ResultCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    @Parameters(
            index = "1..*",
            arity = "0..1",
            paramLabel = "KEY",
            description = "Selects one task by its key. Default: all outputs of the graph.")
    private List<String> key = new ArrayList<>();

    @Option(
            names = "--classpath",
            split = "[:;]",
            paramLabel = "JAR",
            description = "Loads the classes of the results from these jars.")
    private List<Path> classpath = new ArrayList<>();

    @Option(
            names = "--timeout",
            converter = DurationConverter.class,
            defaultValue = "10s",
            description = "Sets how long to wait for a result that is not yet available. Default: 10s.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Duration timeout;

    public ResultCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws TimeoutException {
        Thread.currentThread().setContextClassLoader(UserClasses.loader(classpath));
        try (ClusterAccess access = cluster.connect(context)) {
            Answers.status(access, graph.id());
            results(access.session().attach(graph.id())).forEach(this::print);
            return ExitCode.OK;
        }
    }

    private Map<String, Object> results(GraphHandle<Map<String, Object>> handle) throws TimeoutException {
        try {
            return key.isEmpty()
                    ? Answers.within(handle.result(), timeout.toNanos())
                    : Collections.singletonMap(
                            key.getFirst(), Answers.within(handle.result(key.getFirst()), timeout.toNanos()));
        } catch (TimeoutException e) {
            throw new TimeoutException("the result is not available after " + timeout.toSeconds()
                    + " s. Wait for it with: akkord wait " + graph.id());
        }
    }

    private void print(String name, Object value) {
        if (cluster.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("graph", graph.id().value())
                            .put("key", name)
                            .putRaw("value", ValueView.json(value)));
        } else {
            context.terminal().data(key.isEmpty() ? name + ": " + ValueView.text(value) : ValueView.text(value));
        }
    }
}
