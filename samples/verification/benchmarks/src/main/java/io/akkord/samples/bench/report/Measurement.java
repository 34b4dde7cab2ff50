package io.akkord.samples.bench.report;

import io.akkord.api.AkkordException;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.Launcher;
import io.akkord.samples.support.Load;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the commands of one section as child processes, passes their messages on, and notes the conditions. */
final class Measurement implements Runs.Source {

    static final String LOG = "log";
    static final String CONDITIONS = "conditions.md";

    private static final int HEARTBEAT_SECONDS = 30;

    /** A command that hangs must not keep the other sections from running. */
    private static final int PATIENCE_MINUTES = 45;

    private final Conditions conditions;
    private final String python;
    private final String versions;
    private final Terminal terminal;
    private final Supplier<String> position;
    private final DoubleSummaryStatistics load = new DoubleSummaryStatistics();

    /** @param position tells how far the whole report is */
    Measurement(Section section, Conditions conditions, String python, Terminal terminal, Supplier<String> position) {
        this.conditions = conditions;
        this.python = python;
        this.versions = conditions.versions(python, section.modules);
        this.terminal = terminal;
        this.position = position;
    }

    /** The file gets its name only after all runs have succeeded, so a failed run can never be rendered. */
    @Override
    public void fill(Path file, String command, int times) throws IOException, InterruptedException {
        Path draft = file.resolveSibling(file.getFileName() + ".partial");
        for (int run = 1; run <= times; run++) {
            terminal.say(position.get() + "akkord " + command + (times == 1 ? "" : ", run " + run + " of " + times));
            int code = run(builder(command, draft), file.resolveSibling(LOG));
            if (code != 0) {
                throw new AkkordException("akkord " + command + " ended with code " + code);
            }
        }
        Files.writeString(file.resolveSibling(CONDITIONS), conditions.describe(load) + versions);
        OpenFiles.move(draft, file);
    }

    private ProcessBuilder builder(String command, Path output) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.replaceAll(word -> word.equals(Runs.PYTHON) ? python : word);
        words.add("--runs-in=" + output.resolveSibling("runs"));
        ProcessBuilder builder = Launcher.at(conditions.checkout())
                .command(new JvmFlags(List.of()), words)
                .directory(conditions.checkout().toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        // A benchmark does not log as a node does, and its messages go to a file.
        builder.environment().remove("AKKORD_LOG");
        builder.environment().remove("AKKORD_TTY");
        return builder;
    }

    private int run(ProcessBuilder builder, Path log) throws IOException, InterruptedException {
        long known = Files.exists(log) ? Files.size(log) : 0;
        Process process = builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Thread onExit = new Thread(() -> end(process));
        Runtime.getRuntime().addShutdownHook(onExit);
        try (InputStream messages = Files.newInputStream(log)) {
            messages.skipNBytes(known);
            follow(process, messages);
            return process.exitValue();
        } finally {
            end(process);
            Runtime.getRuntime().removeShutdownHook(onExit);
        }
    }

    private void follow(Process process, InputStream messages) throws IOException, InterruptedException {
        int silentSeconds = 0;
        for (int seconds = 0; seconds < TimeUnit.MINUTES.toSeconds(PATIENCE_MINUTES); seconds++) {
            boolean hasEnded = process.waitFor(1, TimeUnit.SECONDS);
            load.accept(Load.average());
            silentSeconds = messages.transferTo(terminal.messages()) > 0 ? 0 : silentSeconds + 1;
            if (hasEnded) {
                return;
            }
            if (silentSeconds == HEARTBEAT_SECONDS) {
                terminal.say(position.get() + "still running");
                silentSeconds = 0;
            }
        }
        throw new AkkordException("a command was stopped after " + PATIENCE_MINUTES + " minutes");
    }

    private static void end(Process process) {
        if (process.isAlive()) {
            Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }
}
