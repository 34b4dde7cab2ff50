package io.akkord.samples.endurance;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.os.Procfs;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.chaos.FaultLog;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The endurance run as a command. */
@Command(
        name = "endurance",
        description = {
            "Runs every kind of job on one cluster for a long time, under faults.",
            "A cluster with TLS, two users, PostgreSQL and a bucket runs orders, a stream into Delta Lake, scheduled"
                    + " training, image inference and JDBC queries. Meanwhile nodes are killed, code is deployed, the"
                    + " stores go away and backups are taken. At the end, two backups are restored on new clusters.",
            "The exit code is 0 only if no result was wrong and no job stalled. In a run of at least an hour, memory,"
                    + " threads, open files and stores must also grow by at most 10 percent from the second third to"
                    + " the last."
        })
public final class EnduranceCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(names = "--minutes", description = "Sets for how long faults are injected. Default: ${DEFAULT-VALUE}.")
    private int minutes = 10;

    @Option(
            names = "--every-seconds",
            description = "Sets the average interval between faults, which may overlap. Default: ${DEFAULT-VALUE}.")
    private int everySeconds = 60;

    @Option(names = "--seed", description = "Sets the seed of the faults and the data. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Mixin
    private RunOptions run = new RunOptions();

    public EnduranceCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--minutes", minutes, 2);
        Options.requireAtLeast("--every-seconds", everySeconds, 2);
        if (!Files.isDirectory(Procfs.of(ProcessHandle.current().pid(), "fd"))) {
            throw new SettingsException("the endurance run measures its nodes through procfs, so it needs Linux");
        }
        RunDirectory directory = run.directory("endurance");
        terminal.say("endurance  " + minutes + " min, seed " + seed + "   logs: " + directory.path());
        FaultLog log = new FaultLog(terminal, directory.path().resolve("happenings"));
        Report report =
                new Endurance(new Endurance.Plan(60 * minutes, everySeconds, seed), directory.path(), log).run();

        report.violations().forEach(terminal::error);
        terminal.say(report.wrong().size() + " wrong, " + report.stalled().size() + " stalled, "
                + report.leaks().size() + " leaks");
        run.print(terminal, report.toJson(), directory);
        return report.violations().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
