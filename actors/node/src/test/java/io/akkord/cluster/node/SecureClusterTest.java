package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.cluster.tls.CertificateFiles;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Who may join a cluster of profile {@code secure}. */
class SecureClusterTest {

    @TempDir
    Path directory;

    private final FakeActors workers = new FakeActors();

    @Test
    void onlyANodeWithACertificateOfTheRightAuthorityJoins() throws Exception {
        Path right = directory.resolve("right");
        Path wrong = directory.resolve("wrong");
        CertificateFiles.make(right, List.of(), Optional.empty());
        CertificateFiles.make(wrong, List.of(), Optional.empty());

        try (AkkordNode coordinator = start("coordinator", "akkord.port = 0", secure(right))) {
            try (AkkordNode worker = worker(coordinator.address(), "1 minute", secure(right))) {
                assertThat(workers.nextStart().settings().transfer().handshake().encrypts())
                        .isTrue();
                assertThat(worker.ended().toCompletableFuture()).isNotDone();
            }
            assertThatThrownBy(() -> worker(coordinator.address(), "4 s", secure(wrong)))
                    .isInstanceOf(ClusterUnavailableException.class);
            assertThatThrownBy(() -> worker(coordinator.address(), "4 s", ""))
                    .isInstanceOf(ClusterUnavailableException.class);
        }
    }

    @Test
    void nodesHaveLinesToEachOther() throws Exception {
        Path certificates = directory.resolve("certificates");
        CertificateFiles.make(certificates, List.of(), Optional.empty());
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Appender<ILoggingEvent> log = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getMessage().endsWith("has connected to this node")) {
                    lines.add(String.valueOf(event.getArgumentArray()[0]));
                }
            }
        };
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger("akka.actor.typed.ActorSystem");
        Level before = logger.getLevel();
        logger.setLevel(Level.DEBUG);
        logger.addAppender(log);
        try (AkkordNode coordinator = real("coordinator", "akkord.port = 0", certificates);
                AkkordNode worker = real("worker", "akkord.join = \"" + coordinator.address() + "\"", certificates)) {
            coordinator.akkord().compute(Task.call(Integer::toHexString, 3));
            Set<String> nodes = Set.of("akka://akkord@" + coordinator.address(), "akka://akkord@" + worker.address());
            Set<String> found = new HashSet<>();
            while (!found.equals(nodes)) {
                String node = lines.poll(1, TimeUnit.MINUTES);
                assertThat(node).as("beside %s", found).isIn(nodes);
                found.add(node);
            }
        } finally {
            logger.detachAppender(log);
            logger.setLevel(before);
        }
    }

    private AkkordNode real(String profile, String settings, Path certificates) {
        return AkkordNode.start(
                ConfigFactory.parseString("akkord { allow = [\"*\"], directory = \"" + directory.resolve(profile)
                                + "\" }, " + settings + ", akkord.tls { enabled = on, directory = \"" + certificates
                                + "\" }")
                        .withFallback(ConfigFactory.load()),
                profile);
    }

    @Test
    void withTlsANodeMayListenWhereOthersCanReachIt() {
        Path certificates = directory.resolve("certificates");
        CertificateFiles.make(certificates, List.of("192.0.2.1"), Optional.empty());
        assertThat(SettingsReader.read(ConfigLayers.forProfile(
                                ConfigFactory.parseString("akkord.host = 192.0.2.1, " + secure(certificates))
                                        .withFallback(ConfigFactory.load()),
                                "coordinator"))
                        .host())
                .isEqualTo("192.0.2.1");
        NodeSettings.Code code = SettingsReader.read(ConfigLayers.forProfile(
                        ConfigFactory.parseString(secure(certificates)).withFallback(ConfigFactory.load()), "worker"))
                .settings()
                .code();
        assertThat(code.stores() || code.runs()).as("takes code unasked").isFalse();
    }

    @Test
    void certificatesForOneOfTheChannelsOnlyAreRefused() {
        Path certificates = directory.resolve("certificates");
        CertificateFiles.make(certificates, List.of(), Optional.empty());
        Config node = ConfigLayers.forProfile(
                ConfigFactory.parseString(secure(certificates) + ", akka.remote.artery.transport = tcp")
                        .withFallback(ConfigFactory.load()),
                "worker");
        assertThat(node.getString("akka.remote.artery.transport")).isEqualTo("tls-tcp");
        Config system =
                ConfigFactory.parseString("akka.remote.artery.transport = tcp").withFallback(node);
        assertThatThrownBy(() -> SettingsReader.read(system))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("akka.remote.artery.transport is tcp")
                .hasMessageContaining("leave it to Akkord");
    }

    private static String secure(Path certificates) {
        return "akkord { profile = secure, tls.directory = \"" + certificates + "\" }";
    }

    private AkkordNode worker(HostPort coordinator, String timeout, String more) {
        String settings = "akkord { join = \"" + coordinator + "\", worker.orphan-timeout = " + timeout + " }";
        return start("worker", settings, more);
    }

    private AkkordNode start(String profile, String settings, String more) {
        return AkkordNode.start(
                SettingsReader.read(ConfigLayers.forProfile(
                        ConfigFactory.parseString(settings + ", akkord.directory = \"" + directory + "\", " + more)
                                .withFallback(ConfigFactory.load()),
                        profile)),
                getClass().getClassLoader(),
                workers);
    }
}
