package io.akkord.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.SettingsException;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.execution.handshake.NodeAddresses;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is decided before the API server is asked. */
class DiscoverySettingsTest {

    @Test
    void aWorkerJoinsNobodyAtTheUsualAddressAndIsNotAlone() {
        NodePlan worker = plan("akkord.profile = worker");

        assertThat(worker.join()).isEmpty();
        assertThat(worker.joinsOthers()).isTrue();
    }

    @Test
    void aJoinListAndAJournalOfOnesOwnAreRefused() {
        assertRefused("akkord { profile = worker, join = \"127.0.0.1:1\" }", "set only one");
        assertRefused("akkord.profile = coordinator", "profile postgresql");
    }

    @Test
    void aPodIsNamedByItsAddressNamespaceAndDomain() {
        Pod pod = pod("pod-namespace = graphs, pod-domain = corp.example");

        assertThat(pod.nameOf("10.1.2.3")).isEqualTo("10-1-2-3.graphs.pod.corp.example");
    }

    @Test
    void outsideAPodTheErrorNamesWhatIsMissing(@TempDir Path empty) {
        Pod pod = pod("pod-namespace-path = \"" + empty.resolve("namespace") + "\"");

        assertThatThrownBy(pod::address).hasMessageContainingAll("POD_IP", "status.podIP");
        assertThatThrownBy(pod::namespace).hasMessageContainingAll(empty.toString(), "service account");
    }

    private static Pod pod(String settings) {
        return new Pod(over("akka.discovery.kubernetes-api { " + settings + " }"), variable -> null);
    }

    private static void assertRefused(String settings, String advice) {
        assertThatThrownBy(() -> plan(settings))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(advice);
    }

    private static NodePlan plan(String settings) {
        Config config = over("akkord { discovery.method = kubernetes, host = 127.0.0.1 }\n" + settings);
        return SettingsReader.read(ConfigLayers.forNode(config));
    }

    private static Config over(String settings) {
        return ConfigFactory.parseString(settings).withFallback(ConfigFactory.load());
    }

    @Test
    void theNameOfAPodGivesItsAddressBack() throws Exception {
        Pod pod = pod("pod-namespace = graphs, pod-domain = corp.example");

        for (String address : List.of("10.1.2.255", "fd00::1:a", "2001::1:2")) {
            assertThat(NodeAddresses.ofPod(pod.nameOf(address))).contains(InetAddress.getByName(address));
        }
        for (String other :
                List.of(pod.nameOf("10.1.2.256"), pod.nameOf("db"), pod.nameOf("7"), "10-1-2-3.corp.example")) {
            assertThat(NodeAddresses.ofPod(other)).as(other).isEmpty();
        }
    }
}
