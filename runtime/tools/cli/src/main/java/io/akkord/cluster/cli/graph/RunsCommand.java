package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.cluster.cli.action.Operator;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.node.ClusterAccess;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Requests additional runs of a schedule, and prints their ids. */
public abstract class RunsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    RunsCommand(CommandContext context) {
        this.context = context;
    }

    abstract List<GraphId> request(GraphHandle<?> schedule, String by);

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            String by = Operator.of(access.session(), access.admin()).name();
            List<String> runs = request(access.session().attach(graph.id()), by).stream()
                    .map(GraphId::value)
                    .toList();
            Json json = Json.object().put("graph", graph.id().value()).put("runs", runs);
            context.terminal().data(cluster.json() ? json : String.join(System.lineSeparator(), runs));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "trigger",
            description = {
                "Starts one additional run of a schedule.",
                "Prints the id of the run. Unless the schedule allows overlapping runs, the run waits until the"
                        + " earlier runs have ended."
            })
    public static final class Trigger extends RunsCommand {
        public Trigger(CommandContext context) {
            super(context);
        }

        @Override
        List<GraphId> request(GraphHandle<?> schedule, String by) {
            return List.of(Results.await(schedule.trigger(by)));
        }
    }

    @Command(
            name = "backfill",
            description = {
                "Starts the runs of a schedule for past times.",
                "Prints the ids of all runs in the range, which may have at most 1,000. A run that exists does not run"
                        + " again. Unless the schedule allows overlapping runs, the runs start one after another."
            })
    @SuppressWarnings("NullAway.Init") // set by picocli
    public static final class Backfill extends RunsCommand {
        @Option(
                names = "--from",
                required = true,
                paramLabel = "TIME",
                converter = TimeConverter.class,
                description = "Sets the inclusive start of the range, such as 2027-03-01T00:00Z.")
        private Instant from;

        @Option(
                names = "--to",
                required = true,
                paramLabel = "TIME",
                converter = TimeConverter.class,
                description = "Sets the inclusive end of the range, such as 2027-03-07T23:59+01:00.")
        private Instant to;

        public Backfill(CommandContext context) {
            super(context);
        }

        @Override
        List<GraphId> request(GraphHandle<?> schedule, String by) {
            return Results.await(schedule.backfill(from, to, by));
        }
    }

    /** Requires an offset, because the zones of the terminal and of the schedule may differ. */
    static final class TimeConverter implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            try {
                return OffsetDateTime.parse(text).toInstant();
            } catch (DateTimeParseException malformed) {
                throw new TypeConversionException("\"" + text
                        + "\" is not a time with an offset; write it like 2027-03-01T00:00Z or 2027-03-01T00:00+01:00");
            }
        }
    }
}
