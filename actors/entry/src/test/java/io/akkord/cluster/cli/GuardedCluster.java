package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.Session;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.settings.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A coordinator that lists users, and a worker that knows nothing of them. They and their clients are in this JVM, and talk as processes do. */
final class GuardedCluster implements AutoCloseable {

    private final Path directory;
    private final Config common;
    private final AkkordNode coordinator;
    private final AkkordNode worker;

    /** @param common settings of nodes and clients */
    GuardedCluster(Path directory, Config common, String access) {
        this.directory = directory;
        this.common = common.withFallback(ConfigFactory.load());
        Config node = ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        directory.resolve("node").toString(),
                        "akkord.port",
                        0,
                        "akkord.allow",
                        List.of("*"),
                        "akkord.allow-code",
                        "off",
                        "akkord.worker.slots",
                        6,
                        "akkord.worker.capture-output",
                        "on"))
                .withFallback(this.common);
        this.coordinator =
                AkkordNode.start(ConfigFactory.parseString(access).resolve().withFallback(node), "coordinator");
        this.worker = AkkordNode.start(with("akkord.join", coordinator.address(), node), "worker");
    }

    static Config with(String key, Object value, Config below) {
        return ConfigFactory.parseMap(Map.of(key, value.toString())).withFallback(below);
    }

    /** Makes the token of a user, as an operator does; the line for the settings. */
    static String token(Path directory, String user, String right) {
        CommandRun run = CommandRun.of(
                "token",
                user,
                "--right",
                right,
                "--out",
                directory.resolve(user).toString());
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    HostPort coordinator() {
        return coordinator.address();
    }

    Path checkpoints() {
        return directory.resolve("node/checkpoints");
    }

    HostPort worker() {
        return worker.address();
    }

    ClusterClient client(String key, Object value, HostPort at) {
        return ClusterClient.connect(with(key, value, common), List.of(at));
    }

    /** A program with the token of a user. */
    Session as(String user) {
        return client("akkord.access.token-file", directory.resolve(user), coordinator())
                .sessionOf(GuardedCluster.class);
    }

    CommandRun run(String... words) {
        return CommandRun.of(
                ClusterClient::connect,
                Stream.concat(
                                Stream.of(words),
                                Stream.of("--cluster", coordinator().toString()))
                        .toArray(String[]::new));
    }

    /** Waits until the audit trail has such a line; empty for a field that is not there. */
    JsonNode audited(String user, String action, String target) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (true) {
            List<JsonNode> trail = trail();
            for (JsonNode line : trail) {
                if (Stream.of("user", "action", "target")
                        .map(field -> line.path(field).asText())
                        .toList()
                        .equals(List.of(user, action, target))) {
                    return line;
                }
            }
            assertThat(System.nanoTime() - deadline)
                    .as("%s %s %s in %s", user, action, target, trail)
                    .isNegative();
            LockSupport.parkNanos(20_000_000);
        }
    }

    private List<JsonNode> trail() {
        Path file = directory.resolve("node").resolve("audit.jsonl");
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(text.substring(0, text.lastIndexOf('\n') + 1))
                    .readAll();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        worker.close();
        coordinator.close();
    }
}
