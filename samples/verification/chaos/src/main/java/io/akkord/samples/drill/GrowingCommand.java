package io.akkord.samples.drill;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.drill.Drill.Orders;
import io.akkord.samples.drill.Drill.Outcome;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A sample whose graph grows itself, on processes that are killed. Exit code 0 only if all is as it should be. */
abstract class GrowingCommand implements Callable<Integer> {

    private final Terminal terminal;
    private final String name;

    @Option(
            names = "--task-millis",
            description = "Sets the run time of each task, in milliseconds. Default: ${DEFAULT-VALUE}.")
    private int millis;

    @Option(names = "--kills", description = "Sets how many times all processes are killed. Default: ${DEFAULT-VALUE}.")
    private int kills = 1;

    @Option(names = "--workers", description = "Sets the number of worker processes. Default: ${DEFAULT-VALUE}.")
    private int workers = 2;

    @Option(
            names = "--slots",
            description = "Sets the number of tasks that each worker runs concurrently. Default: ${DEFAULT-VALUE}.")
    private int slots = 2;

    @Option(
            names = "--seed",
            description = "Sets the random seed for the task values and the kills. Default: ${DEFAULT-VALUE}.")
    private long seed = 7;

    @Option(
            names = "--timeout-seconds",
            description = "Sets the timeout of the entire run, in seconds. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 900;

    @Mixin
    private RunOptions run = new RunOptions();

    GrowingCommand(Terminal terminal, String name) {
        this.terminal = terminal;
        this.name = name;
    }

    abstract DrillWork work(Trace trace);

    @Override
    public Integer call() throws Exception {
        DrillWork untraced = work(new Trace(seed, 0, ""));
        Options.requireAtLeast("--task-millis", millis, 0);
        Options.requireAtLeast("--kills", kills, 0);
        Options.requireAtLeast("--workers", workers, 1);
        Options.requireAtLeast("--slots", slots, 1);
        RunDirectory directory = run.directory(name);
        terminal.say(name + "  " + untraced.tasks() + " tasks on " + workers + " workers, " + kills
                + " kills of all processes   journal: " + directory.path());
        Orders orders = new Orders(untraced.tasks(), kills, seed, millis, workers, slots, timeoutSeconds);
        Outcome outcome = new Drill(orders, this::work, directory, terminal).run();
        terminal.say(String.format(
                Locale.ROOT,
                "%,d tasks ran %,d times in %.1f s; wrong: %d; ran again with a durable result: %d",
                untraced.tasks(),
                outcome.executions(),
                outcome.seconds(),
                outcome.wrong(),
                outcome.recordedRunAgain()));
        Json report = Json.object()
                .put("tasks", untraced.tasks())
                .put("kills", kills)
                .put("killsWhileRunning", outcome.killsWhileRunning())
                .put("wrong", outcome.wrong())
                .put("recordedRunAgain", outcome.recordedRunAgain())
                .put("recomputedForLineage", outcome.recomputedForLineage())
                .put("executions", outcome.executions())
                .put("seconds", outcome.seconds())
                .put("directory", directory.path().toString());
        untraced.tell(outcome.outputs(), terminal, report);
        terminal.say("next: " + directory.journalCommand());
        run.print(terminal, report);
        boolean isAsPromised =
                outcome.wrong() == 0 && outcome.recordedRunAgain() == 0 && outcome.killsWhileRunning() == kills;
        return isAsPromised ? ExitCode.OK : ExitCode.FAILED;
    }
}
