package io.akkord.cluster.scaling.local;

import io.akkord.cluster.scaling.Pool;
import io.akkord.cluster.scaling.ScaleCommand;
import io.akkord.cluster.scaling.Scaler;
import io.akkord.cluster.scaling.WorkerCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Adds {@code akkord scale local}. */
@Command(
        name = "local",
        description = {
            "Scales worker processes on this machine.",
            "By default, the workers divide the machine's processors and half of its memory among" + " themselves."
        })
public final class LocalCommand extends ScaleCommand {

    @Parameters(paramLabel = "OPTION", description = WorkerCommand.OPTIONS)
    private List<String> options = new ArrayList<>();

    @Override
    public String name() {
        return "local";
    }

    /** A JVM that starts keeps two processors busy: more at once, and those that have joined miss their leases. */
    @Override
    protected int together() {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }

    @Override
    protected Scaler scaler(Pool pool) throws IOException {
        int most = Math.max(1, pool.rules().maximum());
        int slots = Math.max(1, Runtime.getRuntime().availableProcessors() / most);
        return new LocalScaler(pool.name(), new WorkerCommand(pool, options, slots), 50.0 / Math.max(2, most));
    }
}
