package io.akkord.samples.endurance;

import io.akkord.api.AkkordException;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.samples.orders.Releases;
import io.akkord.samples.support.Place;
import io.akkord.storage.internal.testkit.S3Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What one cluster needs before its nodes start: a directory, a PostgreSQL server, a bucket for checkpoints and settings. */
final class Site implements AutoCloseable {

    /** Retention and compaction happen every few minutes, and a killed node is never the fault of a task. */
    private static final String SETTINGS = """
            akkord.journal { keep-graphs = 300, keep-for = 2 m, keep-named-for = 5 m, keep-events = 200 }
            akkord.coordinator.executing-deaths = 1000
            akkord.allow-code = on
            akkord.storage.checkpoints = "%s"
            """;

    private static final int COMMAND_MINUTES = 5;

    private final Path directory;
    private final S3Server store;
    private final String checkpoints;
    private final PostgresServer database;
    private final Path conf;

    Site(Path directory, S3Server store, Credentials credentials) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.store = store;
        this.checkpoints = store.newFolder();
        this.database = PostgresServer.start();
        this.conf = database.writeSettings(directory.resolve("akkord.conf"));
        Files.writeString(conf, SETTINGS.formatted(checkpoints) + credentials.settings(), StandardOpenOption.APPEND);
    }

    /** Returns the plan of a cluster that has no workers yet. */
    Plan plan(int coordinators) {
        JvmFlags flags = JvmFlags.QUICK.with("-Dio.akkord.internal.keepRetiredMinutes=10");
        for (Map.Entry<String, String> variable : store.variables().entrySet()) {
            flags = flags.with("-D" + variable.getKey() + "=" + variable.getValue());
        }
        return Releases.prepare(Plan.of(directory, 0)
                .withCoordinators(coordinators, conf)
                .withSlots(2)
                .withFlags(flags)
                .withAllow("io.akkord.table.**", "io.akkord.stream.**", "io.akkord.bag.**", Place.ALLOWED)
                .withSetting(Place.ALL_FILES));
    }

    PostgresServer database() {
        return database;
    }

    Path checkpointFiles() {
        return store.directoryOf(checkpoints);
    }

    void pruneCode() throws IOException, InterruptedException {
        run(List.of("journal", "prune-code", "--unused-for", "1m", "--conf", conf.toString()));
    }

    /** Fills the empty database and bucket from a backup, with the commands of the manual. */
    void restore(Path backup) throws IOException, InterruptedException {
        run(List.of("journal", "create-schema", "--conf", conf.toString()));
        run(List.of("journal", "restore", backup.toString(), "--conf", conf.toString()));
    }

    /**
     * Runs an {@code akkord} command in a process of its own, and returns its output.
     *
     * @throws AkkordException with the command's output, if it fails
     */
    String run(List<String> arguments) throws IOException, InterruptedException {
        Path output = Files.createTempFile(directory, "command-", ".log");
        ProcessBuilder command = JavaCommand.of(Stream.concat(Stream.of(Main.class.getName()), arguments.stream())
                        .toArray(String[]::new))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().putAll(store.variables());
        Process process = command.start();
        try {
            boolean hasEnded = process.waitFor(COMMAND_MINUTES, TimeUnit.MINUTES);
            String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip();
            if (!hasEnded || process.exitValue() != 0) {
                throw new AkkordException("akkord " + String.join(" ", arguments)
                        + (hasEnded ? " failed with exit code " + process.exitValue() : " did not end") + ": "
                        + text);
            }
            return text;
        } finally {
            process.destroyForcibly();
            Files.delete(output);
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
