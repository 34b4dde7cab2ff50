package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.ClusterVersionException;
import io.akkord.cluster.settings.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and clients that claim another protocol than the cluster. */
class OtherProtocolTest {

    @TempDir
    Path directory;

    private Config config(String name, int protocol, String settings) {
        return ConfigFactory.parseString("akkord-protocol = " + protocol + ", akkord.directory = \""
                        + directory.resolve(name) + "\"," + settings)
                .withFallback(ConfigFactory.load());
    }

    private AkkordNode coordinator(int protocol) {
        return AkkordNode.start(config("coordinator", protocol, "akkord.port = 0"), "coordinator");
    }

    @Test
    void aNodeIsNotTakenInAndNamesBoth() {
        try (AkkordNode coordinator = coordinator(2)) {
            HostPort address = coordinator.address();
            Config newer = config("worker", 5, "akkord.join = \"" + address + "\"");
            assertThatThrownBy(() -> AkkordNode.start(newer, "worker").close())
                    .isInstanceOf(ClusterVersionException.class)
                    .hasMessageContainingAll(
                            "(protocol 5)", "the cluster at " + address, "(protocol 2)", "take a backup");
        }
    }

    @Test
    void aClientIsRefusedWhenItConnectsAndNamesBoth() {
        try (AkkordNode coordinator = coordinator(2)) {
            assertThatThrownBy(() -> ClusterClient.connect(config("client", 5, ""), List.of(coordinator.address()))
                            .close())
                    .isInstanceOf(ClusterVersionException.class)
                    .hasMessageContainingAll("(protocol 5)", "the cluster at " + coordinator.address(), "(protocol 2)");
        }
    }

    @Test
    void buildsOfALaterProtocolGetOnWithEachOther() throws Exception {
        try (AkkordNode coordinator = coordinator(2);
                AkkordNode worker = AkkordNode.start(
                        config("worker", 2, "akkord.join = \"" + coordinator.address() + "\""), "worker");
                ClusterClient client = ClusterClient.connect(config("client", 2, ""), List.of(coordinator.address()))) {
            client.graphs().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }
}
