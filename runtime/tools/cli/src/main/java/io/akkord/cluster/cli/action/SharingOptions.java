package io.akkord.cluster.cli.action;

import io.akkord.api.SettingsException;
import io.akkord.api.Sharing;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the commands that reassign graphs and streams. */
public final class SharingOptions {
    @Option(
            names = "--pool",
            paramLabel = "NAME",
            description = "Moves the work to this pool, which its owner must be allowed to use.")
    private @Nullable String pool;

    @Option(
            names = "--priority",
            paramLabel = "N",
            description = "Sets the priority within the pool. Higher values run first.")
    private @Nullable Integer priority;

    @Option(
            names = "--weight",
            paramLabel = "N",
            description = "Sets the share among graphs of the same pool and priority, from 1 to 10,000.")
    private @Nullable Integer weight;

    public Sharing change() {
        return change(Optional.ofNullable(pool), Optional.ofNullable(priority), Optional.ofNullable(weight));
    }

    /** @throws SettingsException if a value is invalid, or none is given */
    public static Sharing change(Optional<String> pool, Optional<Integer> priority, Optional<Integer> weight) {
        if (pool.isEmpty() && priority.isEmpty() && weight.isEmpty()) {
            throw new SettingsException("there is nothing to change; specify a pool, a priority or a weight");
        }
        try {
            return new Sharing(pool, priority, weight);
        } catch (IllegalArgumentException invalid) {
            throw new SettingsException(String.valueOf(invalid.getMessage()));
        }
    }
}
