package io.akkord.cluster.cli;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.Terminal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The command line with what this module adds to it. */
public final class AllCommands {

    private AllCommands() {}

    /** Every command, its flags, and the places of its arguments. Flags of all commands are those of the root. */
    public static Collection<String> lines() {

        TreeSet<String> lines = new TreeSet<>();
        add(root(), lines);
        return lines;
    }

    /** Returns the command line with all of its commands. */
    public static CommandLine root() {
        CommandContext context = new CommandContext(Terminal.system(), (config, coordinators) -> {
            throw new ClusterUnavailableException("nobody asks");
        });
        return Main.commandLine(context, List.of());
    }

    /** Returns whether every command has this option. */
    public static boolean isOfAll(OptionSpec option) {
        return option.inherited() || option.usageHelp() || option.versionHelp();
    }

    private static void add(CommandLine command, TreeSet<String> lines) {
        String name = command.getCommandSpec().qualifiedName();
        lines.add(name);
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (!option.hidden() && (command.getParent() == null || !isOfAll(option))) {
                String value = option.arity().max() == 0 ? "" : "=";
                Arrays.stream(option.names()).forEach(flag -> lines.add(name + " " + flag + value));
            }
        }
        command.getCommandSpec().positionalParameters().forEach(argument -> lines.add(name + " " + argument.index()));
        command.getSubcommands().values().forEach(below -> add(below, lines));
    }
}
