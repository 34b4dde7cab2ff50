package io.akkord.samples.bench;

import io.akkord.api.Graph;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The merge benchmark as a command. */
@Command(
        name = "merge",
        description = {
            "Measures graphs that merge the results of many tiny tasks.",
            "Time is measured from submission, including the compilation of the graph, until the client has the result."
                    + " The report shows the first run in new processes (cold) and the median of the runs after"
                    + " the warm-up."
        })
public final class MergeCommand extends GraphBenchCommand {

    @Option(names = "--tasks", description = "Sets the number of tiny tasks in each graph. Default: ${DEFAULT-VALUE}.")
    private int tasks = 100_000;

    public MergeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    Subject subject() {
        Options.requireAtLeast("--tasks", tasks, 1);
        Object sum = Merge.expected(tasks);
        return new Subject(
                "merge", tasks, Graph.of(Merge.graph(tasks)), outputs -> outputs.equals(Map.of("result", sum)));
    }
}
