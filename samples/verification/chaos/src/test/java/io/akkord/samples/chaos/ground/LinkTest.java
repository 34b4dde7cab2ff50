package io.akkord.samples.chaos.ground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.cluster.process.FreePorts;
import io.akkord.cluster.settings.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LinkTest {

    private final List<Integer> ports = FreePorts.choose(2);
    private final HostPort address = new HostPort("127.0.0.1", ports.get(0));

    @Test
    void aLinkStartsAlthoughItsJvmSaysSomethingFirst() throws IOException {
        try (Link link = Link.start(List.of("env", "JAVA_TOOL_OPTIONS=-Xss1m"), address, ports.get(1))) {
            link.awaitListening();

            try (Socket socket = new Socket(address.host(), address.port())) {
                assertThat(socket.isConnected()).isTrue();
            }
        }
    }

    @Test
    void aLinkWhosePortIsTakenSaysSo() throws IOException {
        try (ServerSocket taken = new ServerSocket(address.port(), 0, InetAddress.getByName(address.host()));
                Link link = Link.start(List.of(), address, ports.get(1))) {
            assertThatThrownBy(link::awaitListening).hasMessageContaining("BindException");
        }
    }
}
