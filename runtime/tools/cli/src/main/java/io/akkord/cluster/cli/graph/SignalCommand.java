package io.akkord.cluster.cli.graph;

import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.command.CommandContext;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "signal",
        description = {
            "Sends a signal to graphs that are waiting for it.",
            "A worker converts the signal's value to the type that the graph expects, so the command does not need the"
                    + " program's classes."
        })
public final class SignalCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ActionTarget target = new ActionTarget();

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "Sets the name of the signal.")
    private String name = "";

    @Option(
            names = "--value",
            required = true,
            paramLabel = "TEXT",
            description = "Sets the value of the signal. Write a string as plain text, and any other type as JSON.")
    private String value = "";

    @Option(
            names = "--type",
            paramLabel = "CLASS",
            description = "Sets the class of the value, such as java.lang.String. With --type, graphs that are not yet"
                    + " waiting for the signal receive it too. Default: the type that the graph is waiting for.")
    private @Nullable String type;

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            description = "Makes the command safe to repeat, because a graph accepts only the first signal with the"
                    + " same name and key.")
    private @Nullable String key;

    public SignalCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (name.isEmpty() || "".equals(key)) {
            throw target.usage("--name and --idempotency-key must not be empty");
        }
        return target.apply(
                context, GraphActions.signal(name, value, Optional.ofNullable(type), Optional.ofNullable(key)));
    }
}
