package io.akkord.cluster.cli;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandGroup;
import io.akkord.cluster.cli.graph.CancelCommand;
import io.akkord.cluster.cli.graph.DeleteCommand;
import io.akkord.cluster.cli.graph.ExplainCommand;
import io.akkord.cluster.cli.graph.FailuresCommand;
import io.akkord.cluster.cli.graph.ListCommand;
import io.akkord.cluster.cli.graph.PauseCommand;
import io.akkord.cluster.cli.graph.ReassignCommand;
import io.akkord.cluster.cli.graph.ResultCommand;
import io.akkord.cluster.cli.graph.ResumeCommand;
import io.akkord.cluster.cli.graph.RetryCommand;
import io.akkord.cluster.cli.graph.RunsCommand;
import io.akkord.cluster.cli.graph.SignalCommand;
import io.akkord.cluster.cli.graph.StartCommand;
import io.akkord.cluster.cli.graph.StatusCommand;
import io.akkord.cluster.cli.graph.SubmitCommand;
import io.akkord.cluster.cli.graph.TaskCommand;
import io.akkord.cluster.cli.graph.WaitCommand;
import io.akkord.cluster.cli.journal.DiffCommand;
import io.akkord.cluster.cli.journal.JournalCommand;
import io.akkord.cluster.cli.journal.ReplayCheckCommand;
import io.akkord.cluster.cli.journal.RerunCommand;
import io.akkord.cluster.cli.node.CertsCommand;
import io.akkord.cluster.cli.node.DoctorCommand;
import io.akkord.cluster.cli.node.DrainCommand;
import io.akkord.cluster.cli.node.NodeCommand;
import io.akkord.cluster.cli.node.NodesCommand;
import io.akkord.cluster.cli.node.PoolsCommand;
import io.akkord.cluster.cli.node.SettingsCommand;
import io.akkord.cluster.cli.node.TokenCommand;
import io.akkord.cluster.cli.output.ErrorReport;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.jvm.Interruption;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.settings.SettingsFiles;
import java.util.List;
import picocli.CommandLine;

/** The command line {@code akkord}. */
public final class Main {

    private Main() {}

    public static void main(String[] args) {
        SettingsFiles.makeNamedAbsolute();
        Terminal terminal = Terminal.system();
        Interruption.watch(line -> terminal.say("akkord: " + line));
        System.exit(run(new CommandContext(terminal, ClusterClient::connect), args));
    }

    public static int run(CommandContext context, String... args) {
        int code = commandLine(context, List.of(args)).execute(args);
        if (code != ExitCode.OK || !context.terminal().hasLostData()) {
            return code;
        }
        context.terminal().sayLost();
        return ExitCode.NO_RESOURCES;
    }

    /** The command line with what these words need; no words: with all commands. */
    public static CommandLine commandLine(CommandContext context, List<String> words) {
        AkkordCommand root = new AkkordCommand();
        CommandGroup commands = CommandGroup.of(root)
                .add("node", () -> new NodeCommand(context))
                .add("nodes", () -> new NodesCommand(context))
                .add("pools", () -> new PoolsCommand(context))
                .add("doctor", () -> new DoctorCommand(context))
                .add("submit", () -> new SubmitCommand(context))
                .add("start", () -> new StartCommand(context))
                .add("list", () -> new ListCommand(context))
                .add("status", () -> new StatusCommand(context))
                .add("wait", () -> new WaitCommand(context))
                .add("logs", () -> new TaskCommand.Logs(context))
                .add("stack", () -> new TaskCommand.Stacks(context))
                .add("signal", () -> new SignalCommand(context))
                .add("trigger", () -> new RunsCommand.Trigger(context))
                .add("backfill", () -> new RunsCommand.Backfill(context))
                .add("retry", () -> new RetryCommand(context))
                .add("pause", () -> new PauseCommand(context))
                .add("reassign", () -> new ReassignCommand(context))
                .add("cancel", () -> new CancelCommand(context))
                .add("delete", () -> new DeleteCommand(context))
                .add("resume", () -> new ResumeCommand(context))
                .add("result", () -> new ResultCommand(context))
                .add("explain", () -> new ExplainCommand(context))
                .add("failures", () -> new FailuresCommand(context))
                .add("journal", () -> JournalCommand.group(context))
                .add("diff", () -> new DiffCommand(context))
                .add("rerun", () -> new RerunCommand(context))
                .add("replay-check", () -> new ReplayCheckCommand(context))
                .add("drain", () -> new DrainCommand(context))
                .add("certs", () -> new CertsCommand(context))
                .add("token", () -> new TokenCommand(context))
                .add("settings", () -> new SettingsCommand(context))
                .addContributions(context, "", words);
        ErrorReport errors = new ErrorReport(context.terminal(), root::isVerbose);
        return commands.line(words)
                .setOut(context.terminal().dataWriter())
                .setErr(context.terminal().messageWriter())
                .setColorScheme(CommandLine.Help.defaultColorScheme(
                        context.terminal().hasColours() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler(errors);
    }
}
