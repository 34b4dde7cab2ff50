package io.akkord.actors.connection;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.link.Route;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.transfer.TransferServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Lines between two actor systems. */
class LinesTest {

    static final String HOST = "127.0.0.1";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    final Node a = new Node("a", handshake());
    final Node b = new Node("b", handshake());

    /** How lines begin; another test sets another one. */
    Handshake handshake() {
        return SecretHandshake.ofThisProcess();
    }

    /** An actor system with a transfer server, and an actor that frames are for. */
    static final class Node {
        final Handshake handshake;
        final ActorTestKit kit;
        final TransferServer server;
        final DirectConnections lines;
        final TestProbe<WorkerCommand> actor;
        final BlockingQueue<WorkerCommand> byLine = new LinkedBlockingQueue<>();
        /** Whose thread brought the last one by line. */
        volatile @Nullable Thread taker;

        Node(String name, Handshake handshake) {
            this.handshake = handshake;
            kit = ActorTestKit.create(
                    name,
                    ConfigFactory.parseString(
                                    "akka.actor.provider = cluster, akka.remote.artery.canonical { hostname = \"" + HOST
                                            + "\", port = 0 }")
                            .withFallback(ConfigFactory.load()));
            lines = DirectConnections.get(kit.system());
            actor = kit.createTestProbe();
            try {
                server = TransferServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        handshake,
                        (graph, task) -> Optional.empty(),
                        8);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }

        void start() {
            server.speakToo(lines);
            lines.start(HOST, server.port(), handshake);
            lines.receive(actor.ref(), (frame, more) -> {
                taker = Thread.currentThread();
                byLine.add(frame);
            });
        }

        /** An actor of another node, as this one knows it. */
        ActorRef<WorkerCommand> resolve(Node other) {
            return ActorRefResolver.get(kit.system())
                    .resolveActorRef(ActorRefResolver.get(other.kit.system()).toSerializationFormat(other.actor.ref()));
        }

        WorkerCommand frame(long number) {
            return new WorkerCommand.PeerFrame(
                    "w", 1, 1, ActorRecipient.of(actor.ref()), number, false, new byte[] {(byte) number}, 0);
        }

        void stop() {
            server.close();
            kit.shutdownTestKit();
        }
    }

    @AfterEach
    void stop() {
        a.stop();
        b.stop();
    }

    private static long number(WorkerCommand frame) {
        return ((WorkerCommand.PeerFrame) frame).number();
    }

    /** Sends until a frame has come by the line; those before it come through Akka. */
    private static WorkerCommand sendUntilTheLineIsThere(Route<WorkerCommand> route, Node from, Node to)
            throws InterruptedException {
        WorkerCommand arrived = null;
        for (long number = 1; arrived == null; number++) {
            route.send(from.frame(number));
            arrived = to.byLine.poll(10, TimeUnit.MILLISECONDS);
            assertThat(number).isLessThan(3000);
        }
        return arrived;
    }

    @Test
    void framesGoByLinesBothWaysOnceOneNodeKnowsTheOther() throws Exception {
        a.start();
        b.start();
        WorkerCommand first = sendUntilTheLineIsThere(a.lines.to(a.resolve(b), HOST, b.server.port()), a, b);
        assertThat(((WorkerCommand.PeerFrame) first).replyTo()).isEqualTo(ActorRecipient.of(b.resolve(a)));
        sendUntilTheLineIsThere(b.lines.to(b.resolve(a)), b, a);
    }

    @Test
    @Timeout(60)
    void whoLooksForFramesGetsThemAndNobodyElseDoesUntilHeStops() throws Exception {
        a.start();
        b.start();
        Route<WorkerCommand> route = a.lines.to(a.resolve(b), HOST, b.server.port());
        sendUntilTheLineIsThere(route, a, b);
        // The line's own thread may take some before it leaves the others to who looks.
        for (int sent = 0; b.taker != Thread.currentThread(); sent++) {
            route.send(a.frame(1));
            while (b.byLine.poll() == null) {
                b.lines.poll();
            }
            assertThat(sent).isLessThan(3000);
        }
        b.lines.stopPolling();
        // Frames that came together with the last one are still there.
        route.send(a.frame(2));
        WorkerCommand last;
        do {
            last = b.byLine.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(last).isNotNull();
        } while (number(last) != 2);
        assertThat(b.taker).isNotSameAs(Thread.currentThread());
    }

    @Test
    void framesToAnotherWorkerWaitForAConnectionThatIsOpenedOnDemandAndInOneDirection() throws Exception {
        a.start();
        b.start();
        a.lines.listensAt(a.resolve(b), HOST, b.server.port());
        Route<WorkerCommand> route = a.lines.onDemand(a.resolve(b));

        route.send(a.frame(1));
        route.send(a.frame(2));

        for (long number = 1; number <= 2; number++) {
            WorkerCommand arrived = b.byLine.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(number(Objects.requireNonNull(arrived))).isEqualTo(number);
        }
        assertThat(b.lines.isConnectedTo(b.resolve(a))).isFalse();
    }

    @Test
    void aClientThatIsNoNodeListensForTheWayBack() throws Exception {
        a.lines.listen(a.handshake);
        a.lines.receive(a.actor.ref(), (frame, more) -> a.byLine.add(frame));
        b.start();
        b.lines.connect(a.lines.server().orElseThrow());
        sendUntilTheLineIsThere(b.lines.to(b.resolve(a)), b, a);
        sendUntilTheLineIsThere(a.lines.to(a.resolve(b)), a, b);
        assertThat(a.lines.reach(a.resolve(b))).isTrue();
    }

    @Test
    void theLineToAClientThatIsGoneIsClosedWhenAnotherOneComes() throws Exception {
        a.lines.listen(a.handshake);
        b.start();
        DirectConnections.Server gone = a.lines.server().orElseThrow();
        ActorRef<WorkerCommand> client = b.resolve(a);
        a.lines.receive(a.actor.ref(), (frame, more) -> a.byLine.add(frame));
        b.lines.connect(gone);
        sendUntilTheLineIsThere(b.lines.to(client), b, a);
        assertThat(b.lines.reach(client)).isTrue();
        a.kit.shutdownTestKit();
        DirectConnections.Server next = new DirectConnections.Server("akka://next@127.0.0.1:1", HOST, 1);
        for (int tries = 0; b.lines.reach(client); tries++) {
            b.lines.connect(next);
            assertThat(b.byLine.poll(10, TimeUnit.MILLISECONDS)).isNull();
            assertThat(tries).isLessThan(3000);
        }
    }

    @Test
    void aClientThatSaysNonsenseOfItselfEndsNothing() {
        b.start();
        b.lines.connect(new DirectConnections.Server("no address % of a node", HOST, 1));
        b.lines.connect(new DirectConnections.Server("akka://next@127.0.0.1:1", HOST, 70_000));
        assertThat(b.lines.server()).isPresent();
    }

    @Test
    void aNodeWithoutLinesIsReachedThroughAkka() {
        a.start();
        Route<WorkerCommand> route = a.lines.to(a.resolve(b), HOST, b.server.port());
        assertComesThroughAkka(route, a, b);
    }

    /** What is sent while the line is being refused is lost, as any frame may be. */
    static void assertComesThroughAkka(Route<WorkerCommand> route, Node from, Node to) {
        WorkerCommand arrived = to.actor.awaitAssert(PATIENCE, () -> {
            route.send(from.frame(7));
            return to.actor.expectMessageClass(WorkerCommand.PeerFrame.class, Duration.ofMillis(100));
        });
        assertThat(number(arrived)).isEqualTo(7);
        assertThat(to.byLine).isEmpty();
    }

    @Test
    void whenAnActorSystemEndsTheNextOneOfTheProcessGetsTheLines() throws Exception {
        a.start();
        b.start();
        sendUntilTheLineIsThere(a.lines.to(a.resolve(b), HOST, b.server.port()), a, b);
        Node next = new Node("next", b.handshake);
        try {
            b.kit.shutdownTestKit();
            b.server.speakToo(next.lines);
            next.lines.start(HOST, b.server.port(), b.handshake);
            next.lines.receive(next.actor.ref(), (frame, more) -> next.byLine.add(frame));
            sendUntilTheLineIsThere(a.lines.to(a.resolve(next), HOST, b.server.port()), a, next);
        } finally {
            next.stop();
        }
    }
}
