package example;

import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.concurrent.CompletionStage;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.*;

/** Starts, approves and reads orders over HTTP. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public record OrderService(Session akkord, OrderSaga saga) {

    @PutMapping("/orders/{id}")
    CompletionStage<String> place(@PathVariable String id, @RequestParam int cents) {
        var order = akkord.submit("order-" + id, Task.call(saga::run, id, cents));
        return order.status().thenApply(status -> status.state() + "\n");
    }

    @PutMapping("/orders/{id}/approval")
    void approve(@PathVariable String id) {
        akkord.signal("order-" + id, "approved", true, "approval-" + id);
    }

    @GetMapping("/orders/{id}")
    CompletionStage<String> result(@PathVariable String id) {
        return akkord.attach("order-" + id, String.class).result().thenApply(text -> text + "\n");
    }

    public static void main(String[] args) {
        SpringApplication.run(OrderService.class, args);
    }
}
