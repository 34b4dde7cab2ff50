package io.akkord.samples.orders;

import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.drill.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * Submits the orders in waves. Each wave also approves, rejects or cancels the orders of the wave before, so that these have waited
 * through a kill or a deploy. The kill or the deploy comes when half of a wave's requests are done.
 */
final class OrdersDrill implements AutoCloseable {

    private static final int WORKERS = 2;
    static final int CLIENT_THREADS = 8;

    /** If no order has ended for so long, the rest count as stranded. */
    static final Duration STANDSTILL = Duration.ofMinutes(3);

    private final Path ledger;
    private final Deadline deadline;
    private final Terminal terminal;
    private final ProcessCluster cluster;
    private final Session session;
    private final Releases releases;
    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENT_THREADS);

    /** @param journal the settings that lead to the database */
    OrdersDrill(Path directory, Path journal, Deadline deadline, Terminal terminal) throws Exception {

        this.deadline = deadline;
        this.terminal = terminal;
        this.ledger = Files.createFile(directory.resolve("ledger.txt")).toAbsolutePath();

        this.cluster = ProcessCluster.start(Releases.prepare(ProcessCluster.Plan.of(directory, 0)
                .withCoordinators(1, journal)
                .withSlots(4)
                .withAllow()));
        this.releases = new Releases(cluster, directory);
        this.session = cluster.connect();
    }

    Verdict run(int count, int kills, int deploys) throws Exception {

        cluster.addWorkers(WORKERS);
        int waves = kills + deploys + 1;
        List<Order> before = List.of();
        for (int wave = 0, deployed = 0; wave < waves; wave++) {
            List<Order> orders = IntStream.range(
                            (int) ((long) wave * count / waves), (int) ((wave + 1L) * count / waves))
                    .mapToObj(Order::new)
                    .toList();
            List<CompletableFuture<Void>> requests = send(orders, before);
            if (wave > 0) {
                awaitAll(requests.subList(0, requests.size() / 2));
                if (wave * deploys / (waves - 1) > deployed) {
                    deployed++;
                    deploy();
                } else {
                    kill(wave - deployed - 1);
                }
            }
            awaitAll(requests);
            before = orders;
        }
        awaitAll(send(List.of(), before));
        return Verdict.of(results(count), Files.readAllLines(ledger));
    }

    private List<CompletableFuture<Void>> send(List<Order> placed, List<Order> settled) {
        Release present = releases.present();
        List<CompletableFuture<Void>> requests = new ArrayList<>();
        for (int i = 0; i < Math.max(placed.size(), settled.size()); i++) {
            placed.stream()
                    .skip(i)
                    .findFirst()
                    .ifPresent(order -> requests.add(CompletableFuture.runAsync(
                            () -> session.submit(order.name(), present.workflowOf(order, ledger)), clients)));
            settled.stream()
                    .skip(i)
                    .findFirst()
                    .ifPresent(
                            order -> requests.add(CompletableFuture.runAsync(() -> settle(session, order), clients)));
        }
        return requests;
    }

    /** The result of an order, or what it has ended with instead. */
    static CompletableFuture<String> outcome(GraphHandle<?> graph) {
        return graph.result()
                .thenApply(String::valueOf)
                .exceptionally(error ->
                        Results.causeOf(error) instanceof GraphCancelledException ? "cancelled" : error.toString())
                .toCompletableFuture();
    }

    /** Approves, rejects or cancels an order, if that is its fate. */
    static void settle(Session session, Order order) {
        if (order.isSignalled()) {
            session.signal(order.name(), "approved", order.fate() == Order.Fate.APPROVED, "the answer");
        } else if (order.fate() == Order.Fate.CANCELLED) {
            Results.await(session.attach(order.name()).cancel("the customer has changed their mind"));
        }
    }

    private void awaitAll(List<CompletableFuture<Void>> requests) throws Exception {
        deadline.within(CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new)));
    }

    private void kill(int number) {
        say("killing " + (number % 2 == 0 ? "a worker" : "the coordinator"));
        if (number % 2 == 0) {
            cluster.relaunchWorker(number / 2 % WORKERS);
        } else {
            cluster.restartCoordinator();
        }
    }

    /** One worker after the other, so that both versions run side by side for a while. */
    private void deploy() throws Exception {
        say("deploying " + releases.installNext());
        for (int worker = 0; worker < WORKERS; worker++) {
            cluster.workers().get(worker).stop();
            cluster.relaunchWorker(worker);
            cluster.workers().get(worker).awaitReady();
        }
    }

    private Map<Order, String> results(int count) throws Exception {
        Map<Order, String> results = new HashMap<>();
        Duration patience = STANDSTILL;
        for (int number = 0; number < count; number++) {
            Order order = new Order(number);
            GraphHandle<String> graph = session.attach(order.name(), String.class);
            CompletableFuture<String> result = outcome(graph);
            if (Results.awaitAny(List.of(result), patience)) {
                results.put(order, deadline.within(result));
            } else {
                patience = Duration.ofSeconds(1);
                results.put(
                        order,
                        Verdict.OPEN + Results.await(graph.status()).message().orElse(""));
            }
        }
        results.forEach((order, result) -> {
            if (!result.equals(order.fate().result)) {
                terminal.error(order.name() + " should be " + order.fate().result + ", and is " + result);
            }
        });
        return results;
    }

    private void say(String text) {
        terminal.say(String.format(Locale.ROOT, "%5.0f s  %s", deadline.seconds(), text));
    }

    @Override
    public void close() {
        clients.shutdownNow();
        try (cluster) {
            session.close();
        }
    }
}
