package io.akkord.execution.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.execution.handshake.ClusterSecret;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whoever can connect to a worker on loopback, and does not belong to its cluster. */
class StrangersTest {

    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final Handshake ours = secret("ours");
    private final AtomicInteger asked = new AtomicInteger();
    private TransferServer server;

    private static Handshake secret(String origin) {
        ClusterSecret secret = ClusterSecret.of(ClusterSecret.random(), origin);
        return new SecretHandshake(() -> secret);
    }

    @BeforeEach
    void serve() throws IOException {
        server = TransferServer.start(new InetSocketAddress(HERE, 0), ours, this::find, 4);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private Optional<EncodedValue> find(String graph, int task) {
        asked.incrementAndGet();
        return Optional.of(EncodedValue.of(new byte[] {1, 2, 3}));
    }

    private byte[] fetch(Handshake handshake) throws Exception {
        try (TransferClient client = new TransferClient(handshake, 1, PATIENCE, PATIENCE)) {
            return client.fetch(HERE.getHostAddress(), server.port(), "graph", 1)
                    .get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void whoKnowsAnotherSecretGetsNoResult() throws Exception {
        assertThatThrownBy(() -> fetch(secret("theirs")))
                .cause()
                .isInstanceOf(TransferException.class)
                .hasMessageContaining("theirs");
        assertThat(asked).hasValue(0);
        assertThat(fetch(ours)).containsExactly(1, 2, 3);
    }

    @Test
    void whoJustAsksGetsNoResult() throws Exception {
        try (Socket socket = new Socket(HERE, server.port())) {
            // Written at once: the server ends the connection as soon as it has heard enough.
            Wire.write(
                    new DataOutputStream(new BufferedOutputStream(socket.getOutputStream())),
                    new Wire.Request("g".repeat(100), 1));
            assertThat(endsWithoutAnswer(socket)).isTrue();
        }
        assertThat(asked).hasValue(0);
    }

    private static boolean endsWithoutAnswer(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (IOException e) {
            return true; // reset, because it had not read everything
        }
    }
}
