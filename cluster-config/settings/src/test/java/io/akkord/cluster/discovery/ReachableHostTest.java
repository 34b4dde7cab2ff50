package io.akkord.cluster.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReachableHostTest {

    @Test
    void aNodeTakesTheCertifiedNameThatSpellsItsAddress() throws Exception {
        InetAddress four = InetAddress.getByName("192.0.2.7");
        List<String> names = List.of("localhost", "127.0.0.1", "*.example.com", "*.akkord.internal");

        assertThat(ReachableHost.nameOf(four, names)).contains("192-0-2-7.akkord.internal");
        assertThat(ReachableHost.nameOf(InetAddress.getByName("2001:db8::7"), names))
                .contains("2001-db8-0-0-0-0-0-7.akkord.internal");
        assertThat(ReachableHost.nameOf(four, List.of("192.0.2.6", "192.0.2.7")))
                .contains("192.0.2.7");
        assertThat(ReachableHost.nameOf(four, names.subList(0, 3))).isEmpty();
    }
}
