package io.akkord.samples.bench.table;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.bench.Medians;
import io.akkord.samples.bench.compare.DataBench;
import io.akkord.samples.bench.compare.DataPeers;
import io.akkord.samples.bench.table.TableBench.Outcome;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.table.Tables;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of tables as a command. */
@Command(
        name = "tables",
        description = {
            "Measures table queries on CSV and Parquet files.",
            "The cases are group-by, join, sort and a query of ten rows. The report shows the median"
                    + " time to read the files and compute the result.",
            "The exit code is 0 only if all results are correct."
        })
public final class TableBenchCommand implements Callable<Integer> {
    private static final String TEN_ROWS = "ten-rows";

    private final Terminal terminal;

    @Option(
            names = "--only",
            split = ",",
            description = "Selects the cases whose names contain this string, such as csv, group-1m or ten-rows."
                    + " Default: all.")
    private List<String> only = List.of("");

    @Option(names = "--rows", description = "Sets the number of rows in the large table. Default: ${DEFAULT-VALUE}.")
    private long rows = 10_000_000;

    @Mixin
    private DataBench bench = new DataBench();

    @Mixin
    private DataPeers peers = new DataPeers();

    @Mixin
    private RunOptions run = new RunOptions();

    public TableBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        check();
        RunDirectory directory = run.directory("tables");
        Path files = TableCase.files(bench.folder("tables-" + rows), rows).make(directory, terminal);
        List<TableCase> cases =
                TableCase.all().stream().filter(each -> isChosen(each.name())).toList();
        DataPeers.Figures theirs =
                peers.measure(files, cases.stream().map(TableCase::name).toList(), bench, directory, terminal);
        boolean right = true;
        try (Place place = bench.place(directory)) {
            TableBench tables = new TableBench(
                    Tables.in(place.session()).onGuess(guess -> {}),
                    files,
                    directory.path().resolve("sorted"),
                    bench);
            for (TableCase what : cases) {
                right &= report(tables.measure(what), theirs);
            }
            if (isChosen(TEN_ROWS)) {
                right &= report(tables.tenRows(TEN_ROWS), theirs);
            }
        }
        return right ? ExitCode.OK : ExitCode.FAILED;
    }

    private void check() {
        Options.requireAtLeast("--rows", rows, 100);
        bench.check();
        List<String> names = Stream.concat(TableCase.all().stream().map(TableCase::name), Stream.of(TEN_ROWS))
                .toList();
        DataBench.requireCases(only, names);
    }

    private boolean isChosen(String name) {
        return only.stream().anyMatch(name::contains);
    }

    private boolean report(Outcome outcome, DataPeers.Figures theirs) {
        double seconds = Medians.of(outcome.runs());
        terminal.say(DataBench.line(outcome.name(), seconds, outcome.right()));
        run.print(
                terminal,
                Json.object()
                        .put("case", outcome.name())
                        .put("seconds", seconds)
                        .put("right", outcome.right())
                        .put("value", outcome.value())
                        .put("peers", theirs.compare(outcome.name(), seconds, outcome.value(), terminal))
                        .put("runs", outcome.runs())
                        .put("rows", rows)
                        .put("workers", bench.workers())
                        .put("load", Load.average()));
        return outcome.right();
    }
}
