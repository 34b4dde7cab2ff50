package io.akkord.cluster.cli.command;

import io.akkord.cluster.cli.output.ExitCode;
import java.util.List;

/**
 * A command that another module adds to the command line, found by {@link java.util.ServiceLoader}: name the class in
 * {@code META-INF/services/io.akkord.cluster.cli.command.CommandContribution}.
 *
 * <p>The command is an object with picocli's {@code @Command} annotation that implements {@code Callable<Integer>}, its
 * result being one of {@link ExitCode}. It writes to the terminal of its context, and may throw: errors of Akkord become
 * messages and exit codes like those of our own commands.
 */
public interface CommandContribution {

    /** The command that it stands below, such as {@code journal}; empty for one of its own. */
    default String group() {
        return "";
    }

    /** The command's name, by which it is found without making it. */
    String name();

    /** Is called before a command line that names this command is parsed, so that slow work can start in the background. */
    default void preload(List<String> words) {}

    /** A new command object, or a {@link CommandGroup}. */
    Object command(CommandContext context);
}
