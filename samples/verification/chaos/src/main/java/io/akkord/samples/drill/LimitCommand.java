package io.akkord.samples.drill;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** One named limit on processes that are killed. */
@Command(
        name = "limit",
        description = {
            "Checks that a concurrency limit holds during crashes.",
            "The tasks of many clients share one concurrency limit, while workers and the coordinator are killed"
                    + " alternately with SIGKILL.",
            "The exit code is 0 only if an external observer never saw the concurrency limit exceeded and every"
                    + " client received its results."
        })
public final class LimitCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--clients",
            description = "Sets the number of client sessions, each of which submits one graph. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int clients = 16;

    @Option(names = "--tasks", description = "Sets the number of tasks per client. Default: ${DEFAULT-VALUE}.")
    private int tasks = 50;

    @Option(
            names = "--limit",
            description = "Sets the maximum number of tasks that may run concurrently. Default: ${DEFAULT-VALUE}.")
    private int limit = 3;

    @Option(
            names = "--task-millis",
            description = "Sets the run time of each task, in milliseconds. Default: ${DEFAULT-VALUE}.")
    private int millis = 100;

    @Option(
            names = "--kills",
            description =
                    "Sets how many times a worker and then the coordinator are killed. Default: ${DEFAULT-VALUE}.")
    private int kills = 2;

    @Option(names = "--workers", description = "Sets the number of worker processes. Default: ${DEFAULT-VALUE}.")
    private int workers = 2;

    @Option(
            names = "--timeout-seconds",
            description = "Sets the timeout of the entire run, in seconds. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 900;

    @Mixin
    private RunOptions run = new RunOptions();

    public LimitCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--clients", clients, 1);
        Options.requireAtLeast("--tasks", tasks, 1);
        Options.requireAtLeast("--limit", limit, 1);
        Options.requireAtLeast("--task-millis", millis, 0);
        Options.requireAtLeast("--kills", kills, 0);
        Options.requireAtLeast("--workers", workers, 1);
        Options.requireAtLeast("--timeout-seconds", timeoutSeconds, 1);

        Path directory = run.directory("limit").path();
        terminal.say("limit  " + clients + " clients, at most " + limit + " tasks at once   journal: " + directory);
        Deadline deadline = new Deadline("run", timeoutSeconds, directory);
        LimitDrill.Outcome outcome = new LimitDrill(
                        new LimitDrill.Orders(clients, tasks, limit, millis, kills, workers), deadline, terminal)
                .run(directory);

        terminal.say("the witness saw " + outcome.calls() + " calls, at most " + outcome.mostAtOnce()
                + " at once; clients with wrong results: " + outcome.wrong());
        run.print(
                terminal,
                Json.object()
                        .put("clients", clients)
                        .put("tasks", (long) clients * tasks)
                        .put("limit", limit)
                        .put("mostAtOnce", outcome.mostAtOnce())
                        .put("executions", outcome.calls())
                        .put("killsWhileRunning", outcome.killsWhileRunning())
                        .put("wrong", outcome.wrong())
                        .put("seconds", deadline.seconds())
                        .put("directory", directory.toString()));
        boolean isAsPromised =
                outcome.mostAtOnce() <= limit && outcome.wrong() == 0 && outcome.killsWhileRunning() == 2 * kills;
        return isAsPromised ? ExitCode.OK : ExitCode.FAILED;
    }
}
