package io.akkord.samples.upgrade;

import io.akkord.api.AkkordException;
import io.akkord.samples.drill.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The load, run by {@code akkord submit} of one build from the beginning of the drill to its end. */
final class Client implements AutoCloseable {

    private static final int POLL_MILLIS = 100;

    private final Build build;
    private final Path said;
    private final Path log;
    private final Process process;

    Client(Build build, Path jar, String cluster, Layout layout) throws IOException {
        this.build = build;
        this.said = layout.root().resolve("client-" + build.name() + ".txt");
        this.log = layout.log("client-" + build.name());
        List<String> arguments = List.of(
                "submit",
                jar.toString(),
                "--cluster",
                cluster,
                "--",
                build.name(),
                layout.witnesses().toString());
        this.process =
                build.command(arguments, log).redirectOutput(said.toFile()).start();
    }

    /** Has it submit a graph that runs until {@link #finish}. */
    void beginLasting(String name) throws IOException {
        String graph = build.name() + "-" + name;
        process.getOutputStream().write((graph + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** How many graphs have ended, in whatever way. */
    int ended() throws IOException {
        return said("right").size() + said("wrong").size() + said("failed").size();
    }

    void awaitEnded(int graphs, Deadline deadline) throws Exception {
        while (ended() < graphs) {
            if (!process.isAlive()) {
                throw stopped();
            }
            deadline.pause(POLL_MILLIS);
        }
    }

    /** Lets all its graphs come to their end. */
    void finish(Deadline deadline) throws Exception {
        process.getOutputStream().close();
        if (deadline.within(process.onExit()).exitValue() != 0) {
            throw stopped();
        }
    }

    private AkkordException stopped() {
        return new AkkordException(
                "the client of " + build + " has ended with exit code " + process.exitValue() + "; read " + log);
    }

    /** What follows this word in the lines that it has printed. */
    List<String> said(String word) throws IOException {
        return Files.readAllLines(said).stream()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1))
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
