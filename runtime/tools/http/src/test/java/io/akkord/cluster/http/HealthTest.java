package io.akkord.cluster.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.AkkordException;
import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.cluster.http.health.Readiness;
import io.akkord.cluster.monitor.HttpPort;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.NodeStartException;
import io.akkord.cluster.process.FreePorts;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthTest {
    @TempDir
    Path directory;

    private Config config(String settings) {
        return ConfigFactory.parseString(settings)
                .withFallback(ConfigFactory.parseMap(Map.of(
                        "akkord.directory", directory.toString(),
                        "akkord.allow", Work.class.getName(),
                        "akkord.http.port", 0)))
                .withFallback(ConfigFactory.load());
    }

    private NodePlan plan(String profile, String settings) {
        return SettingsReader.read(ConfigLayers.forProfile(config(settings), profile));
    }

    @Test
    void aWorkerThatDrainsLivesAndIsNotReady() throws Exception {
        try (AkkordNode coordinator = AkkordNode.start(config("akkord { port = 0, http.port = off }"), "coordinator");
                AkkordNode worker =
                        AkkordNode.start(config("akkord.join = \"" + coordinator.address() + "\""), "worker")) {
            assertThat(coordinator.http()).isEmpty();
            Port port = Port.plain(worker.http().orElseThrow());
            port.until("/health/ready", "{\"ready\":true,\"failing\":[]}");
            coordinator.akkord().submit(Task.call(Work::hold));
            port.metricsWith("akkord_worker_busy_slots 1.0");

            CompletableFuture<Void> left = CompletableFuture.runAsync(worker::close);
            try {
                port.until("/health/ready", "\"failing\":[\"draining\"]");
                assertThat(port.get("/health/ready").status()).isEqualTo(503);
                assertThat(port.get("/health/live").status()).isEqualTo(200);
            } finally {
                Work.RELEASE.countDown();
            }
            left.get(2, TimeUnit.MINUTES);
        }
    }

    @Test
    void aNodeLivesBeforeItHasJoinedAndUntilItGivesUp() throws IOException {
        NodePlan plan = plan("worker", "akkord.join = \"127.0.0.1:1\"");
        NodeStatus vitals = new NodeStatus();
        try (HttpPort open = HttpPort.open(HttpSettings.read(plan.config()).orElseThrow(), plan, vitals)) {
            Port port = Port.plain(open.url());
            assertThat(port.get("/health/live")).isEqualTo(new Port.Answer(200, "{\"live\":true}\n"));
            assertThat(port.get("/health/ready").body())
                    .contains("\"failing\":[\"joined\"", "it is trying to join [127.0.0.1:1]");
            assertThat(port.get("/metrics").body()).contains("akkord_check_failing{check=\"joined\"} 1.0");

            vitals.endsWith(CompletableFuture.failedFuture(new AkkordException("no coordinator")));
            assertThat(port.get("/health/live"))
                    .isEqualTo(new Port.Answer(503, "{\"live\":false,\"reason\":\"no coordinator\"}\n"));
        }
    }

    @Test
    void aJournalThatCannotBeWrittenIsNamed() throws IOException {
        NodePlan levelDb = plan("coordinator", "");
        Readiness readiness = new Readiness(levelDb, new NodeStatus());
        assertThat(readiness.failing().get(Readiness.Check.JOURNAL)).contains("is gone");
        Files.createDirectories(levelDb.settings().storage().journal());
        assertThat(readiness.failing()).doesNotContainKey(Readiness.Check.JOURNAL);

        String url = "jdbc:postgresql://127.0.0.1:" + FreePorts.choose(1).get(0) + "/akkord";
        NodePlan database =
                plan("coordinator", "akkord.journal { backend = postgresql, postgresql.url = \"" + url + "\" }");
        assertThat(new Readiness(database, new NodeStatus()).failing()).containsKey(Readiness.Check.JOURNAL);
    }

    @Test
    void aDiskBelowItsLimitIsNamed() {
        assumeTrue(directory.toFile().getUsableSpace() < 1000L << 30, "no limit is above the free space of this disk");
        NodePlan plan = plan("worker", "akkord.storage.stop-admission-below = 1024 GiB");

        assertThat(new Readiness(plan, new NodeStatus()).failing().get(Readiness.Check.DISK))
                .contains("akkord.storage.checkpoints", "1048576 MiB (akkord.storage.stop-admission-below)");
    }

    @Test
    void aPortThatIsTakenEndsTheStart() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThatThrownBy(() -> AkkordNode.startLocal(config("akkord.http.port = " + taken.getLocalPort())))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageContainingAll("127.0.0.1:" + taken.getLocalPort(), "--http");
        }
    }

    @Test
    void settingsThatWouldOpenItToAllOrMeanNothingAreRefused() {
        assertThatThrownBy(() -> HttpSettings.read(
                        plan("worker", "akkord.http.host = 0.0.0.0").config()))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("akkord.http.host is 0.0.0.0", "TLS is off");
        for (String port : List.of("on", "-1", "65536")) {
            assertThatThrownBy(() -> HttpSettings.read(
                            plan("worker", "akkord.http.port = " + port).config()))
                    .isInstanceOf(SettingsException.class)
                    .hasMessageContainingAll("akkord.http.port is", port, "allowed: off, or 0 to 65,535");
        }
    }
}
