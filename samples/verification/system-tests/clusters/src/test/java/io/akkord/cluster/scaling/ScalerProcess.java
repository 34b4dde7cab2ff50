package io.akkord.cluster.scaling;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.process.JvmFlags;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** {@code akkord scale} in a process of its own, with what it has said. */
final class ScalerProcess implements AutoCloseable {
    private final Process process;
    private final BufferedReader output;
    private final List<String> said = new ArrayList<>();

    ScalerProcess(List<String> arguments) throws IOException {
        List<String> words = JavaCommand.of(Main.class.getName(), "scale").command();
        words.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().remove("AKKORD_LAUNCHER");
        builder.environment()
                .put(
                        "JDK_JAVA_OPTIONS",
                        String.join(" ", JvmFlags.UNVERIFIED.with("-Xmx256m").flags()));
        process = builder.start();
        output = process.inputReader();
    }

    /** Reads on until it says such a line. */
    String awaitLine(Predicate<String> wanted) throws IOException {
        for (String line; (line = output.readLine()) != null; ) {
            System.out.println("scaler " + process.pid() + ": " + line);
            said.add(line);
            if (wanted.test(line)) {
                return line;
            }
        }
        throw new AssertionError("the scaler has ended, after saying\n" + String.join("\n", said));
    }

    /** Reads on until the pool has just so many workers, all in this state. */
    void awaitOnly(int count, String state) throws IOException {
        awaitLine(line -> line.startsWith("{")
                && ConfigFactory.parseString(line).getInt(state) == count
                && workers(ConfigFactory.parseString(line)) == count);
    }

    private static int workers(Config line) {
        return List.of("queued", "starting", "idle", "busy", "leaving").stream()
                .mapToInt(line::getInt)
                .sum();
    }

    /** How many workers it has started, by the lines that were read. */
    int started() {
        return said.stream()
                .filter(line -> line.startsWith("{"))
                .mapToInt(line -> ConfigFactory.parseString(line).getInt("start"))
                .sum();
    }

    int exitCode() throws InterruptedException {
        return process.waitFor();
    }

    /** Its workers stay. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    List<ProcessHandle> workers() {
        return process.children().toList();
    }

    @Override
    public void close() {
        List<ProcessHandle> workers = workers();
        kill();
        workers.forEach(ProcessHandle::destroyForcibly);
    }
}
