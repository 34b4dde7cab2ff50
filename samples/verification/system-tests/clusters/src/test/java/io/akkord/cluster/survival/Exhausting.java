package io.akkord.cluster.survival;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.Workflow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;

/** An application whose task fills the heap in each round while an order is open, and whose common pool is blocked. */
final class Exhausting {

    private static final AtomicInteger PAYMENTS = new AtomicInteger();

    private Exhausting() {}

    @Step("exhausting-pay")
    static int pay(int amount) {
        PAYMENTS.incrementAndGet();
        return amount;
    }

    @Workflow("exhausting-order")
    static int order(int amount) {
        Session own = Session.current();
        return own.compute(Task.call(Exhausting::pay, amount)) + own.compute(Task.awaiting("tip", Integer.class));
    }

    static int fillHeap() {
        List<byte[]> rows = new ArrayList<>();
        while (true) {
            rows.add(new byte[2000]);
        }
    }

    static boolean hang() throws InterruptedException {
        new CountDownLatch(1).await();
        return true;
    }

    static void main(String[] arguments) {
        for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
            var _ = ForkJoinPool.commonPool().submit(Exhausting::hang);
        }
        try (Session akkord = Akkord.local(LocalOptions.DEFAULT.withDirectory(Path.of(arguments[0])))) {
            int right = 0;
            for (int round = 1; round <= Integer.parseInt(arguments[1]); round++) {
                GraphHandle<Integer> order = akkord.submit("order-" + round, Task.call(Exhausting::order, round));
                boolean hasFailed =
                        failureOf(akkord, Task.call(Exhausting::fillHeap)).contains("OutOfMemoryError");
                akkord.signal("order-" + round, "tip", 1);
                right += hasFailed && order.await() == round + 1 ? 1 : 0;
            }
            System.out.println(right + " right, " + PAYMENTS + " paid");
            System.out.println(failureOf(akkord, Task.call(Exhausting::hang).withDeadline(Duration.ofMillis(200))));
        }
    }

    private static String failureOf(Session akkord, Task<?> task) {
        try {
            return "returned " + akkord.compute(task);
        } catch (TaskFailedException e) {
            return String.valueOf(e.getCause());
        }
    }
}
