package io.akkord.samples.orders;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.samples.drill.Deadline;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The drill of workflows as a command. */
@Command(
        name = "orders",
        description = {
            "Runs order workflows through crashes and deployments.",
            "Each order is a saga with an approval and a child workflow, and some orders are cancelled."
                    + " While the orders run, processes are killed and changed code is deployed. The sample includes a"
                    + " PostgreSQL server.",
            "The exit code is 0 only if an external ledger shows a single idempotency token for each"
                    + " step and every order has its expected outcome."
        })
public final class OrdersCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(names = "--orders", description = "Sets the number of orders. Default: ${DEFAULT-VALUE}.")
    private int orders = 200;

    @Option(
            names = "--kills",
            description = "Sets how many times a worker or the coordinator is killed. Default: ${DEFAULT-VALUE}.")
    private int kills = 2;

    @Option(
            names = "--deploys",
            description = "Sets how many times changed code is deployed. Default: ${DEFAULT-VALUE}.")
    private int deploys = 3;

    @Option(
            names = "--timeout-seconds",
            description = "Sets the timeout of the entire run, in seconds. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 1800;

    @Mixin
    private RunOptions run = new RunOptions();

    public OrdersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--orders", orders, 1);
        Options.requireAtLeast("--kills", kills, 0);
        Options.requireAtLeast("--deploys", deploys, 0);
        Options.requireAtLeast("--timeout-seconds", timeoutSeconds, 1);
        RunDirectory directory = run.directory("orders");
        terminal.say("orders  " + orders + " orders, " + kills + " kills, " + deploys + " deploys   logs: "
                + directory.path());
        Deadline deadline = new Deadline("run", timeoutSeconds, directory.path());
        Verdict verdict;
        try (PostgresServer server = PostgresServer.startWithoutSync();
                OrdersDrill drill = new OrdersDrill(
                        directory.path(),
                        server.writeSettings(directory.path().resolve("journal.conf")),
                        deadline,
                        terminal)) {
            verdict = drill.run(orders, kills, deploys);
        }
        terminal.say(
                verdict.executions() + " steps ran; under two tokens: " + verdict.chargedTwice() + ", lost signals: "
                        + verdict.lostSignals() + ", stranded: " + verdict.stranded() + ", wrong: " + verdict.wrong());
        run.print(
                terminal,
                Json.object()
                        .put("orders", orders)
                        .put("kills", kills)
                        .put("deploys", deploys)
                        .put("executions", verdict.executions())
                        .put("chargedTwice", verdict.chargedTwice())
                        .put("lostSignals", verdict.lostSignals())
                        .put("stranded", verdict.stranded())
                        .put("wrong", verdict.wrong())
                        .put("seconds", deadline.seconds()),
                directory);
        return verdict.isClean() ? ExitCode.OK : ExitCode.FAILED;
    }
}
