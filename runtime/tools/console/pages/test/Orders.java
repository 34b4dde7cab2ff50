import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.file.JsonFiles;
import io.akkord.table.Tables;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;

/** The work of a shop: many workflows that wait, one that retries, a task that never ends, a stream and a query. */
public class Orders {

    record Order(String customer, long cents) {}

    record Receipt(Order order, String approvedBy, long payment) {}

    /** It fails until the file exists. */
    static long charge(Order order, String bank) throws ConnectException {
        System.out.println("Charging " + order.cents() + " cents to " + order.customer());
        if (!Files.exists(Path.of(bank))) {
            throw new ConnectException("the bank does not answer for " + order.customer());
        }
        return 9_007_199_254_740_993L;
    }

    static Receipt fulfil(Order order, String bank) {
        RetryPolicy hourly = new RetryPolicy(24, Duration.ofHours(1), 1, Duration.ofHours(1));
        long payment = Session.current().compute(Task.call(Orders::charge, order, bank).withRetry(hourly));
        return new Receipt(order, Session.current().compute(Task.awaiting("approval", String.class)), payment);
    }

    static boolean export() throws InterruptedException {
        System.out.println("Exporting the catalogue");
        new CountDownLatch(1).await();
        return true;
    }

    static void submit(Session akkord, Path folder, int waiting) throws IOException {
        new ForkJoinPool(16)
                .submit(() -> IntStream.range(0, waiting)
                        .parallel()
                        .forEach(i -> akkord.submit("order-" + i, Task.awaiting("approval", String.class))))
                .join();
        Streams.in(akkord)
                .ticks(Duration.ofMillis(20))
                .map(Instant::toEpochMilli)
                .start("clicks", JsonFiles.in(folder + "/clicks"), StreamOptions.DEFAULT.every(Duration.ofSeconds(2)));
        Files.writeString(Path.of("sales.csv"), "shop,cents\n" + "a,1\nb,2\nc,3\n".repeat(400));
        Tables.in(akkord)
                .withPartitionBytes(2_000)
                .sql("select shop, sum(cents) as revenue\nfrom 'sales.csv'\ngroup by shop")
                .rows();
        akkord.submit("nightly-export", Task.call(Orders::export));
        akkord.submit("order-of-ada", Task.call(Orders::fulfil, new Order(Readings.ODD + "ada", 1999), "bank"));
    }
}
