package io.akkord.samples.upgrade;

import io.akkord.api.AkkordException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.samples.drill.Deadline;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs commands of either build, each with a log of its own, and notes those that fail. */
final class Operator {

    private final Layout layout;
    private final Deadline deadline;
    private final List<String> failures = new ArrayList<>();
    private int commands;
    private int refused;

    Operator(Layout layout, Deadline deadline) {
        this.layout = layout;
        this.deadline = deadline;
    }

    /** A command without which the drill cannot go on. */
    void require(Build build, String... words) throws Exception {
        if (run(build, words) != ExitCode.OK) {
            throw new AkkordException(failures.get(failures.size() - 1));
        }
    }

    /** A command that must succeed. */
    void expect(Build build, String... words) throws Exception {
        run(build, words);
    }

    /** A command that may also say that a node is too old for it. */
    void attempt(Build build, String... words) throws Exception {
        if (run(build, words) == ExitCode.VERSION_MISMATCH) {
            failures.remove(failures.size() - 1);
            refused++;
        }
    }

    /** Whether a build knows a command. */
    boolean hasCommand(Build build, String command) throws Exception {
        boolean isKnown = run(build, "help", command) == ExitCode.OK;
        if (!isKnown) {
            failures.remove(failures.size() - 1);
        }
        return isKnown;
    }

    private int run(Build build, String... words) throws Exception {
        Path log = layout.log("command-" + ++commands + "-" + build.name());
        Process process = build.command(List.of(words), log)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int code = deadline.within(process.onExit()).exitValue();
            if (code != ExitCode.OK) {
                failures.add("akkord " + String.join(" ", words) + " of " + build + " ended with exit code " + code
                        + "; read " + log);
            }
            return code;
        } finally {
            process.destroyForcibly();
        }
    }

    int commands() {
        return commands;
    }

    /** How many named a node as too old. */
    int refused() {
        return refused;
    }

    List<String> failures() {
        return List.copyOf(failures);
    }
}
