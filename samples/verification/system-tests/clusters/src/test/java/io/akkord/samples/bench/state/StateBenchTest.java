package io.akkord.samples.bench.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class StateBenchTest {

    @Test
    @Timeout(900)
    void theBenchmarkFindsEverySumRightInAStateThatTakesSeveralBatchesToFill(@TempDir Path directory) {
        try (Session session = Akkord.local(directory)) {
            StateBench.Cost cost = StateBench.measure(session, "sums", 150_500, 10);

            assertThat(cost.isRight()).isTrue();
            assertThat(cost.stateBytes()).isGreaterThan(cost.keys());
        }
    }
}
