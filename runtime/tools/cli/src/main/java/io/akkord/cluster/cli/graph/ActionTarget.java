package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.cluster.cli.action.ActionReport;
import io.akkord.cluster.cli.action.GraphAction;
import io.akkord.cluster.cli.action.Operator;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphIdConverter;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.GraphSummary;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options that choose the graphs of an action: one by its id, or all that a filter matches. */
final class ActionTarget {
    @Mixin
    final ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "GRAPH",
            converter = GraphIdConverter.class,
            description = "Selects one graph by its id. Omit the id to select graphs with filters such as --prefix or"
                    + " --state.")
    private @Nullable GraphId graph;

    @Mixin
    private final ListFilter filter = new ListFilter();

    @Option(names = "--dry-run", description = "Lists the graphs that would be changed, without changing them.")
    private boolean dryRun;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec command;

    /** The graph that is named, unless this is a dry run. */
    Optional<GraphId> single() {
        for (String option : List.of("--prefix", "--program", "--owner")) {
            if (command.commandLine()
                    .getParseResult()
                    .matchedOptionValue(option, option)
                    .isEmpty()) {
                throw usage(option + " is empty; specify a value, or use --all for all graphs");
            }
        }
        if ((graph != null) == filter.isGiven()) {
            throw usage("give either GRAPH, or filters such as --prefix TEXT, --state STATE or --all");
        }
        return Optional.ofNullable(graph).filter(any -> !dryRun);
    }

    Optional<GraphId> named() {
        return Optional.ofNullable(graph);
    }

    ParameterException usage(String message) {
        return new ParameterException(command.commandLine(), message);
    }

    /** Carries the action out, prints the result, and returns the exit code. */
    int apply(CommandContext context, GraphAction action) {
        boolean isSingle = single().isPresent();
        try (ClusterAccess access = cluster.connect(context)) {
            Operator operator = Operator.of(access.session(), access.admin());
            List<GraphSummary> graphs = graph == null
                    ? matches(access).stream().filter(filter::namesStateOf).toList()
                    : List.of(Answers.summary(access, graph));
            if (isSingle) {
                StatusView.print(action.prepare(operator, graphs.getFirst()).get(), cluster.json(), context.terminal());
                return ExitCode.OK;
            }
            ActionReport report = ActionReport.of(operator, action, graphs, dryRun);
            context.terminal().data(cluster.json() ? report.json() : report.text());
            return report.with(ActionReport.Outcome.REFUSED).isEmpty() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private List<GraphSummary> matches(ClusterAccess access) {
        long now = System.currentTimeMillis();
        return filter.searchIndex(access)
                .orElseGet(() ->
                        access.admin().describe(Results.await(access.session().graphs(filter.search()))).stream()
                                .filter(each -> filter.accepts(each, now))
                                .toList());
    }
}
