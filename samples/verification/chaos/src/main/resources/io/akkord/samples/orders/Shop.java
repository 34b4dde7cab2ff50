package shop;

import java.time.Instant;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.EffectToken;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;

/** An order as a saga with an approval and a child, written in both styles. Each deploy edits this source and compiles it. */
public final class Shop {

    public record Order(String name, String ledger, boolean isCovered, Duration patience) {}

    public static final class Declined extends Exception {
        private static final long serialVersionUID = 1L;
        private final int code;

        public Declined(int code) {
            super("the card was declined");
            this.code = code;
        }
    }

    private Shop() {}

    public static String banner() {
        return "Open on weekdays";
    }

    /** The workflow of an order. */
    public static Task<String> of(String name, String ledger, boolean isCovered, Duration patience, boolean asMethod) {
        Order order = new Order(name, ledger, isCovered, patience);
        return asMethod ? Task.call(Shop::stepByStep, order).impure() : asTasks(order);
    }

    /** Books each number that is signalled as "sold", until a negative one comes. Its waits often time out, and it regularly continues as new. */
    public static Task<String> tally(String name, String ledger) {
        return Task.call(Shop::count, account(name, ledger)).impure();
    }

    public static String count(Order tally) {
        Session own = Session.current();
        Task<Integer> next = Task.awaiting("sold", Integer.class).within(Duration.ofSeconds(3)).recover(WaitTimeoutException.class, late -> Task.literal(0));
        for (int sold = own.compute(next); sold >= 0; sold = own.compute(next)) {
            if (sold > 0) {
                own.compute(Task.call(Shop::bookAt, tally, "sold-" + sold, own.now()).effect());
            }
            if (sold > 0 && sold % 100 == 0) {
                return own.continueAsNew(tally(tally.name(), tally.ledger()));
            }
        }
        return "counted";
    }

    /** A result for other graphs to share. */
    public static Task<String> prices(String name, String ledger) {
        return step(account(name, ledger), "prices");
    }

    /** One run of a schedule, which reads the shared result. */
    public static Task<String> report(String name, String ledger, Task<String> prices, Task<Instant> due) {
        Order report = account(name, ledger);
        return Task.flatMap((shared, time) -> step(report, shared + "-" + time), prices, due);
    }

    private static Order account(String name, String ledger) {
        return new Order(name, ledger, true, Duration.ZERO);
    }

    /** The time only has to be the same in a replay. */
    public static String bookAt(Order order, String step, Instant time) throws IOException, Declined {
        return book(order, step);
    }

    private static Task<String> asTasks(Order order) {
        return step(order, "reserve").flatMap(reserved -> pay(order)).onCancel(() -> step(order, "release"));
    }

    private static Task<String> pay(Order order) {
        return charge(order)
                .flatMap(charged -> approval(order))
                .flatMap(answer -> answer.orElse(false)
                        ? Task.call(Shop::ship, order).impure()
                        : step(order, "refund").flatMap(refunded -> release(order, outcome(answer))))
                .onCancel(() -> step(order, "refund"))
                .recover(Declined.class, declined -> release(order, "declined " + declined.code));
    }

    private static Task<String> release(Order order, String outcome) {
        return step(order, "release").map(released -> outcome);
    }

    public static String stepByStep(Order order) {
        Session own = Session.current();
        own.compute(step(order, "reserve"));
        boolean charged = false;
        boolean shipped = false;
        try {
            own.compute(charge(order));
            charged = true;
            Optional<Boolean> answer = own.compute(approval(order));
            shipped = answer.orElse(false);
            return shipped ? ship(order) : outcome(answer);
        } catch (TaskFailedException failed) {
            if (failed.getCause() instanceof Declined declined) {
                return "declined " + declined.code;
            }
            throw failed;
        } finally {
            if (charged && !shipped) {
                own.compute(step(order, "refund"));
            }
            if (!shipped) {
                own.compute(step(order, "release"));
            }
        }
    }

    /** Starts the child graph and waits for it. */
    public static String ship(Order order) {
        Session.current().compute(order.name() + ".shipment", step(order, "ship"));
        return "shipped";
    }

    private static Task<Optional<Boolean>> approval(Order order) {
        return Task.awaiting("approved", Boolean.class, order.patience());
    }

    private static String outcome(Optional<Boolean> answer) {
        return answer.isPresent() ? "rejected" : "expired";
    }

    private static Task<String> charge(Order order) {
        return step(order, "charge").withRetry(RetryPolicy.tries(3).on(IOException.class));
    }

    private static Task<String> step(Order order, String step) {
        return Task.call(Shop::book, order, step).effect();
    }

    /** The outside world: one line for each execution, with its token. */
    public static String book(Order order, String step) throws IOException, Declined {
        if (step.equals("charge") && !order.isCovered()) {
            throw new Declined(51);
        }
        String line = order.name() + " " + step + " " + EffectToken.current().text() + "\n";
        Files.writeString(Path.of(order.ledger()), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return step;
    }
}
