package io.akkord.cluster.console;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterAccess;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "top",
        description = {
            "Shows the live activity of a cluster in the terminal.",
            "The view lists unfinished graphs, the busiest nodes and running tasks. In a terminal, the view refreshes"
                    + " until you press Ctrl-C, and otherwise it is printed once."
        })
final class TopCommand implements Callable<Integer> {

    private static final Duration PAUSE = Duration.ofSeconds(2);

    private static final String CLEAR = "\u001b[H\u001b[2J";
    private static final String CUT_LINES = "\u001b[?7l";
    private static final String WRAP_LINES = "\u001b[?7h";

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "Sets the maximum number of rows in each table. Default: ${DEFAULT-VALUE}.")
    private int rows = 5;

    @Option(names = "--once", description = "Prints the view once and exits, even in a terminal.")
    private boolean once;

    TopCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (rows < 1 || cluster.json()) {
            throw new SettingsException(
                    rows < 1
                            ? "--rows is " + rows + "; give 1 or more"
                            : "top has no JSON output; use one of: akkord list --json, akkord nodes --json");
        }
        Terminal terminal = context.terminal();
        try (ClusterAccess access = cluster.connect(context)) {
            TopView view = new TopView(access, rows);
            if (once || !terminal.isInteractive()) {
                terminal.data(view.next());
                return ExitCode.OK;
            }
            while (!Thread.currentThread().isInterrupted()) {
                terminal.say(CLEAR + CUT_LINES + frame(view) + WRAP_LINES);
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            return ExitCode.INTERRUPTED;
        }
    }

    private static String frame(TopView view) {
        String text;
        try {
            text = view.next();
        } catch (ClusterUnavailableException e) {
            text = "retrying: " + e.getMessage();
        }
        return LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS) + "  " + text;
    }
}
