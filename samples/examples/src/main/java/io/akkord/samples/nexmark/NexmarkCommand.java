package io.akkord.samples.nexmark;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.stream.StreamStatus;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The Nexmark queries as a command. */
@Command(
        name = "nexmark",
        description = {
            "Runs the 23 Nexmark queries as a stream.",
            "Workers are killed during the run, and the results are compared with those of DuckDB.",
            "The exit code is 0 only if all queries return correct results."
        })
public final class NexmarkCommand implements Callable<Integer> {

    /** With fewer events, some queries have no results to compare. */
    private static final int MIN_EVENTS = 1_000;

    private final Terminal terminal;

    @Option(
            names = "--events",
            description = "Sets the total number of events, which describe people, auctions and bids. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int events = 100_000;

    @Option(
            names = "--workers",
            description = "Sets the number of worker processes. With 0, the tasks run in this JVM. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int workers = 2;

    @Option(names = "--kills", description = "Sets how many times a worker is killed. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @Mixin
    private RunOptions run = new RunOptions();

    public NexmarkCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--events", events, MIN_EVENTS);
        Options.requireAtLeast("--kills", kills, 0);
        Options.requireAtLeast("--workers", workers, kills > 0 ? 1 : 0);
        RunDirectory directory = run.directory("nexmark");
        terminal.say("nexmark  " + events + " events   directory: " + directory.path());
        NexmarkRun queries = new NexmarkRun(directory.path(), events, kills);
        long began = System.nanoTime();
        StreamStatus end = workers == 0 ? runHere(queries, directory) : queries.onProcesses(workers, terminal::say);
        double seconds = (System.nanoTime() - began) / 1e9;
        List<Oracle.Comparison> comparisons = compare(queries);
        long right = comparisons.stream().filter(Oracle.Comparison::isRight).count();
        terminal.say(right + " of " + Nexmark.QUERIES + " queries are right");
        run.print(
                terminal,
                Json.object()
                        .put("sample", "nexmark")
                        .put("events", events)
                        .put("workers", workers)
                        .put("kills", kills)
                        .put("queries", Nexmark.QUERIES)
                        .put("right", right)
                        .put("written", end.written())
                        .put("late", end.late())
                        .put("seconds", seconds)
                        .put("load", Load.average())
                        .put(
                                "comparisons",
                                comparisons.stream()
                                        .map(Oracle.Comparison::json)
                                        .toList()),
                directory);
        return right == Nexmark.QUERIES ? ExitCode.OK : ExitCode.FAILED;
    }

    private static StreamStatus runHere(NexmarkRun queries, RunDirectory directory) {
        try (Session session = Akkord.local(directory.path())) {
            return queries.in(session);
        }
    }

    private List<Oracle.Comparison> compare(NexmarkRun queries) throws IOException, SQLException {
        List<Oracle.Comparison> all = new ArrayList<>();
        try (PlainDuckDb duckDb = new PlainDuckDb()) {
            Oracle oracle = new Oracle(duckDb, queries.events(), queries.results());
            for (int query = 0; query < Nexmark.QUERIES; query++) {
                Oracle.Comparison one = oracle.compare("q" + query);
                terminal.say(String.format(
                        Locale.ROOT,
                        "%-3s %,10d rows, %,d missing, %,d unexpected",
                        one.query(),
                        one.rows(),
                        one.missing(),
                        one.unexpected()));
                all.add(one);
            }
        }
        return all;
    }
}
