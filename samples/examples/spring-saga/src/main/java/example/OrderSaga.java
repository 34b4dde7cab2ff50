package example;

import io.akkord.api.RetryPolicy;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.Workflow;
import java.time.Duration;
import org.springframework.stereotype.Service;

/** Reserves the goods, waits for approval and charges, or else releases the goods. */
@Service
public class OrderSaga {

    private static final RetryPolicy RETRY = RetryPolicy.tries(5).except(IllegalArgumentException.class);

    private final Session akkord;
    private final Shop shop;

    public OrderSaga(Session akkord, Shop shop) {
        this.akkord = akkord;
        this.shop = shop;
    }

    @Workflow("order")
    public String run(String order, int cents) {
        try {
            return Saga.run(saga -> place(saga, order, cents));
        } catch (TaskFailedException e) {
            return "released";
        }
    }

    private String place(Saga saga, String order, int cents) {
        saga.step(Task.call(shop::reserve, order).withRetry(RETRY), Task.call(shop::release, order));
        var approval = Task.awaiting("approved", Boolean.class, Duration.ofDays(3));
        if (!akkord.compute(approval).orElse(false)) {
            saga.undo();
            return "released";
        }
        saga.step(Task.call(shop::charge, order, cents).withRetry(RETRY), Task.call(shop::refund, order));
        return "paid";
    }
}
