package example;

import io.akkord.api.GraphNotFoundException;
import io.akkord.api.Results;
import io.akkord.api.Session;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Places, answers and reads orders over HTTP. The parameter {@code rollBack} simulates a late failure. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public record OrderService(Session akkord, Orders orders, TransactionTemplate transactions) {

    @PutMapping("/orders/{id}")
    void place(@PathVariable String id, @RequestParam boolean covered, boolean rollBack) {
        inTransaction(rollBack, () -> orders.place(id, covered));
    }

    @PutMapping("/orders/{id}/approval")
    void answer(@PathVariable String id, @RequestParam boolean approved, boolean rollBack) {
        inTransaction(rollBack, () -> orders.answer(id, approved));
    }

    private void inTransaction(boolean rollBack, Runnable change) {
        transactions.executeWithoutResult(transaction -> {
            change.run();
            if (rollBack) {
                transaction.setRollbackOnly();
            }
        });
    }

    @GetMapping(path = "/orders/{id}", produces = "text/plain")
    String read(@PathVariable String id) {
        try {
            var workflow = akkord.attach(id, String.class);
            var status = Results.await(workflow.status());
            return switch (status.state()) {
                case COMPLETED -> workflow.await();
                case FAILED, CANCELLED -> "failed: " + status.message().orElse("");
                default -> "open: " + status.message().orElse("");
            };
        } catch (GraphNotFoundException e) {
            return "unknown";
        }
    }

    public static void main(String[] args) {
        SpringApplication.run(OrderService.class, args);
    }
}
