package io.akkord.samples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.TestSession;
import io.akkord.api.GraphHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseTest {

    @Test
    void theShopOfTheThirdDeployGivesEachKindOfOrderItsFateInBothStyles(@TempDir Path directory) throws Exception {
        Release release = Release.compile(3, directory);
        Path ledger = directory.resolve("ledger.txt");
        TestSession session = TestSession.start();
        Map<Order, String> results = new HashMap<>();
        for (Order order : IntStream.range(0, 10).mapToObj(Order::new).toList()) {
            GraphHandle<?> graph = session.submit(order.name(), release.workflowOf(order, ledger));
            OrdersDrill.settle(session, order);
            session.advance(Duration.ofMinutes(1));
            results.put(order, OrdersDrill.outcome(graph).getNow(Verdict.OPEN));
        }

        assertThat(Verdict.of(results, Files.readAllLines(ledger))).isEqualTo(new Verdict(34, 0, 0, 0, 0));
    }
}
