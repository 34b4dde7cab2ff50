package io.akkord.samples.sweep;

import io.akkord.Sweep;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A saga that books five things or none, and the sweep that tests it. */
public final class Holiday {
    private static final String NAME = "holiday-1";
    private static final List<String> ITEMS = List.of("flight", "hotel", "car", "insurance", "payment");
    private static final RetryPolicy PATIENT = new RetryPolicy(10, Duration.ofSeconds(1), 2, Duration.ofSeconds(30));

    private Holiday() {}

    public static Sweep<Providers> sweep(boolean withBug) {
        return Sweep.of(
                () -> new Providers(withBug),
                (session, providers) ->
                        session.compute(NAME, Task.call(() -> book(providers)).impure()),
                Holiday::check);
    }

    /** A step that has failed may have happened all the same, so it is noted before it runs. */
    static String book(Providers providers) {
        Deque<String> attempted = new ArrayDeque<>();
        try {
            for (String item : ITEMS) {
                attempted.push(item);
                step(item.equals("payment") ? Task.call(providers::charge) : Task.call(providers::book, item));
            }
            return "booked";
        } catch (TaskFailedException | GraphCancelledException e) {
            attempted.forEach(item -> step(Task.call(providers::release, item)));
            throw e;
        }
    }

    private static void step(Task<?> task) {
        Session.current().compute(task.effect().withRetry(PATIENT));
    }

    /** A cancellation may come too late to undo a holiday that is fully booked. */
    private static void check(Session session, Providers providers) {
        List<String> booked = providers.booked();
        if (!booked.isEmpty() && !booked.equals(ITEMS)) {
            throw new AssertionError(
                    "each of the five items must be booked once, or none at all, but the providers have " + booked);
        }
    }
}
