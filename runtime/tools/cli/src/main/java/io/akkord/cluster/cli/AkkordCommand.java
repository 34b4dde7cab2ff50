package io.akkord.cluster.cli;

import io.akkord.cluster.cli.output.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The root of the command line. */
@Command(
        name = "akkord",
        description = "Runs durable task graphs in one JVM or on a cluster.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Version.class,
        subcommands = picocli.CommandLine.HelpCommand.class,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The command succeeded.",
            "1:A graph or the command failed.",
            "2:An argument or a setting is invalid.",
            "3:The graph, key or file does not exist.",
            "4:The graph was cancelled.",
            "5:The command timed out.",
            "6:The cluster could not be reached.",
            "7:The journal is damaged.",
            "8:A port, directory or other resource is unavailable.",
            "9:The versions are incompatible.",
            "130:The command was interrupted."
        })
final class AkkordCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(
            names = {"-v", "--verbose"},
            scope = ScopeType.INHERIT,
            description = "Prints stack traces with error messages.")
    private boolean verbose;

    boolean isVerbose() {
        return verbose;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Specify a command.");
    }
}
