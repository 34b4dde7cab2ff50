package io.akkord.samples.bench.exchange;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.bench.BenchOptions;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmark of exchanges as a command. */
@Command(
        name = "exchange",
        description = {
            "Compares shuffles among few (narrow) and many (wide) tasks.",
            "The same rows are shuffled with the bag API and with the table API. From each shuffle's median time, the"
                    + " benchmark subtracts the time that the same number of tasks take without shuffling any data.",
            "The field costRatio divides the processor time of the wide shuffle by that of the narrow"
                    + " shuffle, and wallRatio compares elapsed time.",
            "The exit code is 0 only if all results are correct."
        })
public final class ExchangeBenchCommand implements Callable<Integer> {
    private static final List<String> CASES = List.of("bag", "table");
    private static final int MOST_WIDTH = 1024;
    private static final int LEAST_KEYS_PER_READER = 100;
    private static final int WARM_UP_ROWS = 1_000_000;

    private final Terminal terminal;

    @Option(
            names = "--cases",
            split = ",",
            description = "Selects the cases from bag and table. By default, both cases run.")
    private List<String> cases = CASES;

    @Option(names = "--rows", description = "Sets the total number of rows. Default: ${DEFAULT-VALUE}.")
    private int rows = 20_000_000;

    @Option(
            names = "--narrow",
            description = "Sets the number of writers, and also of readers, in the narrow shuffle. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int narrow = 30;

    @Option(
            names = "--wide",
            description = "Sets the number of writers, and also of readers, in the wide shuffle. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int wide = 1000;

    @Mixin
    private BenchOptions bench = new BenchOptions(0, Durability.RECORDED, 3);

    @Mixin
    private RunOptions run = new RunOptions();

    public ExchangeBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        check();
        long keys = (long) wide * narrow * (LEAST_KEYS_PER_READER / narrow + 1);
        try (Place place = bench.place(run.directory("exchange").path())) {
            Session session = place.session();
            boolean right = true;
            for (ExchangeCase collection : List.of(new BagExchange(session), new TableExchange(session, keys))) {
                if (cases.contains(collection.name())) {
                    right &= measure(collection, session);
                }
            }
            return right ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private void check() {
        if (cases.isEmpty() || !CASES.containsAll(cases)) {
            throw new SettingsException("--cases is " + String.join(",", cases) + "; give bag, table or both");
        }
        Options.requireAtLeast("--narrow", narrow, 2);
        Options.requireAtLeast("--wide", wide, narrow);
        if (wide > MOST_WIDTH) {
            throw new SettingsException("--wide is " + wide + "; give at most " + MOST_WIDTH + ", the limit of tables");
        }
        Options.requireAtLeast("--rows", rows, (long) wide * LEAST_KEYS_PER_READER);
        bench.check();
    }

    private boolean measure(ExchangeCase collection, Session session) {
        GraphOptions options = GraphOptions.DEFAULT.withDurability(bench.durability());
        ExchangeRuns warmUp = new ExchangeRuns(collection, Math.min(rows, WARM_UP_ROWS), narrow);
        long start = System.nanoTime();
        while (System.nanoTime() - start < TimeUnit.SECONDS.toNanos(bench.warmSeconds())) {
            warmUp.run(session, options);
        }
        ExchangeRuns few = new ExchangeRuns(collection, rows, narrow);
        ExchangeRuns many = new ExchangeRuns(collection, rows, wide);
        for (int i = 0; i < bench.runs(); i++) {
            few.run(session, options);
            many.run(session, options);
        }
        boolean right = warmUp.isRight() && few.isRight() && many.isRight();
        report(collection.name(), few, many, right);
        return right;
    }

    private void report(String name, ExchangeRuns few, ExchangeRuns many, boolean right) {
        double costRatio = ratio(many.netCpuSeconds(), few.netCpuSeconds());
        terminal.say(few.describe());
        terminal.say(many.describe());
        terminal.say(String.format(
                Locale.ROOT, "%s: cost ratio %.2f for %,d rows on %s", name, costRatio, rows, bench.describe()));
        run.print(
                terminal,
                bench.addTo(Json.object()
                        .put("case", name)
                        .put("rows", rows)
                        .put("costRatio", costRatio)
                        .put("wallRatio", ratio(many.netSeconds(), few.netSeconds()))
                        .put("right", right)
                        .put("narrow", few.toJson())
                        .put("wide", many.toJson())
                        .put("runs", bench.runs())));
    }

    /** There is no ratio if a cost is lost in the noise of its baseline. */
    private static double ratio(double wideCost, double narrowCost) {
        return wideCost > 0 && narrowCost > 0 ? wideCost / narrowCost : Double.NaN;
    }
}
