package io.akkord.samples.orders;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.samples.drill.Deadline;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The drill of equal replicas as a command. */
@Command(
        name = "replicas",
        description = {
            "Runs order workflows on equal replicas that share only PostgreSQL.",
            "Each step returns a reply of 100 KB. While the orders run, each replica is replaced twice by one with a new address and"
                    + " an empty disk, once after kill -9. The sample includes a PostgreSQL server.",
            "The exit code is 0 only if no order is lost, charged twice, stranded or wrong."
        })
public final class ReplicasCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(names = "--orders", description = "Sets the number of orders. Default: ${DEFAULT-VALUE}.")
    private int orders = 200;

    @Option(names = "--replicas", description = "Sets the number of replicas. Default: ${DEFAULT-VALUE}.")
    private int replicas = 3;

    @Option(
            names = "--timeout-seconds",
            description = "Sets the timeout of the entire run, in seconds. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 1800;

    @Mixin
    private RunOptions run = new RunOptions();

    public ReplicasCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--orders", orders, 1);
        Options.requireAtLeast("--replicas", replicas, 1);
        Options.requireAtLeast("--timeout-seconds", timeoutSeconds, 1);
        RunDirectory directory = run.directory("replicas");
        terminal.say("replicas  " + orders + " orders on " + HumanFormat.count(replicas, "replica") + "   logs: "
                + directory.path());
        Deadline deadline = new Deadline("run", timeoutSeconds, directory.path());
        ReplicasDrill.Findings found = drill(directory.path().toAbsolutePath(), deadline);
        terminal.say(found.executions() + " steps ran; lost: " + found.lost() + ", under two tokens: "
                + found.chargedTwice() + ", stranded: " + found.stranded() + ", wrong: " + found.wrong());
        run.print(
                terminal,
                Json.object()
                        .put("orders", orders)
                        .put("replicas", replicas)
                        .put("executions", found.executions())
                        .put("lost", found.lost())
                        .put("chargedTwice", found.chargedTwice())
                        .put("stranded", found.stranded())
                        .put("wrong", found.wrong())
                        .put("seconds", deadline.seconds()),
                directory);
        return found.isClean() ? ExitCode.OK : ExitCode.FAILED;
    }

    private ReplicasDrill.Findings drill(Path directory, Deadline deadline) throws Exception {
        Path settings = directory.resolve("journal.conf");
        Supplier<ProcessBuilder> program = () -> JavaCommand.of(
                "-Xmx512m",
                "-Dconfig.file=" + settings,
                "-Dakkord.journal.backend=postgresql",
                "-Dakkord.discovery.method=database",
                ShopReplica.class.getName());
        try (PostgresServer server = PostgresServer.startWithoutSync();
                ReplicasDrill drill = new ReplicasDrill(directory, program, deadline, terminal::say)) {
            server.writeSettings(settings);
            return drill.run(orders, replicas, false);
        }
    }
}
