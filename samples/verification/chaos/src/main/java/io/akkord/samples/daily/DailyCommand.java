package io.akkord.samples.daily;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.storage.Storage;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The drill of daily jobs as a command. */
@Command(
        name = "daily",
        description = {
            "Checks that daily jobs change a Delta Lake table exactly once.",
            "Several writers append and merge orders while a reader counts them and processes are killed. DuckDB applies the"
                    + " same changes in the order of their commits, and every read must equal one of its versions."
        })
public final class DailyCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(names = "--days", description = "Sets the number of days. Default: ${DEFAULT-VALUE}.")
    private int days = 10;

    @Option(names = "--writers", description = "Sets the number of concurrent writers. Default: ${DEFAULT-VALUE}.")
    private int writers = 2;

    @Option(
            names = "--rows",
            description = "Sets the number of orders that each writer appends per day. Default: ${DEFAULT-VALUE}.")
    private int rows = 1_000;

    @Option(
            names = "--kills",
            description =
                    "Sets the number of kills. Successive kills hit all nodes together with the writers, a worker, and the"
                            + " coordinator, in rotation. Default: ${DEFAULT-VALUE}.")
    private int kills = 2;

    @Option(
            names = "--table",
            paramLabel = "URL",
            description =
                    "Sets the place of the new table, such as s3://bucket/orders. Default: the directory of the run.")
    private @Nullable String table;

    @Mixin
    private RunOptions run = new RunOptions();

    public DailyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--days", days, 1);
        Options.requireAtLeast("--writers", writers, 1);
        Options.requireAtLeast("--rows", rows, 10);
        Options.requireAtLeast("--kills", kills, 0);
        RunDirectory directory = run.directory("daily");
        String url = Storage.absolute(Objects.requireNonNullElse(
                table, directory.path().resolve("orders").toString()));
        terminal.say("daily   table: " + url + "   directory: " + directory.path());
        Oracle.Verdict verdict =
                new DailyDrill(directory.path(), url, terminal::say).run(DailyJob.all(days, writers, rows), kills);
        terminal.say(String.format(
                Locale.ROOT,
                "%,d rows after %,d jobs: %,d lost, %,d doubled; %,d reads: %,d torn",
                verdict.rows(),
                verdict.jobs(),
                verdict.lostRows(),
                verdict.doubledRows(),
                verdict.reads(),
                verdict.tornReads()));
        run.print(
                terminal,
                Json.object()
                        .put("sample", "daily")
                        .put("table", url)
                        .put("days", days)
                        .put("writers", writers)
                        .put("kills", kills)
                        .put("jobs", verdict.jobs())
                        .put("rows", verdict.rows())
                        .put("lostRows", verdict.lostRows())
                        .put("doubledRows", verdict.doubledRows())
                        .put("reads", verdict.reads())
                        .put("tornReads", verdict.tornReads())
                        .put("load", Load.average()),
                directory);
        return verdict.isRight() ? ExitCode.OK : ExitCode.FAILED;
    }
}
