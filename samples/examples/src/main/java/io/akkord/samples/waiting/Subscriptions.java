package io.akkord.samples.waiting;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import java.time.Duration;
import org.springframework.stereotype.Service;

/** A Spring service whose steps are methods of beans. A subscription is charged every 30 days until it is cancelled. */
@Service
public class Subscriptions {
    /** The application's bean for its payment provider, which may be {@code @Transactional}. */
    public interface Payments {
        String charge(String customer, int cents, String idempotencyKey);
    }

    private final Session akkord;
    private final Payments payments;

    public Subscriptions(Session akkord, Payments payments) {
        this.akkord = akkord;
        this.payments = payments;
    }

    /** The result is the number of months that were paid. */
    public GraphHandle<Integer> subscribe(String customer) {
        return akkord.submit("subscription-" + customer, Task.call(this::run, customer));
    }

    public void cancel(String customer) {
        akkord.signal("subscription-" + customer, "cancelled", true);
    }

    @Workflow("subscription")
    int run(String customer) {
        int months = 0;
        do {
            akkord.compute(Task.call(this::charge, customer));
            months++;
        } while (akkord.compute(Task.awaiting("cancelled", Boolean.class, Duration.ofDays(30)))
                .isEmpty());
        return months;
    }

    @Step("charge-subscription")
    String charge(String customer) {
        return payments.charge(customer, 990, EffectToken.current().text());
    }
}
