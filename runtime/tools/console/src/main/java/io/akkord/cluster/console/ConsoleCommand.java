package io.akkord.cluster.console;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.page.Site;
import io.akkord.cluster.console.run.ClosedJournal;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.cluster.console.run.RunningCluster;
import io.akkord.core.admin.GraphQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "console",
        description = {
            "Serves the web console.",
            "The console shows graphs while they run and at any point in their history. With --cluster, the console"
                    + " shows a running cluster, and otherwise it reads a journal that is not in use. Press Ctrl-C to"
                    + " stop the console."
        })
final class ConsoleCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalSource journal = new JournalSource();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Listens on this port of 127.0.0.1. Default: a free port.")
    private int port;

    @Option(
            names = "--images",
            paramLabel = "DIR",
            description = "Shows the newest small PNG and JPEG files from this directory on a graph's overview page.")
    private @Nullable Path images;

    @Option(
            names = "--full-access",
            description = "Lets anyone with the console's URL also read task values and logs, and act on graphs with"
                    + " this command's permissions.")
    private boolean fullAccess;

    ConsoleCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (port < 0 || port > 65_535) {
            throw new SettingsException("--port is " + port + "; give 0 to 65,535");
        }
        return journal.use(
                context,
                () -> serve(new ClosedJournal(
                        journal.options().open(),
                        journal.options().measurements(""),
                        () -> journal.options().checkpoints(""))),
                access -> serve(RunningCluster.of(access.session())));
    }

    /** A source that refuses does so here, not in the browser. */
    private int serve(GraphSource opened) {
        try (GraphSource source = opened) {
            int graphs =
                    source.search(GraphQuery.of(GraphQuery.Scope.ALL), "", 1).total();
            try (ConsoleServer server = new ConsoleServer(
                    new Site(
                            source,
                            Optional.ofNullable(images),
                            Runtime.getRuntime().maxMemory() / 2,
                            fullAccess),
                    port)) {
                String address = server.address().toString();
                context.terminal()
                        .say("The console shows " + graphs + (graphs == 1 ? " graph" : " graphs")
                                + " until you press Ctrl-C. Open this address, which contains the access key:");
                context.terminal().data(journal.json() ? Json.object().put("address", address) : address);
                new CountDownLatch(1).await();
            }
        } catch (IOException e) {
            context.terminal()
                    .error("the console cannot listen on 127.0.0.1:" + port + " (" + e.getMessage()
                            + "); give another --port, or none");
            return ExitCode.NO_RESOURCES;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.INTERRUPTED;
    }
}
