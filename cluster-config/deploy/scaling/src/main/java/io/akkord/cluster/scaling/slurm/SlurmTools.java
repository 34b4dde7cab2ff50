package io.akkord.cluster.scaling.slurm;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs SLURM's commands.
 *
 * @param prefix what stands before their names; empty to find them on the PATH
 */
record SlurmTools(String prefix) {
    private static final int PATIENCE_SECONDS = 120;

    /**
     * Gives the lines of its standard output.
     *
     * @throws IOException with what it said, if it fails
     */
    List<String> run(String tool, String... arguments) throws IOException {
        Path output = Files.createTempFile("akkord-" + tool, ".out");
        Path errors = Files.createTempFile("akkord-" + tool, ".err");
        try {
            List<String> words = new ArrayList<>(List.of(prefix + tool));
            words.addAll(List.of(arguments));
            ProcessBuilder builder =
                    new ProcessBuilder(words).redirectOutput(output.toFile()).redirectError(errors.toFile());
            // The user's own filters would hide jobs, which would then be started twice.
            builder.environment().keySet().removeIf(name -> name.startsWith("SQUEUE_") || name.startsWith("SCANCEL_"));
            int status = await(tool, start(tool, builder));
            if (status != 0) {
                throw new IOException(tool + " exited with status " + status + ": "
                        + text(errors).strip());
            }
            return text(output).lines().filter(line -> !line.isBlank()).toList();
        } finally {
            Files.deleteIfExists(output);
            Files.deleteIfExists(errors);
        }
    }

    private static Process start(String tool, ProcessBuilder builder) throws IOException {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IOException(
                    tool + " cannot be started (" + e.getMessage()
                            + "); run the scaler where SLURM's commands are on the PATH, as on a login node",
                    e);
        }
    }

    private static int await(String tool, Process process) throws IOException {
        try {
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(
                        tool + " has not answered within " + PATIENCE_SECONDS + " s; try \"scontrol ping\"");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + tool);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
