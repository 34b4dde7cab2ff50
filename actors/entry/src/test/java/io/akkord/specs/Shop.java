package io.akkord.specs;

import io.akkord.api.Task;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/** The graphs of the specifications. They are written in Java, as a user's graphs would be. */
public final class Shop {

    private static final ConcurrentMap<String, Integer> LOOKUPS = new ConcurrentHashMap<>();

    /** Has a permit for each customer who is being served. */
    public static final Semaphore AT_COUNTER = new Semaphore(0);

    private Shop() {}

    /** Adds the squares of the numbers from 1 to {@code count}, with one task for each square. */
    public static Task<Integer> sumOfSquares(int count) {
        List<Task<Integer>> squares = IntStream.rangeClosed(1, count)
                .mapToObj(number -> Task.call(Shop::square, number))
                .toList();
        return Task.reduce(squares, 4, Integer::sum);
    }

    /** Looks up a price of 100 in the task "price", waits for the signal "discount", and subtracts its value. */
    public static Task<Integer> order(String item) {
        Task<Integer> price = Task.call(Shop::price, item).withKey("price").checkpointed();
        return Task.combine(Shop::subtract, price, Task.awaiting("discount", Integer.class));
    }

    /** Serves a customer, which occupies a slot until the graph is cancelled. */
    public static Task<Void> counter() {
        return Task.run(Shop::serve);
    }

    /** Returns how often the price of an item was looked up in this JVM. */
    public static int lookups(String item) {
        return LOOKUPS.getOrDefault(item, 0);
    }

    public static void serve() throws InterruptedException {
        AT_COUNTER.release();
        new CountDownLatch(1).await();
    }

    public static int square(int number) {
        return number * number;
    }

    public static int price(String item) {
        LOOKUPS.merge(item, 1, Integer::sum);
        return 100;
    }

    public static int subtract(int price, int discount) {
        return price - discount;
    }
}
