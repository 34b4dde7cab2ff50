package example;

import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.opentelemetry.api.trace.Span;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An order waits for its payment between two steps, each of which returns the trace that it sees. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public record Orders(Session akkord) {

    @PostMapping("/order")
    void order() {
        akkord.submit("order", Task.call(Orders::fulfil));
    }

    @PostMapping("/pay")
    String pay() {
        akkord.signal(new GraphId("order"), "paid", true);
        return akkord.attach("order", String.class).await();
    }

    static String fulfil() {
        Session own = Session.current();
        String reserved = own.compute(Task.call(Orders::reserve).impure());
        own.compute(Task.awaiting("paid", Boolean.class));
        return reserved + " " + own.submit("shipment", Task.call(Orders::ship)).await();
    }

    static String reserve() {
        return Span.current().getSpanContext().getTraceId();
    }

    static String ship() {
        return Span.current().getSpanContext().getTraceId();
    }

    public static void main(String[] args) {
        SpringApplication.run(Orders.class, args);
    }
}
