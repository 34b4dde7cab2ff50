package io.akkord.samples.bench;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.workflow.Work;
import io.akkord.samples.workflow.WorkflowGraph;
import io.akkord.simulation.workload.RsdsGraph;
import io.akkord.simulation.workload.Workload;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Graphs of the RSDS suite as a command. */
@Command(
        name = "rsds",
        description = {
            "Measures a graph from the RSDS benchmark suite.",
            "The RSDS suite is used to compare the task schedulers RSDS and HyperQueue with Dask. This command runs"
                    + " the suite's graphs with synthetic tasks.",
            "By default, tasks take no time and return 8 bytes, so only the runtime's overhead is"
                    + " measured. Specify --times 1 --sizes 1 for the suite's own run times and result sizes."
        })
public final class RsdsCommand extends GraphBenchCommand {

    @Option(
            names = "--graph",
            description = "Selects the graph: merge, merge_slow, tree, bag, numpy, groupby, join, vectorizer or"
                    + " wordbag. Default: groupby.")
    private RsdsGraph graph = RsdsGraph.GROUPBY;

    @Option(
            names = "--size",
            description = "Sets the depth of the tree graph, the number of partitions per axis for the numpy and bag"
                    + " graphs, and the number of partitions for other graphs. Default: ${DEFAULT-VALUE}.")
    private int size = 360;

    @Option(
            names = "--times",
            description = "Multiplies the suite's run times by this factor. Default: ${DEFAULT-VALUE}.")
    private double times;

    @Option(
            names = "--sizes",
            description = "Multiplies the suite's result sizes by this factor. Default: ${DEFAULT-VALUE}.")
    private double sizes;

    @Option(
            names = "--seed",
            description = "Sets the random seed for run times and result sizes. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    public RsdsCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    Subject subject() {
        requireFactor("--times", times);
        requireFactor("--sizes", sizes);
        Workload workload = graph.workload(size, seed).scaled(times, sizes);
        WorkflowGraph runnable = new WorkflowGraph(workload, Work.Pace.COMPUTE, false);
        return new Subject(
                "rsds-" + graph.name().toLowerCase(Locale.ROOT),
                workload.taskCount(),
                runnable.graph(),
                outputs -> runnable.wrong(outputs) == 0);
    }

    private static void requireFactor(String option, double value) {
        if (!(value >= 0) || value > 1e3) {
            throw new SettingsException(option + " is " + value + "; give a factor from 0 to 1000, such as 0.1");
        }
    }
}
