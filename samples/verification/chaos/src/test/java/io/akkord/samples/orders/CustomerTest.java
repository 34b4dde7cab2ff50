package io.akkord.samples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class CustomerTest {

    @Test
    @Timeout(120)
    void anOrderThatWasPrunedBeforeTheBackupEndsOnTheRestoredCluster(@TempDir Path directory) throws Exception {
        Config settings = ConfigFactory.parseMap(Map.of("akkord.directory", directory.toString()));
        try (AkkordNode node = AkkordNode.startLocal(settings)) {
            node.akkord().submit(Customer.TALLY, Task.awaiting("end", Boolean.class));
            Task<String> workflow = Task.awaiting("approved", Boolean.class, Duration.ofHours(1))
                    .map(answer -> answer.orElse(false) ? "shipped" : "rejected");
            Customer before = new Customer(node.access(), new Order(0), workflow, false);
            before.call();

            Customer after = before.of(node.access());
            after.call();

            assertThat(after.result()).isEqualTo("shipped");
        }
    }
}
