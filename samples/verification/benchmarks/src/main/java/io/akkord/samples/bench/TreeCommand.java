package io.akkord.samples.bench;

import io.akkord.api.Graph;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The tree benchmark as a command. */
@Command(
        name = "tree",
        description = {
            "Measures graphs that sum numbers in a binary tree.",
            "Each graph adds 2^depth numbers pairwise. Time is measured from submission, including the compilation of"
                    + " the graph, until the client has the result."
        })
public final class TreeCommand extends GraphBenchCommand {

    private static final int DEEPEST = 24;

    @Option(
            names = "--depth",
            description = "Sets the number of levels, up to 24. A tree with 15 levels has 32,767 tasks. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int depth = 15;

    public TreeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    Subject subject() {
        Options.requireAtLeast("--depth", depth, 1);
        if (depth > DEEPEST) {
            throw new SettingsException("--depth is " + depth + "; give " + DEEPEST + " or less");
        }
        Object sum = Tree.expected(depth);
        return new Subject(
                "tree",
                Tree.tasks(depth),
                Graph.of(Tree.graph(depth)),
                outputs -> outputs.equals(Map.of("result", sum)));
    }
}
