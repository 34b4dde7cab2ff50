package io.akkord.samples.bench.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives a section the output of its commands, which is kept in one file for each command. */
final class Runs {

    /** Stands in a command for the interpreter, whose path does not belong on the page. */
    static final String PYTHON = "PYTHON";

    static final String WITH_PEERS = " --peers --python " + PYTHON;

    interface Source {

        /** Makes sure that the file has the output of this many runs of the command. */
        void fill(Path file, String command, int times) throws IOException, InterruptedException;
    }

    private final Path folder;
    private final Source source;
    private final List<String> commands = new ArrayList<>();

    Runs(Path folder, Source source) {
        this.folder = folder;
        this.source = source;
    }

    Lines of(String command) {
        return of(command, 1);
    }

    /** Repeats a command that measures only once, so that its figures are medians too. */
    Lines of(String command, int times) {
        Path file = folder.resolve(command.replaceAll("[^a-zA-Z0-9]+", "-") + ".jsonl");
        String whole = command + " --json";
        commands.add("akkord " + whole + (times == 1 ? "" : "  # " + times + " runs"));
        try {
            source.fill(file, whole, times);
            return Lines.parse(Files.readString(file), times, "akkord " + command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("akkord " + command + " was interrupted", e);
        }
    }

    /** Returns the commands that were asked for, as lines for a shell. */
    String commands() {
        return String.join("\n", commands);
    }
}
