package io.akkord.cluster.cli;

import static io.akkord.cluster.cli.GuardedCluster.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.ClusterClient;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class RightsTest {

    @TempDir
    static Path directory;

    private static GuardedCluster cluster;
    private static Session ada;
    private static Session bob;
    private static Session vera;

    @BeforeAll
    static void start() {
        cluster = new GuardedCluster(
                directory,
                ConfigFactory.empty(),
                token(directory, "ada", "submitter")
                        + token(directory, "bob", "submitter")
                        + token(directory, "vera", "viewer")
                        + token(directory, "olga.k", "operator")
                        + "\nakkord.pools { reports {}, bob.weight = 2, urgent.users = [ada] }\n");
        ada = cluster.as("ada");
        bob = cluster.as("bob");
        vera = cluster.as("vera");
    }

    @AfterAll
    static void stop() {
        ada.close();
        bob.close();
        vera.close();
        cluster.close();
    }

    static int length(String text) {
        return text.length();
    }

    private static Task<Integer> lengthOf(String text) {
        return Task.literal(text).map(RightsTest::length);
    }

    private static Task<String> waiting() {
        return Task.awaiting("go", String.class);
    }

    private static String tokenOf(String user) {
        return "--token-file=" + directory.resolve(user);
    }

    @Nested
    class Actions extends ActionCommandChecks {
        Actions() {
            super(cluster, directory);
        }
    }

    @Test
    void aViewerSeesResultsAndIsToldWhichRightASubmissionNeeds() {
        ada.compute("seen", lengthOf("four"));

        assertThat(vera.attach("seen", Integer.class).await()).isEqualTo(4);
        assertThatThrownBy(() -> vera.compute("mine", lengthOf("x")))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("vera may not submit mine: that needs the role submitter, and vera has viewer");
        assertThatThrownBy(() -> vera.coordination().variable("v", String.class).set("x"))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("needs the role submitter");
        assertThat(cluster.audited("vera", "submit", "mine").has("refused")).isTrue();
    }

    @Test
    void aRequestInATransactionNeedsTheSameRightsBeforeItsConnectionIsUsed() {
        Connection unused = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> null);
        ada.compute("of-ada", lengthOf("x"));

        assertThatThrownBy(() -> vera.inTransaction(unused).submit("of-vera", waiting()))
                .hasMessageContaining("needs the role submitter");
        assertThatThrownBy(() -> bob.inTransaction(unused).signal("of-ada", "go", "bob"))
                .hasMessageContaining("belongs to ada");
        assertThatThrownBy(() -> ada.inTransaction(unused).signal("of-ada", "go", "ada"))
                .hasMessageContaining("this journal is in a directory");
    }

    @Test
    void aUserGetsIntoOpenPoolsTheOwnOneAndThoseThatListThem() {
        assertThat(ada.withPool("urgent").compute(lengthOf("x".repeat(600_000))))
                .isEqualTo(600_000);
        assertThat(bob.withPool("bob").compute(lengthOf("x"))).isOne();
        assertThatThrownBy(() -> bob.withPool("urgent").compute(lengthOf("x".repeat(600_000))))
                .hasMessageContaining("may not use the pool urgent; use one of [bob, reports]");
        assertThatThrownBy(() -> bob.withPool("ada").compute(lengthOf("x"))).hasMessageContaining("may not use");
        assertThatThrownBy(() -> ada.withPool("bob").compute(lengthOf("x"))).hasMessageContaining("may not use");
    }

    @Test
    void aSubmitterChangesOwnGraphsAndNoOthers() {
        GraphHandle<String> graph = ada.submit("private", waiting());

        assertThatThrownBy(() -> bob.signal("private", "go", "bob")).hasMessageContaining("belongs to ada");
        assertThatThrownBy(() -> bob.delete(graph.id())).hasMessageContaining("needs the role operator");
        assertThatThrownBy(() -> bob.submit("private", waiting())).hasMessageContaining("belongs to ada");
        ada.signal("private", "go", "ada");

        assertThat(graph.await()).isEqualTo("ada");
        ada.delete(graph.id());
        assertThat(cluster.audited("ada", "delete", "private").has("refused")).isFalse();
        assertThat(bob.compute("private", lengthOf("free again"))).isEqualTo(10);
    }

    @Test
    void submittersSendLargeGraphsExtendOpenOnesAndScatterEqualValues() {
        assertThat(ada.compute(lengthOf("x".repeat(600_000)))).isEqualTo(600_000);
        try (OpenGraph open = ada.open()) {
            assertThat(open.submit(lengthOf("a")).await()).isOne();
            assertThat(open.submit(lengthOf("bb")).await()).isEqualTo(2);
        }
        assertThat(ada.compute(ada.scatter("shared").map(RightsTest::length))).isEqualTo(6);
        assertThat(bob.compute(bob.scatter("shared").map(RightsTest::length))).isEqualTo(6);
    }

    @Test
    void anOperatorCancelsAnyGraphAndTheTrailSaysWhoAndFromWhere() {
        GraphHandle<String> graph = ada.submit("stuck", waiting());

        assertThat(cluster.run("list", "--owner", "ada", tokenOf("vera")).out()).contains("stuck");
        CommandRun cancel = cluster.run("cancel", "stuck", tokenOf("olga.k"));

        assertThat(cancel.code()).as(cancel.err()).isZero();
        assertThat(Results.await(graph.status()).state()).isEqualTo(GraphStatus.State.CANCELLED);
        assertThat(cluster.audited("ada", "submit", "stuck").has("refused")).isFalse();
        assertThat(cluster.audited("olga.k", "cancel", "stuck").get("from").asText())
                .startsWith("127.0.0.1:");
    }

    @Test
    void aSubmitterDrainsNoNode() {
        CommandRun drain = cluster.run("drain", cluster.worker().toString(), tokenOf("ada"));

        assertThat(drain.code()).isNotZero();
        assertThat(drain.err()).contains("ada may not drain " + cluster.worker(), "needs the role operator");
    }

    @Test
    void withoutATokenNothingIsAnsweredNotEvenByWayOfAWorker() {
        assertThat(cluster.run("nodes").err()).contains("needs the role viewer", "--token-file");
        try (ClusterClient sideways = cluster.client("akkord.access.token-file", "off", cluster.worker())) {
            assertThatThrownBy(() -> Results.await(
                            sideways.session().attach(new GraphId("any")).cancel("")))
                    .hasMessageContaining("a client without a name may not cancel any");
        }
    }

    @Test
    void aTokenWithAnotherNameBeforeItProvesNothing() throws IOException {
        Files.writeString(
                directory.resolve("forged"),
                Files.readString(directory.resolve("vera")).replace("vera:", "olga.k:"));

        assertThat(cluster.run("list", tokenOf("forged")).err()).contains("does not know this token of olga.k");
    }
}
