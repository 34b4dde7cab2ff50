package io.akkord.cluster.cli;

import static io.akkord.cluster.cli.GuardedCluster.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.cluster.tls.UserCertificates;
import io.akkord.core.access.Pass;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class UserCertificatesTest {

    private static final String DIRECTORY = "akkord.tls.directory";
    private static final String ADDRESS = "127.0.0.1:4711";

    @TempDir
    static Path directory;

    private static Path nodes;
    private static Path ada;

    @BeforeAll
    static void makeCertificates() {
        nodes = directory.resolve("certs");
        ada = directory.resolve("ada");
        certs("--out=" + nodes);
        certs("--out=" + ada, "--ca=" + nodes, "--user=ada");
        certs("--out=" + ada, "--ca=" + nodes, "--renew");
    }

    private static void certs(String... options) {
        CommandRun run = CommandRun.of(
                Stream.concat(Stream.of("certs"), Stream.of(options)).toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isZero();
    }

    private static Config secure(Path certificates) {
        return with(DIRECTORY, certificates, with("akkord.tls.enabled", "on", ConfigFactory.empty()));
    }

    private static TlsMaterial material(Path authority, Path own) {
        return TlsMaterial.load(authority, own.resolve("node.pem"), own.resolve("node-key.pem"));
    }

    @Test
    void theNameInARenewedCertificateHasItsRightAndOwnsItsGraphs() {
        try (GuardedCluster cluster =
                        new GuardedCluster(directory, secure(nodes), "akkord.access.users.ada.right = submitter");
                ClusterClient client = cluster.client(DIRECTORY, ada, cluster.coordinator())) {
            assertThat(client.session().compute("hers", Task.literal("four").map(RightsTest::length)))
                    .isEqualTo(4);

            assertThat(cluster.run("list", "--owner=ada", "--certs=" + ada).out())
                    .contains("hers");
            assertThat(cluster.run("list", "--certs=" + nodes).err()).contains("a client without a name may not");
            assertThat(cluster.audited("ada", "submit", "hers").has("refused")).isFalse();
        }
    }

    @Test
    void aPassHoldsOnlyForItsNameItsAddressAndItsAuthority() {
        TlsMaterial node = material(nodes.resolve("ca.pem"), nodes);
        TlsMaterial user = material(nodes.resolve("ca.pem"), ada);
        Pass pass = UserCertificates.passes(() -> user, ADDRESS).orElseThrow().get();

        assertThat(UserCertificates.flaw(pass, ADDRESS, node)).isEmpty();
        assertThat(UserCertificates.flaw(pass, "127.0.0.1:4712", node).orElseThrow())
                .contains("has not signed");
        assertThat(UserCertificates.flaw(new Pass(pass.kind(), "olga", pass.proof()), ADDRESS, node)
                        .orElseThrow())
                .contains("CN=ada");
        assertThat(UserCertificates.flaw(new Pass(pass.kind(), "ada", ""), ADDRESS, node))
                .isPresent();
        assertThat(UserCertificates.flaw(pass, ADDRESS, material(nodes.resolve("node.pem"), nodes)))
                .isPresent();
        assertThat(UserCertificates.passes(() -> node, ADDRESS)).isEmpty();
    }

    @Test
    void noNodeStartsWithTheCertificateOfAUser() {
        Config config = with("akkord.directory", directory.resolve("other"), secure(ada))
                .withFallback(ConfigFactory.load());

        assertThatThrownBy(() -> AkkordNode.start(config, "worker")).hasMessageContaining("that of the user ada");
    }
}
