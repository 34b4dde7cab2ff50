package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorCell;
import akka.actor.ActorRefWithCell;
import akka.actor.typed.ActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.membership.JoinRequestMailbox;
import io.akkord.actors.membership.WorkerIdentity;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.jdk.javaapi.CollectionConverters;

/** The life of nodes on real actor systems, with a stand-in for what runs on them. */
class AkkordNodeTest {

    @TempDir
    Path directory;

    private final FakeActors coordinators = new FakeActors();
    private final FakeActors workers = new FakeActors();

    @Test
    void aNodeIsUpWithItsRolesWhenItIsStarted() throws Exception {
        try (AkkordNode node = coordinator()) {
            assertThat(node.roles()).containsExactly(Role.COORDINATOR);
            assertThat(node.address().port()).isPositive();
            assertThat(node.ended().toCompletableFuture()).isNotDone();
            assertThat(coordinators.nextStart().host()).isEmpty();
        }
    }

    @Test
    void workersBecomeFullMembersWithoutConnectingToEachOther() throws Exception {
        try (AkkordNode coordinator = coordinator();
                AkkordNode first = worker(coordinator.address(), "1 minute");
                AkkordNode second = worker(coordinator.address(), "1 minute")) {
            List<ActorSystem<?>> systems =
                    List.of(workers.nextStart().system(), workers.nextStart().system());
            CountDownLatch up = new CountDownLatch(systems.size());
            systems.forEach(system -> ActorSystems.cluster(system).registerOnMemberUp((Runnable) up::countDown));

            assertThat(up.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(systems.stream().flatMap(AkkordNodeTest::contacts))
                    .contains(coordinator.address())
                    .doesNotContain(first.address(), second.address());
            ActorRefWithCell membership = (ActorRefWithCell)
                    ActorSystems.cluster(coordinators.nextStart().system()).clusterCore();
            assertThat(((ActorCell) membership.underlying()).mailbox().messageQueue())
                    .isInstanceOf(JoinRequestMailbox.Messages.class);
        }
    }

    @Test
    void aClientThatIsNotFullyUpNoticesThatItsCoordinatorWasReplaced() throws Exception {
        // An outgoing connection might take an ephemeral port before the second coordinator listens on it.
        AkkordNode first = start("coordinator", "akkord { port = 0, port-range = 10000-10999 }", coordinators);
        HostPort address = first.address();
        try (AkkordNode client =
                start("client", "akka.cluster.min-nr-of-members = 9, akkord.join = [\"" + address + "\"]", workers)) {
            ActorSystem<?> before = workers.nextStart().system();
            first.close();

            try (AkkordNode second = start("coordinator", "akkord.port = " + address.port(), coordinators)) {
                assertThat(workers.nextStart().system()).isNotSameAs(before);
                assertThat(List.of(client, second))
                        .noneMatch(node -> node.ended().toCompletableFuture().isDone());
            }
        }
    }

    private static Stream<HostPort> contacts(ActorSystem<?> system) {
        RemoteActorRefProvider provider =
                (RemoteActorRefProvider) ActorSystems.cluster(system).system().provider();
        return CollectionConverters.asJava(((ArteryTransport) provider.transport()).remoteAddresses()).stream()
                .map(ActorSystems::address);
    }

    @Test
    void aWorkerIsUpOnlyWhenItsCoordinatorsHaveRegisteredIt() throws Exception {
        workers.registered = new CompletableFuture<>();
        try (AkkordNode coordinator = coordinator()) {
            CompletableFuture<AkkordNode> starting =
                    CompletableFuture.supplyAsync(() -> worker(coordinator.address(), "1 minute"));
            workers.nextStart();
            assertThatThrownBy(() -> starting.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
            workers.registered.complete(null);
            starting.get(60, TimeUnit.SECONDS).close();
        }
    }

    @Test
    void anOrphanedWorkerGetsANewActorSystemOverTheSameHost() throws Exception {
        try (AkkordNode coordinator = coordinator();
                AkkordNode worker = worker(coordinator.address(), "1 minute")) {
            FakeActors.Start first = workers.nextStart();
            first.orphaned().complete(null);
            FakeActors.Start second = workers.nextStart();
            assertThat(second.system()).isNotSameAs(first.system());
            assertThat(second.host()).isEqualTo(first.host()).isPresent();
            assertThat(workers.hostClosed).isNotDone();
            assertThat(worker.ended().toCompletableFuture()).isNotDone();
        }
        assertThat(workers.hostClosed).isDone();
    }

    @Test
    void aWorkerThatTheClusterPutOutJoinsAgain() throws Exception {
        try (AkkordNode coordinator = coordinator();
                AkkordNode worker = worker(coordinator.address(), "1 minute")) {
            ActorSystem<?> first = workers.nextStart().system();
            first.terminate();
            assertThat(workers.nextStart().system()).isNotSameAs(first);
            assertThat(worker.ended().toCompletableFuture()).isNotDone();
        }
    }

    @Test
    void aWorkerWithoutCoordinatorEndsAfterItsTimeout() throws Exception {
        AkkordNode coordinator = coordinator();
        HostPort address = coordinator.address();
        // The first join must come about within it, too.
        try (AkkordNode worker = worker(address, "10 s")) {
            FakeActors.Start first = workers.nextStart();
            coordinator.close();
            first.orphaned().complete(null);
            assertThatThrownBy(() -> worker.ended().toCompletableFuture().get(60, TimeUnit.SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(ClusterUnavailableException.class)
                    .hasMessageContaining(address.toString())
                    .hasMessageContaining("akkord.worker.orphan-timeout");
        }
    }

    @Test
    void aWorkerThatIsUnwellEndsAndSaysWhy() throws Exception {
        try (AkkordNode coordinator = coordinator();
                AkkordNode worker = worker(coordinator.address(), "1 minute")) {
            workers.nextStart();
            workers.unwell.complete("4 tasks ignore their interrupts");
            assertThatThrownBy(() -> worker.ended().toCompletableFuture().get(60, TimeUnit.SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .hasMessageContaining("unhealthy")
                    .hasMessageContaining("4 tasks");
        }
    }

    @Test
    void aNodeThatIsAskedToLeaveClosesItself() throws Exception {
        try (AkkordNode coordinator = coordinator();
                AkkordNode worker = worker(coordinator.address(), "1 minute")) {
            workers.nextStart();
            workers.askedToLeave.complete(null);
            worker.ended().toCompletableFuture().get(60, TimeUnit.SECONDS);
            workers.hostClosed.get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void anEndedNodeCanBeStartedAgainOnTheSameDirectory() {
        coordinator().close();
        coordinator().close();
        assertThat(directory.resolve("journal")).isDirectory();
    }

    @Test
    void aTakenPortIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThatThrownBy(() -> start("coordinator", "akkord.port = " + taken.getLocalPort(), coordinators))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageContaining("127.0.0.1:" + taken.getLocalPort())
                    .hasMessageContaining("--port");
        }
    }

    @Test
    void aJournalThatCannotBeMadeIsRefusedBeforeAnythingStarts() throws IOException {
        Files.writeString(directory.resolve("journal"), "in the way");
        assertThatThrownBy(this::coordinator)
                .isInstanceOf(JournalUnavailableException.class)
                .hasMessageContaining(directory.resolve("journal").toString());
    }

    @Test
    void aSnapshotThatABrokenOffDeletionHasLeftIsSetAside() throws IOException {
        Path snapshots = Files.createDirectories(directory.resolve("snapshots"));
        Files.writeString(snapshots.resolve("snapshot-graph%7Cgone-7-1700000000000"), "of a graph that is deleted");

        coordinator().close();

        assertThat(snapshots)
                .isDirectoryContaining("glob:**.set-aside")
                .isDirectoryNotContaining("glob:**-1700000000000");
    }

    @Test
    void theSpillDirectoryIsTheProcesssOwnAndGoneAtTheEnd() throws Exception {
        Path spill;
        try (AkkordNode coordinator = coordinator();
                AkkordNode worker = worker(coordinator.address(), "1 minute")) {
            assertThat(worker.address()).isNotEqualTo(coordinator.address());
            spill = workers.nextStart().settings().storage().spill();
            assertThat(spill).isDirectory().hasParent(directory.resolve("spill"));
        }
        assertThat(directory.resolve("spill")).isEmptyDirectory();
    }

    @Test
    void whatAKilledProcessSpilledIsDeleted() throws IOException {
        String mine = WorkerIdentity.ofThisProcess(0);
        assertThat(WorkerIdentity.isKnownDead(mine)).isFalse();
        Path dead = Files.createDirectories(directory.resolve(mine.replaceAll("[^-]+$", "earlier")));
        Path elsewhere = Files.createDirectories(directory.resolve("othermachine-1-earlier"));
        Files.writeString(dead.resolve("result"), "left over");
        try (ProcessSpillDirectory one = ProcessSpillDirectory.open(directory);
                ProcessSpillDirectory other = ProcessSpillDirectory.open(directory)) {
            assertThat(dead).doesNotExist();
            assertThat(elsewhere).isDirectory();
            assertThat(one.path()).isDirectory().isNotEqualTo(other.path());
        }
    }

    private AkkordNode coordinator() {
        return start("coordinator", "akkord.port = 0", coordinators);
    }

    private AkkordNode worker(HostPort coordinator, String orphanTimeout) {
        return start(
                "worker",
                "akkord { join = \"" + coordinator + "\", worker.orphan-timeout = " + orphanTimeout + " }",
                workers);
    }

    private AkkordNode start(String profile, String settings, FakeActors actors) {
        NodePlan plan = SettingsReader.read(ConfigLayers.forProfile(
                ConfigFactory.parseString(settings + ", akkord.directory = \"" + directory + "\"")
                        .withFallback(ConfigFactory.load()),
                profile));
        return AkkordNode.start(plan, getClass().getClassLoader(), actors);
    }
}
