package io.akkord.samples.together;

import io.akkord.api.Coordination;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.time.Duration;

/** Asks a service that bears five callers, and fifty calls a second; numbers invoices under a lock. */
public final class Invoices {

    private Invoices() {}

    public static String lookUp(int customer) {
        return "customer " + customer;
    }

    public static String number(String address) {
        Coordination shared = Session.current().coordination();
        return shared.lock("invoices").call(Duration.ofMinutes(1), fence -> {
            var last = shared.variable("last-invoice", Integer.class).under(fence);
            int next = last.get().orElse(0) + 1;
            last.set(next);
            return next + ": " + address;
        });
    }

    public static Task<String> invoice(int customer) {
        return Task.call(Invoices::lookUp, customer)
                .withLimit("crm-api", 5)
                .withRate("crm-api", 50, Duration.ofSeconds(1))
                .map(Invoices::number)
                .impure();
    }
}
