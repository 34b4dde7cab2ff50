package io.akkord.samples.project;

import static io.akkord.samples.project.PrimeServiceTest.awaitLog;
import static io.akkord.samples.project.PrimeServiceTest.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the saga that the guide to Spring Boot quotes. */
final class OrderServiceTest {

    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anApprovedOrderIsPaidAndADeclinedOneIsReleased(@TempDir Path directory) throws Exception {
        Process service = UserProject.resolve(Path.of("../../../examples/spring-saga"), directory)
                .start("example.OrderService", "--server.port=0", "--spring.mvc.async.request-timeout=5m");
        try {
            String orders = "http://127.0.0.1:" + awaitLog(service, "Tomcat started on port (\\d+)") + "/orders/";

            assertThat(outcome(orders + 1, 2_500)).isEqualTo("paid");
            assertThat(outcome(orders + 2, 99_000)).isEqualTo("released");
            assertThat(awaitLog(service, "^release (\\d+)")).isEqualTo("2");
        } finally {
            service.destroyForcibly().waitFor();
        }
    }

    private static String outcome(String order, int cents) {
        send("PUT", order + "?cents=" + cents).join();
        send("PUT", order + "/approval").join();
        return send("GET", order).join().strip();
    }
}
