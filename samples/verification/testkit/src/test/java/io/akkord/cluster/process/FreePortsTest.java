package io.akkord.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class FreePortsTest {

    @Test
    void aChosenPortIsNotChosenAgainWhileItsProcessIsDown() throws IOException {
        int port = FreePorts.choose(1).getFirst();
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();

        assertThat(FreePorts.choose(2, port)).hasSize(2).doesNotHaveDuplicates().doesNotContain(port);
    }

    @Test
    void aSingleCoordinatorHasAPortThatOutgoingConnectionsDoNotGet() {
        int firstEphemeralPortOfLinux = 32_768;

        assertThat(Ground.loopback(1).coordinator(0).address().port()).isBetween(1024, firstEphemeralPortOfLinux - 1);
    }
}
