package io.akkord.samples.orders;

import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.ClusterAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workflows of a chaos run: a stream of orders, a method that counts a signal for each of them, and a schedule whose runs read a
 * shared result. Every effect writes its token into one ledger. Not safe for use by several threads.
 */
public final class OrderStream implements AutoCloseable {
    /**
     * What the ledger and the results say.
     *
     * @param violations for people; empty if all is as promised
     */
    public record Findings(int orders, int scheduledRuns, int chargedTwice, int lostSignals, List<String> violations) {}

    private static final int ORDERS_AT_A_TIME = 4;
    private static final String REPORT = "report";
    private static final String PRICES = "prices";

    private final ClusterAccess cluster;
    private final Releases releases;
    private final Path ledger;
    private final boolean clocksJump;
    private final Patience patience = new Patience();
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private final Map<Customer, Future<Boolean>> customers = new LinkedHashMap<>();
    private final Future<Boolean> opening;
    private @Nullable Future<Boolean> closing;
    private volatile String awaited = "none";

    /** Starts the workflows that last for the whole run. */
    public OrderStream(ClusterAccess cluster, Releases releases, Path directory, boolean clocksJump) {
        this.cluster = cluster;
        this.releases = releases;
        this.ledger = directory.resolve("ledger.txt").toAbsolutePath();
        this.clocksJump = clocksJump;
        Release first = releases.present();
        this.opening = clients.submit(() -> open(first));
    }

    private boolean open(Release release) throws InterruptedException {
        Session session = cluster.session();
        String book = ledger.toString();
        patience.ask(() -> session.submit(Customer.TALLY, release.task("tally", Customer.TALLY, book)));
        Task<?> prices = patience.ask(() -> session.publish(PRICES, release.task("prices", PRICES, book)));
        patience.ask(() -> session.schedule(
                REPORT, Schedule.every("*/5 * * * * *"), due -> release.task("report", REPORT, book, prices, due)));
        return true;
    }

    /** Whether the tally, the shared result and the schedule have been started, or have failed to start. */
    public boolean isOpen() {
        return opening.isDone();
    }

    /** Places an order, unless enough of them are under way. */
    public void keep() {
        if (isOpen()
                && customers.values().stream().filter(each -> !each.isDone()).count() < ORDERS_AT_A_TIME) {
            Order order = new Order(customers.size());
            Customer customer = new Customer(cluster, order, releases.present().workflowOf(order, ledger), clocksJump);
            customers.put(customer, clients.submit(customer));
        }
    }

    /** Ends the tally and the schedule once the orders have ended; whether everything has. */
    public boolean collect() {
        if (closing == null && opening.isDone() && customers.values().stream().allMatch(Future::isDone)) {
            closing = clients.submit(this::closeShop);
        }
        return closing != null && closing.isDone();
    }

    private boolean closeShop() throws InterruptedException {
        Session session = cluster.session();
        patience.ask(() -> Results.await(session.attach(REPORT).cancel("the run is over")));
        patience.tell(() -> session.signal(Customer.TALLY, "sold", -1, "the end"));
        awaitEnd(session.attach(Customer.TALLY));
        for (GraphStatus run :
                patience.ask(() -> Results.await(session.graphs(GraphFilter.ALL.withPrefix(REPORT + "."))))) {
            if (clocksJump && isInTheFuture(run)) {
                patience.ask(() -> Results.await(session.attach(run.id()).cancel("it is not due yet")));
            } else if (!run.state().isFinal()) {
                awaitEnd(session.attach(run.id()));
            }
        }
        return true;
    }

    /** A coordinator whose clock is ahead submits runs early, and they wait for their time. The names of runs sort by that time. */
    private static boolean isInTheFuture(GraphStatus run) {
        return run.id().value().compareTo(Schedule.runOf(REPORT, Instant.now()).value()) > 0;
    }

    private void awaitEnd(GraphHandle<?> graph) throws InterruptedException {
        while (true) {
            GraphStatus status = patience.ask(() -> Results.await(graph.status()));
            awaited = status.toString();
            if (status.state().isFinal()) {
                patience.ask(graph::await);
                return;
            }
            patience.pause();
        }
    }

    /** Returns the number of orders that have ended. */
    public long ended() {
        return customers.values().stream().filter(Future::isDone).count();
    }

    /** Returns the number of the oldest order that has not ended, which stays the same if that one is stuck. */
    public long oldestOpen() {
        return customers.values().stream().takeWhile(Future::isDone).count();
    }

    /** Notes what the cluster has acknowledged so far, which a backup that starts now must contain. */
    public RestoredOrders beforeBackup() {
        return new RestoredOrders(
                customers.keySet().stream().filter(Customer::isCounted).toList(),
                customers.entrySet().stream()
                        .filter(each -> !each.getValue().isDone())
                        .map(Map.Entry::getKey)
                        .toList(),
                ledger);
    }

    /** The names of the orders that have not ended, each followed by that of its child, which may not exist. */
    public List<String> openGraphs() {
        return customers.entrySet().stream()
                .filter(each -> !each.getValue().isDone())
                .map(each -> each.getKey().order().name())
                .flatMap(order -> Stream.of(order, order + ".shipment"))
                .toList();
    }

    /** Compares the results with the ledger. */
    public Findings judge() throws IOException, InterruptedException {
        List<String> lines = Files.exists(ledger) ? Files.readAllLines(ledger) : List.of();
        Map<String, Map<String, Set<String>>> tokens = Verdict.tokensIn(lines);
        Map<Order, String> results = new LinkedHashMap<>();
        customers.keySet().forEach(customer -> results.put(customer.order(), customer.result()));
        List<String> violations = new ArrayList<>(troubles());
        results.forEach((order, result) -> order.violation(result, tokens).ifPresent(violations::add));
        tokens.forEach((name, steps) -> steps.forEach((step, all) -> {
            if (all.size() > 1) {
                violations.add(name + " has run " + step + " under the tokens " + all);
            }
        }));
        List<String> uncounted = customers.keySet().stream()
                .flatMap(customer -> customer.unbookedSignal(tokens).stream())
                .toList();
        violations.addAll(uncounted);
        Verdict verdict = Verdict.of(results, lines);
        return new Findings(
                results.size(),
                tokens.getOrDefault(REPORT, Map.of()).size(),
                verdict.chargedTwice(),
                verdict.lostSignals() + uncounted.size(),
                violations);
    }

    /** What has kept a client from its end, other than an order that is still open. */
    private List<String> troubles() throws InterruptedException {
        List<String> troubles = new ArrayList<>();
        if (closing == null || !closing.isDone()) {
            troubles.add("the workflows have not all ended; the last status seen is " + awaited + ". "
                    + patience.lastTrouble());
        }
        for (Future<Boolean> client : Stream.concat(
                        Stream.concat(Stream.of(opening), Stream.ofNullable(closing)), customers.values().stream())
                .filter(Future::isDone)
                .toList()) {
            try {
                client.get();
            } catch (ExecutionException e) {
                troubles.add("a client has failed with " + e.getCause());
            }
        }
        return troubles;
    }

    @Override
    public void close() {
        clients.shutdownNow();
    }
}
