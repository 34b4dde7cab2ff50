package example;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A program that has chosen a Jackson and a Logback before, and has settings for Akka. */
public final class Program {

    private static final Logger LOG = LoggerFactory.getLogger(Program.class);

    public record Order(String customer, List<Integer> items) {}

    public static Map<String, Order> sort(Order order) {
        return Map.of(order.customer(), new Order("sorted", order.items().stream().sorted().toList()));
    }

    public static void main(String[] args) throws Exception {
        Task<Map<String, Order>> task = Task.call(Program::sort, new Order("me", List.of(3, 1, 2)));
        try (Session akkord = Akkord.local()) {
            akkord.compute("sorting", task);
        }
        // The second session reads the result from the journal.
        try (Session akkord = Akkord.local()) {
            Map<String, Order> sorted = akkord.compute("sorting", task);
            LOG.atInfo().log("computed {}", new ObjectMapper().writeValueAsString(sorted));
        }
    }
}
