package io.akkord.cluster.scaling.slurm;

import io.akkord.api.internal.Redaction;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.scaling.Pool;
import io.akkord.cluster.scaling.WorkerCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The script of a job that is one worker.
 *
 * @param header the user's lines. They follow our directives, so theirs win
 */
record JobScript(Pool pool, WorkerCommand command, List<String> header) {

    /** Java sees the memory of the job, where SLURM confines it; tables need as much again as half the heap beside it. */
    private static final double HEAP_PERCENT = 50;

    /** By it the jobs of the pool are found. */
    String jobName() {
        return "akkord-" + pool.id();
    }

    /** The name of a job's instance is this and its number. */
    String prefix() {
        return pool.name() + "-";
    }

    String text() {
        return text(System.getenv().getOrDefault("JDK_JAVA_OPTIONS", ""));
    }

    /** Options of Java that hold a password are not written. The job takes them from the environment that sbatch passes on. */
    String text(String javaOptions) {
        boolean isSecret = Redaction.hasPassword(javaOptions);
        boolean hasShell = !header.isEmpty() && header.getFirst().startsWith("#!");
        List<String> lines = new ArrayList<>(List.of(
                hasShell ? header.getFirst() : "#!/bin/bash",
                "#SBATCH --nodes=1",
                "#SBATCH --ntasks=1",
                "#SBATCH --cpus-per-task=" + command.slots(),
                "#SBATCH --output=\"" + command.folder().toString().replace("%", "%%") + "/" + prefix() + "%j.log\"",
                // The worker drains before its time is over.
                "#SBATCH --signal=B:TERM@120"));
        lines.addAll(header.subList(hasShell ? 1 : 0, header.size()));
        WorkerCommand.environment(HEAP_PERCENT, isSecret ? "" : javaOptions).entrySet().stream()
                .map(variable -> "export " + variable.getKey() + "=" + HumanFormat.shellWord(variable.getValue())
                        + (isSecret && variable.getKey().equals("JDK_JAVA_OPTIONS")
                                ? "\" ${JDK_JAVA_OPTIONS:-}\""
                                : ""))
                .sorted()
                .forEach(lines::add);
        lines.add("exec " + command.words().stream().map(HumanFormat::shellWord).collect(Collectors.joining(" "))
                + " \\");
        lines.add("  --set " + HumanFormat.shellWord(command.labelled() + prefix()) + "\"$SLURM_JOB_ID\" \\");
        lines.add("  --set \"akkord.host=\\\"${AKKORD_WORKER_HOST:-" + usualHost() + "}\\\"\"");
        return String.join("\n", lines) + "\n";
    }

    /** A cluster on loopback can have workers only where SLURM's one machine is its own. */
    private String usualHost() {
        boolean isLoopback = pool.coordinators().getFirst().host().matches("localhost|127\\..*|\\[?::1]?");
        return isLoopback ? "127.0.0.1" : "$(hostname)";
    }
}
