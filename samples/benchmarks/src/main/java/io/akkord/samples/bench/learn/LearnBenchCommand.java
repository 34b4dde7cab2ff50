package io.akkord.samples.bench.learn;

import io.akkord.api.Session;
import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.learn.Datasets;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Split;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.model.Model;
import io.akkord.samples.bench.Medians;
import io.akkord.samples.bench.compare.DataBench;
import io.akkord.samples.bench.compare.DataPeers;
import io.akkord.samples.learn.Clouds;
import io.akkord.samples.support.GeneratedFiles;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of learning as a command. Its value, also for peers, is the accuracy on the rows in {@code test}. */
@Command(
        name = "learn",
        description =
                "Measure trainings on rows of 20 numbers: seconds from the rows that were read to the model, median of the runs, and its accuracy on other rows.")
public final class LearnBenchCommand implements Callable<Integer> {

    private static final String TEST = "test";
    private static final double TEST_SHARE = 0.2;
    private static final double ACCURACY_THAT_MAY_LACK = 0.005;

    private final Terminal terminal;

    @Option(
            names = "--only",
            split = ",",
            description = "Cases with this in their names, such as forest or svm. Default: all.")
    private List<String> only = List.of("");

    @Option(
            names = "--rows",
            description = "To learn from; the vector machine gets a fifth. Default: ${DEFAULT-VALUE}.")
    private int rows = 100_000;

    @Mixin
    private DataBench bench = new DataBench();

    @Mixin
    private DataPeers peers = new DataPeers("learn.py", (ours, theirs) -> ours >= theirs - ACCURACY_THAT_MAY_LACK);

    @Mixin
    private RunOptions run = new RunOptions();

    public LearnBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--rows", rows, 500);
        bench.check();
        DataBench.requireCases(only, names(LearnCase.all()));
        List<LearnCase> cases = LearnCase.all().stream()
                .filter(each -> only.stream().anyMatch(each.name()::contains))
                .toList();
        RunDirectory directory = run.directory("learn");
        Path files = generate(cases, directory);
        DataPeers.Figures theirs = peers.measure(files, names(cases), bench.warm(), bench.runs(), directory);
        try (Place place = bench.place(directory)) {
            Session session = place.session();
            Map<String, Dataset> read = new HashMap<>();
            Function<String, Dataset> reading = table -> Datasets.in(session)
                    .of(Tables.in(session)
                            .onGuess(guess -> {})
                            .csv(files.resolve(table).toString()))
                    .classes(Clouds.TARGET.name());
            Dataset test = reading.apply(TEST);
            cases.forEach(each ->
                    measure(session, each, new Split(read.computeIfAbsent(each.table(), reading), test), theirs));
        }
        return ExitCode.OK;
    }

    private static List<String> names(List<LearnCase> cases) {
        return cases.stream().map(LearnCase::name).toList();
    }

    private Path generate(List<LearnCase> cases, RunDirectory directory) throws IOException {
        GeneratedFiles files = new GeneratedFiles(bench.folder("clouds-" + rows), rows + " rows of clouds");
        Map<String, Double> shares = new TreeMap<>(Map.of(TEST, TEST_SHARE));
        cases.forEach(each -> shares.put(each.table(), each.share()));
        shares.forEach((table, share) -> files.add(
                table,
                0,
                "csv",
                file -> Task.call(CloudsFile::write, (int) (rows * share), StableHash.of(table), file)));
        return files.make(directory, terminal);
    }

    private void measure(Session session, LearnCase what, Split data, DataPeers.Figures theirs) {
        List<Model> models = new ArrayList<>();
        double before = Load.cpuSeconds();
        List<Double> runs =
                bench.time(1, () -> models.add(session.compute(what.learner().fit(data.training()))));
        double processor = (Load.cpuSeconds() - before) / models.size();
        double seconds = Medians.of(runs);
        double accuracy =
                session.compute(Evaluation.of(models.get(0), data.test())).accuracy();
        terminal.say(String.format(Locale.ROOT, "%-17s %7.3f s, accuracy %.4f", what.name(), seconds, accuracy));
        run.print(
                terminal,
                Json.object()
                        .put("case", what.name())
                        .put("seconds", seconds)
                        .put("accuracy", accuracy)
                        .put("peers", theirs.compare(what.name(), seconds, accuracy, terminal))
                        .put("runs", runs)
                        .put("cpuSecondsHere", processor)
                        .put("rows", data.training().count())
                        .put("workers", bench.workers())
                        .put("load", Load.average()));
    }
}
