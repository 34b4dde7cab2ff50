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
            "Runs a search with early stopping that survives crashes.",
            "A graph finds the best of many candidates and discards poor candidates early. During the run, all"
                    + " processes are repeatedly killed with SIGKILL and restarted.",
            "The exit code is 0 only if an uninterrupted search has the same winner and no task with a"
                    + " durable result ran again."
        })
public final class SearchCommand extends GrowingCommand {

    @Option(names = "--candidates", description = "Sets the number of candidates. Default: ${DEFAULT-VALUE}.")
    private int candidates = 200;

    @Option(
            names = "--data",
            paramLabel = "NAME",
            description = "Tunes a support vector machine on this dataset: digits, wine or breast-cancer. By default,"
                    + " the candidates are synthetic.")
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
