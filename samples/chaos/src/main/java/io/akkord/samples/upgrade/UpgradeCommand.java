package io.akkord.samples.upgrade;

import io.akkord.api.AkkordException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.Launcher;
import io.akkord.samples.drill.Deadline;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The upgrade drill as a command. */
@Command(
        name = "upgrade",
        description = {
            "Tests a rolling upgrade and a rollback between two builds.",
            "The command upgrades all nodes but one, rolls them back, and then upgrades all nodes. During the upgrades"
                    + " and the rollback, a stream runs and clients of the old and the new build submit graphs. The"
                    + " sample includes a PostgreSQL server.",
            "The exit code is 0 only if all results are correct, no recorded task ran again, the"
                    + " commands of both builds worked, and no node logged an unreadable message."
        })
public final class UpgradeCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "PATH",
            description = "Specifies the older build as the path of its akkord script, its installation or its built"
                    + " checkout.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path from;

    @Option(
            names = "--to",
            paramLabel = "PATH",
            description = "Specifies the newer build in the same way as --from. Default: this build.")
    private Optional<Path> to = Optional.empty();

    @Option(
            names = "--timeout-seconds",
            description = "Sets the timeout of the entire run, in seconds. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 900;

    @Mixin
    private RunOptions run = new RunOptions();

    public UpgradeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--timeout-seconds", timeoutSeconds, 1);
        Build former = new Build("former", Launcher.at(from));
        Build newer = new Build("newer", Launcher.at(to.orElseGet(UpgradeCommand::ownLauncher)));
        RunDirectory directory = run.directory("upgrade");
        terminal.say("upgrade  from " + former.launcher().script() + " to "
                + newer.launcher().script() + "   logs: " + directory.path());
        Layout layout = Layout.make(directory.path());
        Deadline deadline = new Deadline("upgrade", timeoutSeconds, directory.path());
        Outcome outcome;
        try {
            outcome = new Upgrade(former, newer, layout, new Operator(layout, deadline), deadline, terminal).run();
        } catch (AkkordException | TimeoutException brokenOff) {
            Unreadable.in(layout.logs()).forEach(terminal::error);
            throw brokenOff;
        }
        terminal.say(outcome.text());
        outcome.violations().forEach(terminal::error);
        run.print(terminal, outcome.json().put("seconds", deadline.seconds()), directory);
        return outcome.violations().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static Path ownLauncher() {
        String script = System.getenv("AKKORD_LAUNCHER");
        if (script == null) {
            throw new SettingsException(
                    "this program was not started by the script akkord; name the newer build with --to");
        }
        return Path.of(script);
    }
}
