package io.akkord.actors.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.execution.handshake.Connection;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sending end of a line; the peer is a plain socket. */
class LineTest {

    private static final int FRAME = 128 * 1024;
    private static final byte[] GREETING = {1, 2, 3};

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private ServerSocket server;
    private OutgoingConnection line;
    private Connection peer;

    /** How the line begins; another test sets another one. */
    Handshake handshake() throws Exception {
        return SecretHandshake.ofThisProcess();
    }

    @BeforeEach
    void connect() throws Exception {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Handshake handshake = handshake();
        Future<Connection> accepted = executor.submit(() -> handshake.accept(server.accept()));
        line = OutgoingConnection.connect(
                new InetSocketAddress(server.getInetAddress(), server.getLocalPort()),
                new OutgoingConnection.Opening(handshake, GREETING),
                executor);
        peer = accepted.get();
    }

    @AfterEach
    void close() throws IOException {
        line.close();
        peer.socket().close();
        server.close();
        executor.shutdownNow();
    }

    private static ByteBuffer frame(int number) {
        byte[] bytes = new byte[FRAME];
        Arrays.fill(bytes, (byte) number);
        return ByteBuffer.wrap(bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void aPeerThatReadsNothingKeepsNobodyWaitingAndGetsWhatWasTakenWhole(int mostAhead) throws IOException {
        int taken = 0;
        while (line.offer(frame(taken), mostAhead)) {
            taken++;
        }
        assertThat(line.isClosed()).isFalse();
        DataInputStream in = new DataInputStream(peer.in());
        assertThat(in.readNBytes(GREETING.length)).isEqualTo(GREETING);
        for (int i = 0; i < taken; i++) {
            assertThat(in.readNBytes(FRAME)).isEqualTo(frame(i).array());
        }
    }

    @Test
    void aLineWhosePeerIsGoneTakesNothingMore() throws IOException {
        peer.socket().setSoLinger(true, 0);
        peer.socket().close();
        while (line.offer(frame(0))) {
            Thread.onSpinWait();
        }
        assertThat(line.offer(frame(0))).isFalse();
    }
}
