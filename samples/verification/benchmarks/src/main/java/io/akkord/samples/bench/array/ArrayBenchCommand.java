package io.akkord.samples.bench.array;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.bench.array.ArrayBench.Outcome;
import io.akkord.samples.bench.compare.PeerOptions;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The benchmark of arrays as a command. */
@Command(
        name = "array",
        description = {
            "Measures operations on chunked arrays.",
            "The report shows the median time from the call of compute until the client has the result.",
            "The field ratioToDirect compares matrix products with a direct OpenBLAS call that uses one"
                    + " thread per processor."
        })
public final class ArrayBenchCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(
            names = "--only",
            split = ",",
            description = "Selects cases from mean, transpose, chain, matmul, matmul-float and svd. Default: all.")
    private List<String> only = List.of();

    @Option(names = "--runs", description = "Sets the number of measured runs of each case. Default: ${DEFAULT-VALUE}.")
    private int runs = 5;

    @Option(names = "--warm", description = "Sets the number of unmeasured warm-up runs. Default: ${DEFAULT-VALUE}.")
    private int warm = 3;

    @Option(
            names = "--scale",
            description = "Divides the array dimensions by this number for a quicker run. Default: ${DEFAULT-VALUE}.")
    private int scale = 1;

    @Option(
            names = "--workers",
            description = "Sets the number of worker processes. With 0, the tasks run in this JVM. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int workers = 0;

    @Option(
            names = "--runs-in",
            hidden = true,
            paramLabel = "DIR",
            description = "Sets the directory in which runs keep their files.")
    private @Nullable Path runsIn;

    @Option(names = "--json", description = "Prints the results as JSON, with one object per line.")
    private boolean json;

    @Mixin
    private PeerOptions peers = new PeerOptions();

    public ArrayBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--runs", runs, 1);
        Options.requireAtLeast("--warm", warm, 0);
        Options.requireAtLeast("--scale", scale, 1);
        Options.requireAtLeast("--workers", workers, 0);
        List<ArrayCase> cases = cases();
        int slots = workers == 0 ? Runtime.getRuntime().availableProcessors() : workers;
        RunDirectory directory = RunDirectory.create("array", runsIn);
        List<JsonNode> theirs = measurePeers(cases, slots, directory);
        try (Place place = workers == 0 ? Place.here(directory.path()) : Place.onProcesses(directory.path(), workers)) {
            ArrayBench bench = new ArrayBench(place.session(), terminal, warm, runs, scale, slots);
            for (ArrayCase what : cases) {
                report(bench.measure(what), slots, theirs);
            }
        }
        return ExitCode.OK;
    }

    private List<ArrayCase> cases() {
        if (only.isEmpty()) {
            return List.of(ArrayCase.values());
        }
        return only.stream()
                .map(word -> ArrayCase.of(word)
                        .orElseThrow(() -> new ParameterException(
                                spec.commandLine(),
                                "--only has \"" + word + "\"; give some of "
                                        + String.join(
                                                ", ",
                                                Stream.of(ArrayCase.values())
                                                        .map(ArrayCase::word)
                                                        .toList()))))
                .toList();
    }

    private List<JsonNode> measurePeers(List<ArrayCase> cases, int slots, RunDirectory directory)
            throws IOException, InterruptedException {
        List<String> arguments = List.of(
                "--cases="
                        + String.join(",", cases.stream().map(ArrayCase::word).toList()),
                "--scale=" + scale,
                "--slots=" + slots,
                "--warm=" + warm,
                "--runs=" + runs);
        return peers.lines("dask_arrays.py", arguments, directory, terminal);
    }

    /** The peers draw other random numbers, so only the times are compared. */
    private List<Json> compare(Outcome outcome, List<JsonNode> theirs) {
        List<Json> all = new ArrayList<>();
        for (JsonNode line : theirs) {
            if (line.path("case").asText().equals(outcome.what().word())) {
                String system = line.path("system").asText();
                double seconds = line.path("seconds").asDouble(Double.NaN);
                double ratio = seconds / outcome.seconds();
                terminal.say(String.format(Locale.ROOT, "  %-10s %8.3f s, %.1f times ours", system, seconds, ratio));
                all.add(Json.object()
                        .put("system", system)
                        .put("seconds", seconds)
                        .put("ratio", ratio));
            }
        }
        return all;
    }

    private void report(Outcome outcome, int slots, List<JsonNode> theirs) {
        double operations = outcome.what().operations() / scale / scale / scale;
        terminal.say(String.format(
                Locale.ROOT,
                "%-12s %8.3f s%s   %s",
                outcome.what().word(),
                outcome.seconds(),
                operations == 0
                        ? ""
                        : String.format(
                                Locale.ROOT,
                                ", %.1f GF/s, %.2f of a direct call's",
                                operations / outcome.seconds() / 1e9,
                                outcome.ratioToDirect()),
                outcome.what().title()));
        List<Json> compared = compare(outcome, theirs);
        if (json) {
            Json line = Json.object()
                    .put("case", outcome.what().word())
                    .put("seconds", outcome.seconds())
                    .put("runs", outcome.runs())
                    .put("cpuSeconds", outcome.cpuSeconds())
                    .put("load", Load.average())
                    .put("value", outcome.value())
                    .put("slots", slots)
                    .put("scale", scale);
            if (operations > 0) {
                line.put("gigaflops", operations / outcome.seconds() / 1e9)
                        .put("directGigaflops", operations / outcome.direct().seconds() / 1e9)
                        .put("ratioToDirect", outcome.ratioToDirect())
                        .put("directCpuSeconds", outcome.direct().cpuSeconds())
                        .put("cpuRatioToDirect", outcome.cpuRatioToDirect());
            }
            terminal.data(line.put("peers", compared));
        }
    }
}
