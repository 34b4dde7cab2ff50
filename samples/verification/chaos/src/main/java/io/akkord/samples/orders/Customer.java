package io.akkord.samples.orders;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.ClusterAccess;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Sees one order through, whatever happens to the cluster. It sends each signal twice under one idempotency key. When the order has
 * ended, it has the history pruned and submits the order again, which must give the same result and run nothing.
 */
final class Customer implements Callable<Boolean> {
    /** The name of the workflow that counts a signal for each order. */
    static final String TALLY = "tally";

    private static final Duration THINKING = Duration.ofSeconds(1);

    /** A timer that is set while the clock is years ahead is not due when the clock is back. */
    private static final Duration LONGEST_EXPIRY = Duration.ofSeconds(20);

    private final ClusterAccess cluster;
    private final Order order;
    private final Task<?> workflow;
    private final boolean clocksJump;
    private final boolean isRestored;
    private final Patience patience = new Patience();

    private volatile String result = Verdict.OPEN + "not submitted";
    private volatile boolean isCounted;
    private boolean wasRejected;

    Customer(ClusterAccess cluster, Order order, Task<?> workflow, boolean clocksJump) {
        this(cluster, order, workflow, clocksJump, false);
    }

    private Customer(ClusterAccess cluster, Order order, Task<?> workflow, boolean clocksJump, boolean isRestored) {
        this.isRestored = isRestored;
        this.cluster = cluster;
        this.order = order;
        this.workflow = workflow;
        this.clocksJump = clocksJump;
    }

    Order order() {
        return order;
    }

    /** Returns a customer who sees the same order through on a restored cluster. */
    Customer of(ClusterAccess other) {
        return new Customer(other, order, workflow, clocksJump, true);
    }

    /** The number that it signals to the tally, which is positive. */
    int sold() {
        return order.number() + 1;
    }

    /** Whether the tally has acknowledged its signal. */
    boolean isCounted() {
        return isCounted;
    }

    /** Describes the violation if the tally has acknowledged the signal, but the ledger lacks it. */
    Optional<String> unbookedSignal(Map<String, Map<String, Set<String>>> tokens) {
        return isCounted && !tokens.getOrDefault(TALLY, Map.of()).containsKey("sold-" + sold())
                ? Optional.of("the tally has not booked the acknowledged signal of " + order.name())
                : Optional.empty();
    }

    String result() {
        return result.startsWith(Verdict.OPEN) ? result + " " + patience.lastTrouble() : result;
    }

    @Override
    public Boolean call() throws InterruptedException {
        Session session = cluster.session();
        GraphHandle<?> graph = patience.ask(() -> session.submit(order.name(), workflow));
        TimeUnit.MILLISECONDS.sleep(THINKING.toMillis());
        // A backup may have only the name of a finished order, which no longer knows the keys of its signals.
        boolean isSettled = isRestored
                && patience.ask(() -> Results.await(graph.status())).state().isFinal();
        for (int time = 0; time < 2; time++) {
            if (!isSettled) {
                patience.tell(() -> OrdersDrill.settle(session, order));
            }
            patience.tell(() -> session.signal(TALLY, "sold", sold(), order.name()));
            isCounted = true;
        }
        String first = outcome(graph);
        result = Verdict.OPEN + "it has ended as " + first + ", and is being submitted again";
        patience.tell(() -> cluster.admin().prune(graph.id(), true));
        String again = outcome(patience.ask(() -> session.submit(order.name(), workflow)));
        result = first.equals(again) ? first : first + ", and " + again + " when it was submitted again";
        return true;
    }

    private String outcome(GraphHandle<?> graph) throws InterruptedException {
        long since = System.nanoTime();
        GraphStatus status = patience.ask(() -> Results.await(graph.status()));
        while (!status.state().isFinal()) {
            result = Verdict.OPEN + status.message().orElse("");
            if (clocksJump
                    && order.fate() == Order.Fate.EXPIRED
                    && System.nanoTime() - since > LONGEST_EXPIRY.toNanos()) {
                reject();
            }
            patience.pause();
            status = patience.ask(() -> Results.await(graph.status()));
        }
        if (status.state() != GraphStatus.State.COMPLETED) {
            return status.state() == GraphStatus.State.CANCELLED
                    ? "cancelled"
                    : "failed: " + status.message().orElse("");
        }
        String value = String.valueOf(patience.<Object>ask(graph::await));
        return wasRejected && value.equals(Order.Fate.REJECTED.result) ? order.fate().result : value;
    }

    /** A rejected order takes the same steps as one that expires. */
    private void reject() {
        wasRejected = true;
        try {
            cluster.session().signal(order.name(), "approved", false, "the answer");
        } catch (AkkordException endedOrAway) {
            // Its status says which, and the signal is sent again if it is still open.
        }
    }
}
