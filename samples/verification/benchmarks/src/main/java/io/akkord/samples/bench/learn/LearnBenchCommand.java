package io.akkord.samples.bench.learn;

import io.akkord.api.Session;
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
import io.akkord.samples.support.GeneratedFiles;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of learning. The runs take five seeds and test folds in turn, and the value that is compared is their mean accuracy. */
@Command(
        name = "learn",
        description = {
            "Measures the training time and accuracy of models.",
            "The cases cover numeric features, categorical features, text and rare events. The report"
                    + " shows the median time from stored rows to a model, and the mean accuracy on held-out rows."
                    + " The runs cycle through five random seeds and train/test splits."
        })
public final class LearnBenchCommand implements Callable<Integer> {

    private static final double ACCURACY_THAT_MAY_LACK = 0.005;

    private final Terminal terminal;

    @Option(
            names = "--only",
            split = ",",
            description = "Selects the cases whose names contain this string, such as forest or svm. Default: all.")
    private List<String> only = List.of("");

    @Option(
            names = "--rows",
            description = "Sets the number of training rows. The categorical cases use twice the specified number of"
                    + " rows, while the text cases, the deep forest and the SVM use a fifth of that number. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int rows = 100_000;

    @Mixin
    private DataBench bench = new DataBench(LearnTable.FOLDS);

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
        DataPeers.Figures theirs = peers.measure(files, names(cases), bench, directory, terminal);
        try (Place place = bench.place(directory)) {
            Session session = place.session();
            Map<LearnTable, List<Split>> read = new EnumMap<>(LearnTable.class);
            cases.forEach(each -> measure(
                    session,
                    each,
                    read.computeIfAbsent(each.table(), table -> splits(session, files.resolve(table.folder()))),
                    theirs));
        }
        return ExitCode.OK;
    }

    private List<Split> splits(Session session, Path folder) {
        Table all = Tables.in(session).onGuess(guess -> {}).csv(folder.toString());
        Function<String, Dataset> where = condition ->
                Datasets.in(session).of(all.where(condition).drop("fold")).classes("label");
        return IntStream.range(0, Math.min(LearnTable.FOLDS, bench.warm() + bench.runs()))
                .mapToObj(fold -> new Split(where.apply("fold <> " + fold), where.apply("fold = " + fold)))
                .toList();
    }

    private static List<String> names(List<LearnCase> cases) {
        return cases.stream().map(LearnCase::name).toList();
    }

    private Path generate(List<LearnCase> cases, RunDirectory directory) throws IOException {
        GeneratedFiles files = new GeneratedFiles(bench.folder("learning-" + rows), rows + " rows of clouds");
        cases.stream()
                .map(LearnCase::table)
                .distinct()
                .forEach(table ->
                        files.add(table.folder(), 0, "csv", file -> Task.call(LearnTable::write, table, rows, file)));
        return files.make(directory, terminal);
    }

    private void measure(Session session, LearnCase what, List<Split> splits, DataPeers.Figures theirs) {
        List<Model> models = new ArrayList<>();
        double before = Load.cpuSeconds();
        List<Double> runs = bench.time(1, () -> {
            int seed = models.size() % splits.size();
            models.add(session.compute(
                    what.learner().apply(seed).fit(splits.get(seed).training())));
        });
        double processor = (Load.cpuSeconds() - before) / models.size();
        double seconds = Medians.of(runs);
        List<Evaluation> evaluations = IntStream.range(0, splits.size())
                .mapToObj(seed -> session.compute(
                        Evaluation.of(models.get(seed), splits.get(seed).test())))
                .toList();
        double accuracy =
                evaluations.stream().mapToDouble(Evaluation::accuracy).average().orElseThrow();
        double recall = evaluations.stream()
                .mapToDouble(each -> each.confusion().recall("1"))
                .average()
                .orElseThrow();
        terminal.say(String.format(
                Locale.ROOT,
                "%-17s %7.3f s, accuracy %.4f, recall of class 1 %.4f",
                what.name(),
                seconds,
                accuracy,
                recall));
        run.print(
                terminal,
                Json.object()
                        .put("case", what.name())
                        .put("seconds", seconds)
                        .put("accuracy", accuracy)
                        .put("recall", recall)
                        .put("seeds", splits.size())
                        .put(
                                "peers",
                                theirs.compare(
                                        what.name(), seconds, Map.of("value", accuracy, "recall", recall), terminal))
                        .put("runs", runs)
                        .put("cpuSecondsHere", processor)
                        .put("rows", splits.getFirst().training().count())
                        .put("workers", bench.workers())
                        .put("load", Load.average()));
    }
}
