package example;

import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.time.Duration;
import org.springframework.stereotype.Service;

/** Reserves the goods, waits for approval and charges, or else releases the goods. */
@Service
public class OrderSaga {

    private final Session akkord;
    private final Shop shop;

    public OrderSaga(Session akkord, Shop shop) {
        this.akkord = akkord;
        this.shop = shop;
    }

    public String run(String order, int cents) {
        step(Task.call(shop::reserve, order));
        boolean paid = false;
        try {
            paid = isApproved() && pay(order, cents);
        } finally {
            if (!paid) {
                step(Task.call(shop::release, order));
            }
        }
        return paid ? "paid" : "released";
    }

    private boolean isApproved() {
        var approval = Task.awaiting("approved", Boolean.class, Duration.ofDays(3));
        return akkord.compute(approval).orElse(false);
    }

    private boolean pay(String order, int cents) {
        try {
            step(Task.call(shop::charge, order, cents));
            return true;
        } catch (TaskFailedException e) {
            return false;
        }
    }

    private void step(Task<String> call) {
        RetryPolicy retry = RetryPolicy.tries(5).except(IllegalArgumentException.class);
        akkord.compute(call.effect().withRetry(retry));
    }
}
