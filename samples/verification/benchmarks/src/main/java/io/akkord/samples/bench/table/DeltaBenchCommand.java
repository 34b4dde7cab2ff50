package io.akkord.samples.bench.table;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.samples.bench.Medians;
import io.akkord.samples.bench.compare.DataBench;
import io.akkord.samples.bench.compare.DataPeers;
import io.akkord.samples.support.GeneratedFiles;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.table.Tables;
import io.akkord.table.format.DeltaCommit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of a merge into a Delta Lake table. Each run changes a copy of the same table. */
@Command(
        name = "delta",
        description = {
            "Measures a merge of recent rows into a large Delta Lake table.",
            "Half of the rows update the newest twentieth of the table, and the others are new. A worker process has a heap of"
                    + " 640 MiB, and half as much for queries.",
            "The exit code is 0 only if the result is correct and only files with matching keys were rewritten."
        })
public final class DeltaBenchCommand implements Callable<Integer> {
    private static final String CASE = "merge";
    private static final int FILES = 20;
    private static final int ROWS_FOR_A_CHANGE = 200;
    private static final String COLUMNS = "%1$s AS id, (hash(%1$s) %% 1000000)::INTEGER AS customer,"
            + " hash(%1$s, %2$d) %% 1000000 / 100 AS amount, 'order ' || hash(%1$s, %2$d) %% 100000 AS note";
    private static final String CHECKSUM = "SELECT sum(amount) + count(*) FROM ";

    private final Terminal terminal;

    @Option(
            names = "--rows",
            description =
                    "Sets the number of rows in the table. The merge brings one for each 200 of them. Default: ${DEFAULT-VALUE}.")
    private long rows = 20_000_000;

    @Mixin
    private DataBench bench = new DataBench(5);

    @Mixin
    private DataPeers peers = new DataPeers("delta_merge.py", PlainDuckDb::agree);

    @Mixin
    private RunOptions run = new RunOptions();

    public DeltaBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--rows", rows, 1_000);
        bench.check();
        RunDirectory directory = run.directory("delta");
        Path data = generate(directory);
        DataPeers.Figures theirs = peers.measure(data, List.of(CASE), bench, directory, terminal);
        List<String> copies = new ArrayList<>();
        while (copies.size() < bench.warm() + bench.runs()) {
            copies.add(copy(data.resolve("table"), directory.path().resolve("table-" + copies.size())));
        }
        try (Place place = bench.workers() == 0
                ? bench.place(directory)
                : Place.onProcesses(directory.path(), bench.workers(), JvmFlags.AS_LAUNCHED.with("-Xmx640m"))) {
            Tables tables = Tables.in(place.session());
            List<DeltaCommit> commits = new ArrayList<>();
            List<Double> seconds = bench.time(
                    1,
                    () -> commits.add(tables.parquet(data.resolve("changes").toString())
                            .write()
                            .merge("id")
                            .delta(copies.get(commits.size()))));
            double value = tables.sql(CHECKSUM + "{0}", tables.delta(copies.getFirst()))
                    .toList(Double.class)
                    .getFirst();
            return report(data, commits.getFirst(), seconds, value, theirs) ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private Path generate(RunDirectory directory) throws IOException {
        long changes = rows / ROWS_FOR_A_CHANGE;
        GeneratedFiles files = new GeneratedFiles(bench.folder("delta-" + rows), "a Delta table of " + rows + " rows");
        files.addRows("orders", "parquet", FILES, rows, COLUMNS.formatted("i", 1));
        files.addRows(
                "changes",
                "parquet",
                1,
                changes,
                COLUMNS.formatted("CASE WHEN i % 2 = 0 THEN " + rows + " + i ELSE " + rows + " - 10 * i END", 2));
        Path data = files.make(directory, terminal).toAbsolutePath();
        if (!Files.exists(data.resolve("table/_delta_log/" + "0".repeat(20) + ".json"))) {
            try (Place here = Place.here(directory.path().resolve("generation"))) {
                Tables.in(here.session())
                        .parquet(data.resolve("orders").toString())
                        .write()
                        .delta(data.resolve("table").toString());
            }
        }
        return data;
    }

    /** The files of a table never change, so links serve as copies. */
    private static String copy(Path table, Path target) throws IOException {
        try (Stream<Path> tree = Files.walk(table)) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                Path link = target.resolve(table.relativize(file));
                Files.createDirectories(Objects.requireNonNull(link.getParent()));
                if (Files.getFileStore(link.getParent()).equals(Files.getFileStore(file))) {
                    Files.createLink(link, file);
                } else {
                    Files.copy(file, link);
                }
            }
        }
        return target.toAbsolutePath().toString();
    }

    private boolean report(Path data, DeltaCommit commit, List<Double> runs, double value, DataPeers.Figures theirs)
            throws SQLException {
        try (PlainDuckDb plain = new PlainDuckDb()) {
            plain.view("orders", data.resolve("orders"));
            plain.view("changes", data.resolve("changes"));
            Object expected = plain.rows(CHECKSUM + "(FROM orders ANTI JOIN changes USING (id) UNION ALL FROM changes)")
                    .getFirst()
                    .getFirst();
            List<?> files = plain.rows(
                            "SELECT count(DISTINCT filename), count(DISTINCT filename) FILTER (id IN (SELECT id FROM changes)) FROM '"
                                    + data.resolve("table").toString().replace("'", "''") + "/*.parquet'")
                    .getFirst();
            boolean right = PlainDuckDb.agree(expected, value) && files.get(1).equals((long) commit.filesRemoved());
            double seconds = Medians.of(runs);
            terminal.say(DataBench.line(CASE, seconds, right) + "; rewrote " + commit.filesRemoved() + " of "
                    + files.get(0) + " files");
            run.print(
                    terminal,
                    Json.object()
                            .put("case", CASE)
                            .put("seconds", seconds)
                            .put("right", right)
                            .put("files", (Long) files.get(0))
                            .put("filesWithMatchingKeys", (Long) files.get(1))
                            .put("filesRewritten", commit.filesRemoved())
                            .put("peers", theirs.compare(CASE, seconds, value, terminal))
                            .put("runs", runs)
                            .put("rows", rows)
                            .put("workers", bench.workers())
                            .put("load", Load.average()));
            return right;
        }
    }
}
