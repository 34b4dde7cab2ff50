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
        description = "Send a signal to graphs that wait for it. The program's classes are not needed.")
public final class SignalCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ActionTarget target = new ActionTarget();

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "The name of the signal.")
    private String name = "";

    @Option(
            names = "--value",
            required = true,
            paramLabel = "TEXT",
            description = "A string as it is, or JSON for any other type.")
    private String value = "";

    @Option(
            names = "--type",
            paramLabel = "CLASS",
            description =
                    "The class of the value, such as java.lang.String. With it, the signal is also sent to graphs that do not wait for it yet.")
    private @Nullable String type;

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            description = "A graph takes only the first signal with this name and key.")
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
