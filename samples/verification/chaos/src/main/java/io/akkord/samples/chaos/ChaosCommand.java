package io.akkord.samples.chaos;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.FileTrees;
import io.akkord.samples.chaos.Chaos.Orders;
import io.akkord.samples.chaos.Chaos.Outcome;
import io.akkord.samples.chaos.nemesis.Kinds;
import io.akkord.samples.chaos.nemesis.Need;
import io.akkord.samples.chaos.nemesis.Nemesis;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.samples.support.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The chaos suite as a command. */
@Command(
        name = "chaos",
        description = {
            "Tests a cluster under randomly injected faults.",
            "Graphs and workflows run on three coordinator processes and two worker processes, with their own"
                    + " PostgreSQL server. At the end of the test, the command removes all faults, compares the"
                    + " results with a sequential run, and audits every journal.",
            "The exit code is 0 only if nothing was lost, wrong, recorded twice or left hanging."
        })
public final class ChaosCommand implements Callable<Integer> {

    private static final int SECONDS_A_MINUTE = 60;

    private final Terminal terminal;

    @Option(
            names = "--minutes",
            description = "Sets for how many minutes faults are injected. Default: ${DEFAULT-VALUE}.")
    private double minutes = 3;

    @Option(
            names = "--each-kind",
            description = "Ignores --minutes and runs until each kind of fault has been injected once. The command"
                    + " fails if a kind cannot be injected.")
    private boolean eachKind;

    @Option(
            names = "--every-seconds",
            description = "Sets the average interval between faults, in seconds. Faults may overlap. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int everySeconds = 18;

    @Option(
            names = "--seed",
            description = "Sets the random seed for the faults and the graphs. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(
            names = "--profile",
            description = "Selects the timeouts for detecting a failed node: fast, or shipped for Akkord's standard"
                    + " timeouts. Default: fast.")
    private Timing timing = Timing.fast;

    @Option(
            names = "--kinds",
            split = ",",
            paramLabel = "KIND",
            description = "Selects the kinds of fault to inject, as shown by --list. Default: all.")
    private List<String> kinds = new ArrayList<>();

    @Option(
            names = "--partial",
            description =
                    "Tests partial failures with TLS and the standard timeouts, and checks the history of clients that call entities and locks. By default, it selects the faults of coordinators and of the database.")
    private boolean partial;

    @Option(names = "--pooler", description = "Puts PgBouncer in transaction mode in front of the database.")
    private boolean pooler;

    @Option(
            names = "--serve-within",
            paramLabel = "SECONDS",
            description = "Fails a run with --partial if a call of an entity takes longer than this.")
    private int serveWithin;

    @Option(names = "--list", description = "Lists the kinds of fault and exits.")
    private boolean list;

    @Option(
            names = "--settle-seconds",
            description = "Sets how many seconds graphs may take to finish after all faults are removed. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int settleSeconds = 240;

    @Option(names = "--keep", description = "Keeps the files of the run even if it succeeds.")
    private boolean keep;

    @Mixin
    private RunOptions run = new RunOptions();

    public ChaosCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (list) {
            Kinds.all().forEach(kind -> terminal.data(kind.kind()));
            return ExitCode.OK;
        }
        List<Nemesis> chosen = partial && kinds.isEmpty() ? Kinds.partial() : Kinds.named(kinds);
        if (partial && chosen.stream().anyMatch(kind -> kind.need() == Need.LINKS)) {
            throw new SettingsException(
                    "--partial encrypts all messages, so the kinds *-messages cannot be used with it");
        }
        if (!partial && serveWithin > 0) {
            throw new SettingsException("--serve-within needs --partial");
        }
        timing = partial ? Timing.shipped : timing;
        int seconds = (int) Math.round(minutes * SECONDS_A_MINUTE);
        Options.requireAtLeast("--minutes in seconds", seconds, 1);
        Options.requireAtLeast("--every-seconds", everySeconds, 2);
        Options.requireAtLeast("--settle-seconds", settleSeconds, 1);
        RunDirectory directory = run.directory("chaos");
        terminal.say("chaos  " + (eachKind ? "each kind once" : seconds + " s") + ", seed " + seed + ", "
                + chosen.size() + " kinds of fault, " + timing + " settings   logs: " + directory.path());
        OptionalInt duration = eachKind ? OptionalInt.empty() : OptionalInt.of(seconds);
        Orders orders = new Orders(
                duration,
                everySeconds,
                seed,
                timing == Timing.fast,
                chosen,
                settleSeconds,
                new Chaos.Setup(partial, pooler));
        Outcome outcome = new Chaos(orders, directory.path(), terminal).run();
        if (serveWithin > 0 && outcome.history().slowestSeconds() > serveWithin) {
            outcome.verdict()
                    .hung("a call of an entity took "
                            + Math.round(outcome.history().slowestSeconds()) + " s");
        }
        say(outcome, directory);
        run.print(terminal, toJson(directory, outcome));
        if (outcome.verdict().isClean() && !keep) {
            FileTrees.delete(directory.path());
        }
        return outcome.verdict().isClean() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void say(Outcome outcome, RunDirectory directory) {
        Verdict verdict = outcome.verdict();
        outcome.verdict().violations().forEach(terminal::error);
        terminal.say(String.format(
                Locale.ROOT,
                "%d faults of %d kinds over %d graphs (%d growing, %d effects) and %d orders in %.0f s: %d lost, %d"
                        + " wrong, %d recorded twice, %d hung, %d charged twice, %d lost signals",
                faults(outcome),
                outcome.kinds().size(),
                verdict.graphs(),
                verdict.growing(),
                verdict.effects(),
                verdict.workflows().orders(),
                outcome.seconds(),
                verdict.lostAcknowledged(),
                verdict.wrong(),
                verdict.duplicateCompletions(),
                verdict.hung(),
                verdict.workflows().chargedTwice(),
                verdict.workflows().lostSignals()));
        if (!verdict.isClean()) {
            String duration = eachKind ? "--each-kind" : "--minutes " + minutes;
            String named = kinds.isEmpty() ? "" : " --kinds " + String.join(",", kinds);
            terminal.error("a guarantee was violated. The logs, the journals and the timeline of faults are kept in "
                    + directory.path() + ". To repeat this run: akkord chaos " + duration + " --every-seconds "
                    + everySeconds + " --seed " + seed + " --profile " + timing + named + (partial ? " --partial" : "")
                    + (pooler ? " --pooler" : ""));
        }
    }

    private static int faults(Outcome outcome) {
        return outcome.kinds().values().stream().mapToInt(Integer::intValue).sum();
    }

    private Json toJson(RunDirectory directory, Outcome outcome) {
        Verdict verdict = outcome.verdict();
        Json counts = Json.object();
        outcome.kinds().forEach((kind, count) -> counts.put(kind, (long) count));
        return Json.object()
                .put("faults", faults(outcome))
                .put("kinds", counts)
                .put("graphs", verdict.graphs())
                .put("growing", verdict.growing())
                .put("effects", verdict.effects())
                .put("orders", verdict.workflows().orders())
                .put("scheduledRuns", verdict.workflows().scheduledRuns())
                .put("checkedCalls", outcome.history().size())
                .put("slowestCallSeconds", outcome.history().slowestSeconds())
                .put("chargedTwice", verdict.workflows().chargedTwice())
                .put("lostSignals", verdict.workflows().lostSignals())
                .put("lostAcknowledged", verdict.lostAcknowledged())
                .put("wrong", verdict.wrong())
                .put("duplicateCompletions", verdict.duplicateCompletions())
                .put("hung", verdict.hung())
                .put("oldEpochWrites", verdict.oldEpochWrites())
                .put("auditFindings", verdict.auditFindings())
                .put("endedByThemselves", verdict.ended())
                .put("violations", verdict.violations())
                .put("seed", seed)
                .put("minutes", minutes)
                .put("profile", timing.name())
                .put("seconds", outcome.seconds())
                .put("directory", directory.path().toString());
    }
}
