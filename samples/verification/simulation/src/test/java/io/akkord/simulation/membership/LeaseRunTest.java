package io.akkord.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.simulation.Soak;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LeaseRunTest {

    @Test
    void oneClusterServesAndHealthyCoordinatorsStayWhateverFails() {
        Soak soak = Soak.leases();
        LongStream.range(0, 100)
                .mapToObj(soak::run)
                .forEach(run -> assertThat(run.violation())
                        .as("%s %s", soak.commandFor(run.seed()), run.details())
                        .isEmpty());
    }
}
