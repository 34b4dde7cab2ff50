package io.akkord.cluster.cli.simulate;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Stopwatch;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.MutantCatalogue;
import io.akkord.simulation.MutantHunt;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "mutants",
        description = {
            "Checks that the simulation detects deliberate bugs.",
            "The command injects one bug (a mutant) at a time and reports which seed detects it. The"
                    + " command works only in a source checkout."
        })
final class SimulateMutantsCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "5000",
            description = "Sets the maximum number of seeds to try per mutant. Default: 5000.")
    private long seeds;

    @Option(
            names = "--least",
            paramLabel = "SHARE",
            defaultValue = "0.95",
            description = "Sets the fraction of mutants that must be detected for the command to succeed. Default:"
                    + " 0.95.")
    private double least;

    @Option(names = "--json", description = "Prints one JSON object per line for each mutant, followed by the totals.")
    private boolean json;

    SimulateMutantsCommand(CommandContext context) {
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() {
        List<Mutant> mutants = MutantCatalogue.all();
        if (mutants.isEmpty()) {
            terminal.error(
                    "there are no mutants on the class path: they are test sources. Run ./akkord in a checkout.");
            return ExitCode.NOT_FOUND;
        }
        Stopwatch stopwatch = new Stopwatch();
        int found = 0;
        for (Mutant mutant : mutants) {
            Optional<MutantHunt.Find> find = new MutantHunt(seeds).hunt(mutant);
            found += find.isPresent() ? 1 : 0;
            report(mutant, find);
        }
        summarize(mutants.size(), found, stopwatch);
        return found >= least * mutants.size() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void report(Mutant mutant, Optional<MutantHunt.Find> find) {
        if (json) {
            Json line = Json.object()
                    .put("mutant", mutant.name())
                    .put("what", mutant.what())
                    .put("found", find.isPresent());
            find.ifPresent(found -> line.put("seed", found.seed())
                    .put("invariant", found.violation().invariant().name())
                    .put("violation", found.violation().what()));
            terminal.data(line);
        } else {
            terminal.data(String.format(
                    Locale.ROOT,
                    "%-28s %s",
                    mutant.name(),
                    find.map(found -> "seed " + found.seed() + ": "
                                    + found.violation().invariant())
                            .orElse("survived " + seeds + " seeds")));
        }
    }

    private void summarize(int mutants, int found, Stopwatch stopwatch) {
        if (json) {
            terminal.data(Json.object()
                    .put("mutants", mutants)
                    .put("found", found)
                    .put("seconds", stopwatch.seconds())
                    .put("cpuSeconds", stopwatch.cpuSeconds()));
        } else {
            terminal.data(found + " of " + mutants + " mutants detected");
        }
    }
}
