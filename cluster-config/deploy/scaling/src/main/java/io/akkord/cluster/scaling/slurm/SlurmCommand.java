package io.akkord.cluster.scaling.slurm;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.scaling.Pool;
import io.akkord.cluster.scaling.ScaleCommand;
import io.akkord.cluster.scaling.Scaler;
import io.akkord.cluster.scaling.WorkerCommand;
import io.akkord.execution.clock.AwakeClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds {@code akkord scale slurm}. */
@Command(
        name = "slurm",
        description = {
            "Scales workers that run as SLURM jobs.",
            "The command needs sbatch, squeue and scancel on the PATH, so it usually runs on a login" + " node."
        })
public final class SlurmCommand extends ScaleCommand {

    @Option(
            names = "--header",
            paramLabel = "FILE",
            description = "Reads the start of each job script from this file: #SBATCH lines, followed by commands such"
                    + " as module load.")
    private @Nullable Path header;

    @Option(names = "--dry-run", description = "Prints the job script without submitting a job.")
    private boolean dryRun;

    @Parameters(paramLabel = "OPTION", description = WorkerCommand.OPTIONS)
    private List<String> options = new ArrayList<>();

    @Override
    public String name() {
        return "slurm";
    }

    @Override
    public Integer call() {
        if (!dryRun) {
            return super.call();
        }
        Terminal.system().data(script(pool()).text().stripTrailing());
        return ExitCode.OK;
    }

    @Override
    protected Scaler scaler(Pool pool) throws IOException {
        return new SlurmScaler(script(pool), new SlurmTools(""), AwakeClock::nanoTime);
    }

    private JobScript script(Pool pool) {
        try {
            return new JobScript(
                    pool, new WorkerCommand(pool, options, 1), header == null ? List.of() : Files.readAllLines(header));
        } catch (IOException e) {
            throw new SettingsException("--header " + header + " cannot be read; specify a UTF-8 text file");
        }
    }
}
