package io.akkord.execution.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortRangeTest {

    private final List<Integer> tried = new ArrayList<>();

    private int taken(int port) throws IOException {
        tried.add(port);
        throw new BindException("in use");
    }

    @Test
    void everyPortOfTheRangeIsTriedOnceButThoseThatAreReserved() {
        PortRange range = PortRange.parse("7-11").orElseThrow().without(Set.of(9));
        assertThatThrownBy(() -> range.listen(0, this::taken)).hasMessage("no port from 7 to 11 is free (in use)");
        assertThat(tried).containsExactlyInAnyOrder(7, 8, 10, 11);
    }

    @Test
    void theOnlyFreePortIsFound() throws IOException {
        int found = PortRange.parse("7-11").orElseThrow().listen(0, port -> port == 8 ? port : taken(port));
        assertThat(found).isEqualTo(8);
    }

    @Test
    void aNamedPortNeedNotBeInTheRange() throws IOException {
        int found = PortRange.parse("7-11").orElseThrow().listen(80, port -> port);
        assertThat(found).isEqualTo(80);
    }

    @Test
    void whatIsNoRangeOfPortsIsNotRead() {
        assertThat(List.of("", "7", "11-7", "0-7", "7-65536", "7-", "all"))
                .allMatch(text -> PortRange.parse(text).isEmpty());
        assertThat(PortRange.parse("any")).contains(PortRange.ANY);
    }
}
