package io.akkord.samples.bench.bag;

import io.akkord.api.Task;
import io.akkord.bag.value.Pair;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.bags.FrequentWords;
import io.akkord.samples.bench.Medians;
import io.akkord.samples.bench.compare.DataBench;
import io.akkord.samples.bench.compare.DataPeers;
import io.akkord.samples.support.GeneratedFiles;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of bags as a command. Its value, also for peers, is the sum of the five greatest counts in {@code words/00.txt}. */
@Command(
        name = "bag",
        description = {
            "Measures a word count on a bag (a distributed collection).",
            "Words are counted in two ways, with the bag methods frequencies() and reduceByKey(). The report shows the"
                    + " median time to read the text and find its five most frequent words.",
            "The exit code is 0 only if all results are correct."
        })
public final class BagBenchCommand implements Callable<Integer> {
    private static final String CASE = "words";
    private static final int TOP = 5;

    private final Terminal terminal;

    @Option(names = "--megabytes", description = "Sets the size of the text, in megabytes. Default: ${DEFAULT-VALUE}.")
    private int megabytes = 200;

    @Mixin
    private DataBench bench = new DataBench();

    @Mixin
    private DataPeers peers = new DataPeers();

    @Mixin
    private RunOptions run = new RunOptions();

    public BagBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--megabytes", megabytes, 1);
        bench.check();
        RunDirectory directory = run.directory("bag");
        Path data = generate(directory);
        Path text = data.resolve(CASE + "/00.txt");
        DataPeers.Figures theirs = peers.measure(data, List.of(CASE), bench, directory, terminal);
        List<Pair<String, Long>> expected = countPlainly(text);
        try (Place place = bench.place(directory)) {
            boolean right = measure(
                    "frequencies", () -> FrequentWords.top(place.session(), text.toString(), TOP), expected, theirs);
            right &= measure(
                    "reduceByKey",
                    () -> FrequentWords.topByReducing(place.session(), text.toString(), TOP),
                    expected,
                    theirs);
            return right ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private Path generate(RunDirectory directory) throws IOException {
        long bytes = megabytes * 1_000_000L;
        GeneratedFiles files = new GeneratedFiles(bench.folder("words-" + megabytes), megabytes + " MB of words");
        files.add(CASE, 0, "txt", file -> Task.call(ZipfText::write, bytes, file));
        return files.make(directory, terminal);
    }

    private static List<Pair<String, Long>> countPlainly(Path text) throws IOException {
        try (Stream<String> lines = Files.lines(text)) {
            return lines
                    .flatMap(line -> Stream.of(line.split(" ")))
                    .collect(Collectors.groupingBy(word -> word, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                    .limit(TOP)
                    .map(counted -> new Pair<>(counted.getKey(), counted.getValue()))
                    .toList();
        }
    }

    private boolean measure(
            String way,
            Supplier<List<Pair<String, Long>>> count,
            List<Pair<String, Long>> expected,
            DataPeers.Figures theirs) {
        List<List<Pair<String, Long>>> answers = new ArrayList<>();
        List<Double> runs = bench.time(1, () -> answers.add(count.get()));
        boolean right = answers.stream().allMatch(expected::equals);
        double seconds = Medians.of(runs);
        long value = answers.getFirst().stream().mapToLong(Pair::second).sum();
        terminal.say(DataBench.line(way, seconds, right));
        run.print(
                terminal,
                Json.object()
                        .put("case", CASE)
                        .put("way", way)
                        .put("seconds", seconds)
                        .put("right", right)
                        .put("value", value)
                        .put("peers", theirs.compare(CASE, seconds, (double) value, terminal))
                        .put("runs", runs)
                        .put("megabytes", megabytes)
                        .put("workers", bench.workers())
                        .put("load", Load.average()));
        return right;
    }
}
