package io.akkord.samples.drill;

import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.learn.SampleData;
import io.akkord.samples.support.Options;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The search over parameters on processes that are killed. */
@Command(
        name = "search",
        description = {
            "Find the best of many candidates by a graph that gives up bad ones early; kill -9 all processes at once again and"
                    + " again.",
            "Exit code 0 only if the winner is that of a search without kills, and nothing ran again whose result was safe."
        })
public final class SearchCommand extends GrowingCommand {

    @Option(names = "--candidates", description = "Candidates that there are. Default: ${DEFAULT-VALUE}.")
    private int candidates = 200;

    @Option(
            names = "--data",
            paramLabel = "NAME",
            description =
                    "Search for the best vector machine on digits, wine or breast-cancer. Default: made-up candidates.")
    private Optional<String> data = Optional.empty();

    public SearchCommand(Terminal terminal) {
        super(terminal, "search");
    }

    @Override
    DrillWork work(Trace trace) {
        Options.requireAtLeast("--candidates", candidates, 1);
        return data.isEmpty()
                ? new RandomTrial(candidates, trace)
                : new SvmSearch(SampleData.named(data.get()), candidates, trace);
    }
}
