package io.akkord.actors.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.execution.handshake.Connection;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.transfer.OtherProtocol;
import io.akkord.execution.transfer.TransferServer;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** All peers are one real server. The test runs the background work itself. */
class PeerPoolTest {

    private static final int CAPACITY = 3;
    private static final int MAGIC = 0x54455354;

    private final Handshake handshake = SecretHandshake.ofThisProcess();
    private final TransferServer server;
    private final BlockingQueue<Integer> received = new LinkedBlockingQueue<>();
    private final List<Integer> sentAnotherWay = new ArrayList<>();
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final Queue<Runnable> sweeps = new ArrayDeque<>();
    private final PeerPool pool = new PeerPool(CAPACITY, Duration.ZERO, (delay, sweep) -> sweeps.add(sweep));
    private final List<Peer> peers = new ArrayList<>();

    PeerPoolTest() throws IOException {
        server = TransferServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                handshake,
                (graph, task) -> Optional.empty(),
                64);
        server.speakToo(new OtherProtocol() {
            @Override
            public int magic() {
                return MAGIC;
            }

            @Override
            public void serve(Connection connection, DataInputStream in) throws IOException {
                for (int next = in.read(); next >= 0; next = in.read()) {
                    received.add(next);
                }
            }
        });
        OutgoingConnection.Opening opening = new OutgoingConnection.Opening(
                handshake, ByteBuffer.allocate(Integer.BYTES).putInt(MAGIC).array());
        for (int i = 0; i < 10; i++) {
            peers.add(new Peer(background::add, opening));
            peers.get(i).listensAt(InetSocketAddress.createUnresolved(LinesTest.HOST, server.port()));
        }
    }

    @AfterEach
    void close() {
        peers.forEach(Peer::close);
        server.close();
    }

    private void send(int... targets) {
        for (int to : targets) {
            if (peers.get(to).sendOrKeep(ByteBuffer.wrap(new byte[] {(byte) to}), () -> sentAnotherWay.add(to))) {
                pool.connect(peers.get(to));
            }
        }
        while (!background.isEmpty()) {
            assertThat(connected().size() + background.size()).isLessThanOrEqualTo(CAPACITY);
            background.remove().run();
        }
    }

    private List<Integer> connected() {
        return IntStream.range(0, peers.size())
                .filter(i -> peers.get(i).hasLine())
                .boxed()
                .toList();
    }

    @Test
    void morePeersThanConnectionsAllGetTheirFrames() throws InterruptedException {
        send(IntStream.range(0, peers.size()).toArray());

        Set<Integer> reached = new HashSet<>();
        for (int i = 0; i < peers.size(); i++) {
            reached.add(received.poll(30, TimeUnit.SECONDS));
        }
        assertThat(reached).doesNotContainNull().hasSameSizeAs(peers);
        assertThat(sentAnotherWay).isEmpty();
    }

    @Test
    void onlyTwoOfManyDeadPeersAreTriedThroughAkkaUnlessNoDirectConnectionEverArrived() {
        server.close();
        send(IntStream.range(0, peers.size()).toArray());
        assertThat(peers).allMatch(pool::mayUseAkka);

        pool.portsAreOpen();
        assertThat(peers).filteredOn(pool::mayUseAkka).hasSize(2);

        peers.get(0).retire();
        assertThat(pool.mayUseAkka(peers.get(9))).isTrue();
    }

    @Test
    void theLeastRecentlyUsedConnectionMakesRoom() {
        send(0, 1, 2);
        send(0, 3);

        assertThat(connected()).containsExactly(0, 2, 3);
    }

    @Test
    void idleConnectionsAreClosedUnlessTheyArePermanentAndThenNoTimerIsLeft() {
        send(0, 1);
        peers.get(1).keepOpen();

        sweeps.remove().run();

        assertThat(connected()).containsExactly(1);
        assertThat(sweeps).isEmpty();
    }

    @Test
    void framesGoAnotherWayWhenNoConnectionCanBeMadeAndOnlyAPeerThatOnceListenedCountsAsEnded() {
        send(0);
        sweeps.remove().run();
        server.close();

        send(0, 1);

        assertThat(sentAnotherWay).containsExactly(0, 1);
        assertThat(peers.get(0).refuses()).isTrue();
        assertThat(peers.get(1).refuses()).isFalse();
    }
}
