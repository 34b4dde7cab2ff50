package io.akkord.samples.bench.guard;

import io.akkord.api.AkkordException;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.Launcher;
import io.akkord.samples.bench.compare.PeerRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A build whose benchmarks are run by its own launcher.
 *
 * @param directory takes the files and the log of its runs
 */
record Build(Launcher launcher, Path directory) {

    boolean has(PairedFigure figure) throws IOException {
        return run(List.of("bench", "--help")).lines().anyMatch(line -> line.startsWith("  " + figure.benchmark + " "));
    }

    double measure(PairedFigure figure, List<String> options) throws IOException {
        double value =
                PeerRun.lastWith(figure.field, run(figure.arguments(options))).orElse(0);
        if (value <= 0) {
            throw new AkkordException(launcher.script() + " gave no " + figure.field + "; see " + log());
        }
        return value;
    }

    private Path log() {
        return directory.resolve("log");
    }

    private String run(List<String> arguments) throws IOException {
        ProcessBuilder command = launcher.command(new JvmFlags(List.of()), arguments)
                .directory(Files.createDirectories(directory).toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()));
        // Each build has its own AOT cache, and a benchmark does not log as a node does.
        command.environment().remove("AKKORD_AOT_CACHE");
        command.environment().remove("AKKORD_LOG");
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.onExit().join().exitValue();
        if (code != 0) {
            throw new AkkordException(
                    String.join(" ", command.command()) + " ended with code " + code + "; see " + log());
        }
        return output;
    }
}
