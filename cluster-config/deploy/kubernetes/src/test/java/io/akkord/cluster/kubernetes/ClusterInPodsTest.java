package io.akkord.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.tls.CertificateFiles;
import io.akkord.storage.internal.testkit.S3Server;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/** The life of one release of the chart, step by step, with TLS, PostgreSQL and a bucket. No node is given an address. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("kubernetes")
@Tag("release")
class ClusterInPodsTest {

    private static final List<AutoCloseable> STARTED = new ArrayList<>();

    private static boolean hasFailed;

    /** A step builds on those before it, and would only wait in vain. */
    @RegisterExtension
    static final TestExecutionExceptionHandler FIRST_FAILURE = (step, failure) -> {
        hasFailed = true;
        throw new AssertionError(failure.getMessage() + "\n" + ClusterInPodsTest.kubelet.logs(), failure);
    };

    private static ControlPlane plane;
    private static Kubelet kubelet;
    private static List<RunningPod> coordinators;
    private static List<RunningPod> workers;
    private static RunningPod scaler;

    @BeforeAll
    static void install(@TempDir Path directory) throws Exception {
        plane = started(ControlPlane.start(directory.resolve("plane")));
        PostgresServer database = started(PostgresServer.startWithoutSync());
        Path certs = directory.resolve("certs");
        CertificateFiles.make(certs, List.of("*.graphs.pod.cluster.local"), Optional.empty());
        secret(
                "akkord-certs",
                Stream.of("ca.pem", "node.pem", "node-key.pem").map(each -> "file=" + certs.resolve(each)));
        secret(
                "akkord-database",
                Stream.of("literal=password=" + database.access().password()));
        secret(
                "akkord-bucket",
                S3Server.shared().variables().entrySet().stream().map(each -> "literal=" + each));
        String values = """
                image: akkord
                database: {url: "%s", user: %s}
                checkpoints: {url: "%s"}
                settings: |
                  # On a busy machine processes stand still for seconds.
                  akkord.coordinator { lease = 20 s, adoption-grace = 20 s, lock-lease = 20 s }
                  akkord.worker { heartbeat = 1 s, orphan-after = 20 s }
                  akka.cluster { seed-node-timeout = 6 s, retry-unsuccessful-join-after = 12 s }
                  akka.cluster.failure-detector { heartbeat-interval = 2 s, acceptable-heartbeat-pause = 40 s }
                  akka.remote.artery.advanced { handshake-timeout = 60 s, tcp.connection-timeout = 30 s }
                scaler: {enabled: true, min: 2, max: 2}
                workers: {args: [--allow, %s]}
                """.formatted(
                        database.access().url(),
                        database.access().user(),
                        S3Server.shared().newFolder(),
                        Relay.class.getName());
        plane.helm("install nightly --values", plane.file(values), ManifestsTest.CHART)
                .output();
        kubelet = started(new Kubelet(plane, directory.resolve("pods"), certs.resolve("ca.pem")));
    }

    private static void secret(String name, Stream<String> sources) throws Exception {
        plane.kubectl(
                        "create secret generic " + name,
                        sources.map(each -> "--from-" + each).toArray())
                .output();
    }

    private static <T extends AutoCloseable> T started(T server) {
        STARTED.add(0, server);
        return server;
    }

    @BeforeEach
    void goOnUnlessAStepHasFailed() {
        assumeFalse(hasFailed);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable server : STARTED) {
            server.close();
        }
    }

    @Test
    @Order(1)
    void whileNoPodIsListedOneCoordinatorFoundsTheClusterAndNobodyFindsIt() throws Exception {
        List<RunningPod> pods = kubelet.startNew(4, "coordinator,worker");
        coordinators = pods.stream().filter(pod -> pod.is("coordinator")).toList();
        workers = pods.stream().filter(pod -> pod.is("worker")).toList();

        List<RunningPod> ready = new ArrayList<>();
        for (RunningPod pod : pods) {
            Patience.until(
                    pod.name + " is ready or says why not",
                    () -> kubelet.isReady(pod) ? ready.add(pod) : isAlone(pod) && !isFounder(pod));
        }
        assertThat(coordinators).hasSize(3);
        assertThat(ready).hasSize(1).isSubsetOf(coordinators);
    }

    @Test
    @Order(2)
    void threeCoordinatorsAndAWorkerFindEachOtherOnceTheirPodsAreListed() throws Exception {
        kubelet.reportUntilReady(everybody());

        awaitOneClusterOfEverybody();
    }

    @Test
    @Order(3)
    void theScalerAddsTheWorkerThatItsMinimumAsksFor() throws Exception {
        scaler = kubelet.startNew(1, "scaler").get(0);
        List<RunningPod> added = kubelet.startNew(1, "worker");
        kubelet.reportUntilReady(added);
        workers = List.of(workers.get(0), added.get(0));
    }

    @Test
    @Order(4)
    void aProgramInAPodFindsTheClusterAndLargeResultsTravel() throws Exception {
        assertThat(relay()).isEqualTo(Relay.BYTES + " 7");
    }

    @Test
    @Order(5)
    void oneCoordinatorMayBeEvictedAndLeavesInOrderButNotASecond() throws Exception {
        Patience.until(
                "the budget counts all three",
                () -> plane.get("pdb nightly-coordinator")
                                .at("/status/currentHealthy")
                                .asInt()
                        == 3);

        evict(coordinators.get(0)).output();
        coordinators.get(0).node().process().destroy();

        assertThat(evict(coordinators.get(1)).refusal()).contains("disruption budget");
        assertThat(coordinators.get(0).node().exitCode()).isIn(0, 143);
    }

    @Test
    @Order(6)
    void workersFindCoordinatorsThatAllCameBackAtOtherAddresses() throws Exception {
        coordinators.forEach(pod -> pod.node().kill());
        plane.kubectl("delete pods", coordinators.get(1).name, coordinators.get(2).name)
                .output();

        coordinators = kubelet.startNew(3, "coordinator");
        kubelet.reportUntilReady(everybody());

        awaitOneClusterOfEverybody();
        assertThat(scaler.node().refusal()).contains("have been replaced");
    }

    @Test
    @Order(7)
    void aScalerThatIsStartedAgainKnowsTheWorkersByTheirPodsAndLetsIdleOnesGo() throws Exception {
        Child again = scaler.exec(
                Main.class, "scale", "kubernetes", "--deployment=nightly-worker", "--max=0", "--idle=1s", "--json");

        assertThat(again.output())
                .contains(workers.get(0).name, workers.get(1).name)
                .doesNotContain("\"stop\":[\"");
        assertThat(plane.get("deployment nightly-worker").at("/spec/replicas").asInt(-1))
                .isZero();
    }

    @Test
    @Order(8)
    void withoutItsRoleACommandSaysWhichRightIsMissing() throws Exception {
        plane.kubectl("delete rolebinding nightly").output();
        Patience.until(
                "the right is gone",
                () -> plane.kubectl("auth can-i list pods --as=system:serviceaccount:graphs:nightly")
                                .exitCode()
                        != 0);

        assertThat(coordinators.get(0).exec(Main.class, "nodes").refusal())
                .contains("in the namespace graphs", "Forbidden", "permission to list pods");
    }

    private static boolean isAlone(RunningPod pod) throws Exception {
        return pod.node().log().contains("waiting to join: no coordinator runs");
    }

    private static boolean isFounder(RunningPod pod) throws Exception {
        return pod.node().log().contains("this coordinator starts the cluster");
    }

    private static List<RunningPod> everybody() {
        return Stream.concat(coordinators.stream(), workers.stream()).toList();
    }

    /** A coordinator hears of a new member a little later than the member itself. */
    private static void awaitOneClusterOfEverybody() throws Exception {
        Set<String> all =
                everybody().stream().map(pod -> RunningPod.hostOf(pod.address)).collect(Collectors.toSet());
        Patience.until("akkord nodes lists " + all, () -> {
            String nodes =
                    coordinators.get(0).exec(Main.class, "nodes", "--json").output();
            return new ObjectMapper()
                    .readerFor(JsonNode.class).<JsonNode>readValues(nodes).readAll().stream()
                            .map(node ->
                                    HostPort.parse(node.get("address").asText()).host())
                            .collect(Collectors.toSet())
                            .equals(all);
        });
    }

    private static String relay() throws Exception {
        return workers.get(0)
                .exec(Relay.class, workers.get(0).endpoint(), workers.get(1).endpoint())
                .output();
    }

    private static Child evict(RunningPod pod) throws Exception {
        String eviction = "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"%s\"}}";
        return plane.kubectl(
                "create --raw /api/v1/namespaces/graphs/pods/" + pod.name + "/eviction --filename",
                plane.file(eviction.formatted(pod.name)));
    }
}
