package example;

import io.akkord.Akkord;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;

/** Sends a signal that its graph never reads, which the runtime reports with a warning. */
public final class UnreadSignal {

    public static void main(String[] arguments) {
        try (Session akkord = Akkord.local()) {
            GraphHandle<Boolean> order = akkord.submit("order", Task.awaiting("approved", Boolean.class));
            akkord.signal("order", "aproved", false);
            akkord.signal("order", "approved", true);
            order.await();
        }
    }
}
