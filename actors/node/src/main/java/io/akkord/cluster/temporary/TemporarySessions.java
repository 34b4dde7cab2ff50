package io.akkord.cluster.temporary;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.api.Session;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.api.internal.scratch.ScratchFolder;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.OwningSession;
import io.akkord.cluster.settings.LocalPlan;
import io.akkord.execution.direct.DirectSession;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Opens sessions in this JVM for tools. Nothing stays of them when they are closed. */
public final class TemporarySessions {

    private TemporarySessions() {}

    /** Whether a file or a system property may hold settings. This does not load them, which takes longer than a small query. */
    public static boolean mayHaveSettings() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return System.getProperties().stringPropertyNames().stream()
                        .anyMatch(name -> name.startsWith("akkord.") || name.startsWith("config."))
                || Stream.of("conf", "json", "properties")
                        .anyMatch(ending -> loader.getResource("application." + ending) != null);
    }

    /** Has no node, and the limits that a local node has by default. */
    public static Session direct() {
        Runtime jvm = Runtime.getRuntime();
        return new DirectSession(
                temporaryFolder(),
                new Provisions.Limits(Provisions.Limits.defaultMemory(), jvm.availableProcessors(), List.of("*")),
                jvm.maxMemory() / 4);
    }

    /** @param hasDirectory whether the journal is to stay in the {@code akkord.directory} of these settings */
    public static Session onNode(Config given, boolean hasDirectory) {
        Config config = withoutReplicas(given);
        ScratchFolder folder = new ScratchFolder(temporaryFolder());
        try {
            AkkordNode node = AkkordNode.startLocal(
                    hasDirectory
                            ? config
                            : config.withValue(
                                    "akkord.directory",
                                    ConfigValueFactory.fromAnyRef(
                                            folder.path().resolve("node").toString())));
            return new OwningSession(node::akkord, () -> close(node::close, folder));
        } catch (RuntimeException refused) {
            close(() -> {}, folder);
            throw refused;
        }
    }

    /** A tool must not join a service whose settings it has found, and take over graphs for which it has no code. */
    private static Config withoutReplicas(Config config) {
        return new LocalPlan(config).node().discoversInDatabase()
                ? ConfigFactory.parseString("akkord { discovery.method = none, journal.backend = leveldb }")
                        .withFallback(config)
                : config;
    }

    private static void close(Runnable node, ScratchFolder folder) {
        try (folder) {
            node.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path temporaryFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }
}
