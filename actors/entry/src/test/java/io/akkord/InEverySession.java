package io.akkord;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.Session;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.OwningSession;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An inline session, that of a node, and a client of that node, for all tests of a class. */
@Timeout(120)
abstract class InEverySession {
    static final Duration SHORT = Duration.ofMillis(50);
    static final Duration LONG = Duration.ofMinutes(1);

    static AkkordNode node;
    private static Session client;
    static Path data;

    @BeforeAll
    static void start(@TempDir Path directory) {
        data = directory;
        node = AkkordNode.start(
                ConfigFactory.parseMap(Map.of("akkord.directory", directory.toString(), "akkord.worker.slots", 4))
                        .withFallback(ConfigFactory.load()));
        client = Akkord.connect(node.address().toString());
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    /** JUnit closes what it is given; these two stay. */
    static Stream<Named<Session>> withWorkers() {
        return Stream.of(
                Named.of("local", new OwningSession(node::akkord, () -> {})),
                Named.of("client", new OwningSession(() -> client, () -> {})));
    }

    static Stream<Named<Session>> all() {
        return Stream.concat(Stream.of(Named.of("inline", Akkord.inline())), withWorkers());
    }

    /** A name that no other test has. */
    static String newName() {
        return "n" + UUID.randomUUID();
    }
}
