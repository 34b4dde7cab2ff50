package example;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.concurrent.CountDownLatch;

/** Waits for a task that never ends. */
public class Waiting {

    static int forEver() throws InterruptedException {
        System.out.println("running");
        new CountDownLatch(1).await();
        return 0;
    }

    public static void main(String[] arguments) {
        try (Session akkord = Akkord.local()) {
            akkord.compute(Task.call(Waiting::forEver));
        }
    }
}
