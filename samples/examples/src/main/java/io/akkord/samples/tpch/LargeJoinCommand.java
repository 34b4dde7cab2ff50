package io.akkord.samples.tpch;

import io.akkord.api.Session;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.support.Footprint;
import io.akkord.samples.support.GeneratedFiles;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.table.Row;
import io.akkord.table.Tables;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A skewed join on two small worker processes. */
@Command(
        name = "large-join",
        description = {
            "Joins skewed tables that do not fit in memory.",
            "The tables are larger than the memory of the two workers, and half of the rows have the" + " same key.",
            "The exit code is 0 only if the result is correct."
        })
public final class LargeJoinCommand implements Callable<Integer> {
    private static final int WORKERS = 2;
    private static final int TIMES_THE_MEMORY = 4;
    private static final int HEAP_MEGABYTES = 128;

    private final Terminal terminal;

    @Option(
            names = "--working-megabytes",
            description = "Sets the working memory of each worker in MiB, in addition to its heap of " + HEAP_MEGABYTES
                    + " MiB. Default: ${DEFAULT-VALUE}.")
    private long working = 128;

    @Option(
            names = "--megabytes",
            description = "Sets the combined size of the two tables, in MiB. Default: four times the total heap and"
                    + " working memory of the workers.")
    private @Nullable Long megabytes;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Sets the directory in which the input data is generated and kept. Default: a directory in"
                    + " .akkord/data.")
    private @Nullable Path data;

    @Mixin
    private RunOptions run = new RunOptions();

    public LargeJoinCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        long memory = WORKERS * (HEAP_MEGABYTES + working);
        long size = megabytes == null ? TIMES_THE_MEMORY * memory : megabytes;
        Options.requireAtLeast("--working-megabytes", working, 16);
        Options.requireAtLeast("--megabytes", size, 1);
        RunDirectory directory = run.directory("large-join");
        Path files = new LargeJoin(size)
                .files(GeneratedFiles.folder(data, "join-" + size))
                .make(directory, terminal);
        terminal.say("large-join  " + size + " MiB on workers with " + memory + " MiB in all   journal: "
                + directory.path());
        try (ProcessCluster cluster = ProcessCluster.start(plan(directory));
                Session session = cluster.connect()) {
            Answer answer = Answer.measure(
                    Load::cpuSeconds,
                    () -> LargeJoin.query(Tables.in(session), files).rows().stream()
                            .map(Row::values)
                            .toList());
            boolean right = PlainDuckDb.agree(LargeJoin.expected(files), answer.rows());
            Footprint taken = Footprint.of(cluster, session);
            terminal.say(String.format(
                    Locale.ROOT,
                    "%s in %.1f s; at most %,d MiB resident in a worker; %,d MiB written to disk, %,d of them spilled by the engine",
                    right ? "right" : "WRONG",
                    answer.seconds(),
                    taken.peakResident() >> 20,
                    taken.written() >> 20,
                    taken.spilled() >> 20));
            run.print(
                    terminal,
                    Json.object()
                            .put("right", right)
                            .put("tableBytes", size << 20)
                            .put("memoryBytes", memory << 20)
                            .put("peakResidentBytes", taken.peakResident())
                            .put("writtenBytes", taken.written())
                            .put("spilledBytes", taken.spilled())
                            .put("seconds", answer.seconds())
                            .put("load", Load.average()),
                    directory);
            return right ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private ProcessCluster.Plan plan(RunDirectory directory) {
        return ProcessCluster.Plan.of(directory.path(), WORKERS)
                .withFlags(JvmFlags.QUICK.with("-Xmx" + HEAP_MEGABYTES + "m"))
                .withAllow(Place.ALLOWED)
                .withSetting(Place.ALL_FILES)
                .withSetting(Footprint.KEEP_ADDRESSES)
                .withSetting("akkord.worker.working-memory=" + working + " MiB");
    }
}
