package io.akkord.cluster.lab;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.FileTrees;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows what becomes of journals with faults. */
@Command(
        name = "lab",
        description = {
            "Tests whether damage to a journal is detected.",
            "The command injects one fault into each of many journals and then reads them.",
            "The exit code is 0 only if each graph's event history is intact, lacks only unacknowledged events at its"
                    + " end, or is reported as damaged at a known position."
        })
final class JournalLabCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--mutants",
            paramLabel = "N",
            description = "Sets the number of journals to damage. Default: ${DEFAULT-VALUE}.")
    private int mutants = 2000;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Sets the random seed for the faults. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(names = "--json", description = "Prints one JSON object for each failure, followed by a summary object.")
    private boolean json;

    private final Map<Specimen.Outcome, Integer> outcomes = new EnumMap<>(Specimen.Outcome.class);
    private final Map<String, Integer> kinds = new TreeMap<>();

    JournalLabCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Path scratch = JournalLab.scratch();
        long start = System.nanoTime();
        try {
            JournalLab.open(scratch, seed).run(seed, mutants, this::take);
        } finally {
            FileTrees.delete(scratch);
        }
        summarize((System.nanoTime() - start) / 1e9);
        return count(Specimen.Outcome.FAILED) > 0 ? ExitCode.FAILED : ExitCode.OK;
    }

    private void take(Specimen specimen) {
        outcomes.merge(specimen.outcome(), 1, Integer::sum);
        kinds.merge(specimen.mutation().kind().name(), 1, Integer::sum);
        specimen.failure().ifPresent(why -> {
            String text = specimen.mutation() + ": " + specimen.persistenceId() + ": " + why;
            terminal.error(text);
            if (json) {
                terminal.data(Json.object()
                        .put("seed", specimen.mutation().seed())
                        .put("id", specimen.persistenceId())
                        .put("failure", text));
            }
        });
    }

    private int count(Specimen.Outcome outcome) {
        return outcomes.getOrDefault(outcome, 0);
    }

    private void summarize(double seconds) {
        if (json) {
            Json byKind = Json.object();
            kinds.forEach((kind, count) -> byKind.put(kind, (long) count));
            terminal.data(Json.object()
                    .put("mutants", mutants)
                    .put("seed", seed)
                    .put("whole", count(Specimen.Outcome.WHOLE))
                    .put("prefix", count(Specimen.Outcome.PREFIX))
                    .put("damaged", count(Specimen.Outcome.DAMAGED))
                    .put("failed", count(Specimen.Outcome.FAILED))
                    .put("histories", byKind)
                    .put("seconds", seconds));
            return;
        }
        terminal.data(String.format(
                Locale.ROOT,
                "%d journals with a fault, two histories each: %d intact, %d prefixes, %d damaged at a known position,"
                        + " %d failed; %.0f s",
                mutants,
                count(Specimen.Outcome.WHOLE),
                count(Specimen.Outcome.PREFIX),
                count(Specimen.Outcome.DAMAGED),
                count(Specimen.Outcome.FAILED),
                seconds));
    }
}
