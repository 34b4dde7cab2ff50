package io.akkord.samples.tpch;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.support.Footprint;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.samples.support.Repeats;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.table.Row;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The queries of TPC-H on worker processes, beside plain DuckDB. */
@Command(
        name = "tpch",
        description = {
            "Runs the 22 TPC-H queries.",
            "Results and processor time are compared with single-threaded DuckDB on the same files."
                    + " Processor time covers all processes and includes planning and compilation.",
            "The exit code is 0 only if all results are correct."
        })
public final class TpchCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--scale",
            description = "Sets the scale factor. A factor of 1 generates six million line items. Default:"
                    + " ${DEFAULT-VALUE}.")
    private double scale = 1;

    @Option(names = "--workers", description = "Sets the number of worker processes. Default: ${DEFAULT-VALUE}.")
    private int workers = 2;

    @Option(
            names = "--kills",
            description =
                    "Sets the number of queries during which all processes are killed. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @Option(
            names = "--warm",
            description = "Sets how many times all queries run before the measurement. Default: ${DEFAULT-VALUE}.")
    private int warm;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NUMBER",
            description = "Selects queries by number. Default: all.")
    private List<Integer> only = IntStream.rangeClosed(1, Tpch.QUERIES).boxed().toList();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Sets the directory in which the input data is generated and kept. Default: a directory in"
                    + " .akkord/data.")
    private @Nullable Path data;

    @Option(
            names = "--partition-bytes",
            description = "Sets the number of bytes that each task reads. Default: the default partition size of"
                    + " tables.")
    private @Nullable Long partitionBytes;

    @Option(
            names = "--java-option",
            paramLabel = "OPTION",
            description = "Passes a JVM option, such as -Xmx8g, to the nodes. This option can be repeated.")
    private List<String> javaOptions = List.of();

    @Mixin
    private RunOptions run = new RunOptions();

    public TpchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        check();
        RunDirectory directory = run.directory("tpch");
        Path files = Tpch.files(data, scale).make(directory, terminal);
        terminal.say("tpch  scale " + scale + " on " + workers + " workers   journal: " + directory.path());
        TpchReport report = new TpchReport(only, expected(files), terminal);
        TpchCluster cluster = new TpchCluster(
                plan(directory),
                files,
                tables -> partitionBytes == null ? tables : tables.withPartitionBytes(partitionBytes));
        try (cluster) {
            for (int round = 0; round <= warm; round++) {
                round(cluster, round == warm ? kills : 0, report);
            }
        }
        List<Repeats> repeats = cluster.repeats();
        Json orders = Json.object()
                .put("scale", scale)
                .put("workers", workers)
                .put("warm", warm)
                .put("kills", kills);
        run.print(terminal, report.conclude(orders, repeats), directory);
        boolean isAsPromised = report.right() == only.size()
                && repeats.size() == kills
                && repeats.stream().allMatch(each -> each.recordedRunAgain() == 0);
        return isAsPromised ? ExitCode.OK : ExitCode.FAILED;
    }

    private void check() {
        Options.requireAtLeast("--workers", workers, 1);
        Options.requireAtLeast("--kills", kills, 0);
        Options.requireAtLeast("--warm", warm, 0);
        Tpch.requireScale(scale);
        if (only.stream().anyMatch(number -> number < 1 || number > Tpch.QUERIES)) {
            throw new SettingsException("--only is " + only + "; give numbers from 1 to " + Tpch.QUERIES);
        }
        if (kills > only.size()) {
            throw new SettingsException(
                    "--kills is " + kills + "; give at most " + only.size() + ", one for each query");
        }
    }

    private ProcessCluster.Plan plan(RunDirectory directory) {
        JvmFlags flags = new JvmFlags(Stream.concat(JvmFlags.AS_LAUNCHED.flags().stream(), javaOptions.stream())
                .toList());
        return ProcessCluster.Plan.of(directory.path(), workers)
                .withFlags(flags)
                .withAllow(Place.ALLOWED)
                .withSetting(Place.ALL_FILES)
                .withSetting(Footprint.KEEP_ADDRESSES);
    }

    private List<Answer> expected(Path files) throws Exception {
        try (PlainDuckDb plain = new PlainDuckDb()) {
            for (String table : Tpch.TABLES) {
                plain.view(table, files.resolve(table));
            }
            List<Answer> answers = new ArrayList<>();
            for (int number : only) {
                String sql = Tpch.query(number);
                answers.add(Answer.measure(Load::cpuSeconds, () -> plain.rows(sql)));
            }
            return answers;
        }
    }

    /** Kills are spread over the queries; one that came too late is made up for in the next. */
    private void round(TpchCluster cluster, int wantedKills, TpchReport report) throws Exception {
        for (int i = 0; i < only.size(); i++) {
            String sql = Tpch.query(only.get(i));
            String graph = "query-" + (i + 1);
            boolean isKilled = cluster.kills() < Math.min(wantedKills, (i + 1) * (wantedKills + 1) / only.size());
            report.add(Answer.measure(
                    cluster::cpuSeconds,
                    () -> (isKilled
                                    ? cluster.rowsDespiteKill(sql, graph)
                                    : cluster.query(sql).rows())
                            .stream().map(Row::values).toList()));
        }
    }
}
