package io.akkord.samples.orders;

import io.akkord.samples.drill.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends orders to equal replicas of a service, and replaces each replica twice: first by a rolling deploy, and then after a kill.
 * Each wave of orders also answers those of the wave before, and a replica ends when half of the wave's requests are done.
 */
public final class ReplicasDrill implements AutoCloseable {

    /** What the service says about an order that has no workflow. */
    static final String UNKNOWN = "unknown";

    private static final Set<Order.Fate> FATES =
            EnumSet.of(Order.Fate.APPROVED, Order.Fate.REJECTED, Order.Fate.DECLINED);

    /**
     * What the ledger and the service say in the end.
     *
     * @param workflows the orders that have a workflow or have run a step
     * @param lost the acknowledged orders that have no workflow, or whose acknowledged answer has not arrived
     * @param wrong the orders with another result or other steps than they should have, and the requests that were refused
     */
    public record Findings(Set<String> workflows, int executions, int lost, int chargedTwice, int stranded, int wrong) {

        public boolean isClean() {
            return lost + chargedTwice + stranded + wrong == 0;
        }
    }

    private final Path ledger;
    private final Deadline deadline;
    private final Consumer<String> log;
    private final ReplicaSet replicas;
    private final AtomicInteger refusals = new AtomicInteger();
    private final ExecutorService clients = Executors.newFixedThreadPool(OrdersDrill.CLIENT_THREADS);

    /** @param program returns a new Java command that runs a replica */
    public ReplicasDrill(Path directory, Supplier<ProcessBuilder> program, Deadline deadline, Consumer<String> log)
            throws IOException {
        this.ledger = Files.createFile(directory.resolve("ledger.txt")).toAbsolutePath();
        this.deadline = deadline;
        this.log = log;
        this.replicas = new ReplicaSet(directory, () -> withLedger(program.get()), deadline);
    }

    private ProcessBuilder withLedger(ProcessBuilder program) {
        program.command().add(1, "-Dshop.ledger=" + ledger);
        return program;
    }

    /** @param rollsBack whether the service is asked to roll back a third of its transactions */
    public Findings run(int count, int size, boolean rollsBack) throws Exception {
        List<Order> orders = IntStream.iterate(0, number -> number + 1)
                .mapToObj(Order::new)
                .filter(order -> FATES.contains(order.fate()))
                .limit(count)
                .toList();
        replicas.add(size);
        say("the replicas are up");
        int waves = 2 * size + 1;
        List<Order> before = List.of();
        for (int wave = 0; wave < waves; wave++) {
            List<Order> placed =
                    orders.subList((int) ((long) wave * count / waves), (int) ((wave + 1L) * count / waves));
            boolean kills = wave > size;
            replicas.add(wave > 0 && !kills ? 1 : 0);
            List<Future<?>> requests = send(placed, before, rollsBack);
            if (wave > 0) {
                awaitAll(requests.subList(0, requests.size() / 2));
                say(replicas.removeOldest(kills));
                replicas.add(kills ? 1 : 0);
            }
            awaitAll(requests);
            before = placed.stream()
                    .filter(order -> order.isSignalled() && isCommitted(order, rollsBack))
                    .toList();
        }
        awaitAll(send(List.of(), before, rollsBack));
        say("all requests are acknowledged");
        awaitSteps(orders.stream()
                .filter(order -> isCommitted(order, rollsBack))
                .mapToInt(order -> order.fate().steps.size())
                .sum());
        return judge(orders, rollsBack);
    }

    private static boolean isCommitted(Order order, boolean rollsBack) {
        return !rollsBack || order.number() % 3 != 0;
    }

    private List<Future<?>> send(List<Order> placed, List<Order> answered, boolean rollsBack) {
        List<Future<?>> requests = new ArrayList<>();
        for (int i = 0; i < Math.max(placed.size(), answered.size()); i++) {
            if (i < placed.size()) {
                Order order = placed.get(i);
                requests.add(clients.submit(
                        () -> put(order.name() + "?covered=" + order.isSignalled(), !isCommitted(order, rollsBack))));
            }
            if (i < answered.size()) {
                Order order = answered.get(i);
                requests.add(clients.submit(() -> answer(order, rollsBack)));
            }
        }
        return requests;
    }

    /** Every other answer follows the opposite one, which is rolled back. */
    private String answer(Order order, boolean rollsBack) throws Exception {
        String request = order.name() + "/approval?approved=";
        boolean approves = order.fate() == Order.Fate.APPROVED;
        if (rollsBack && order.number() % 2 == 0) {
            put(request + !approves, true);
        }
        return put(request + approves, false);
    }

    private String put(String request, boolean rollsBack) throws Exception {
        String refusal = replicas.ask("PUT", request + "&rollBack=" + rollsBack);
        if (!refusal.isEmpty()) {
            refusals.incrementAndGet();
            say(request + " was refused: " + refusal);
        }
        return refusal;
    }

    private static void awaitAll(List<Future<?>> requests) throws Exception {
        for (Future<?> request : requests) {
            request.get();
        }
    }

    /** Watches only the ledger, because a question about a workflow would wake one that the cluster has forgotten. */
    private void awaitSteps(int expected) throws Exception {
        int done = 0;
        for (double progress = deadline.seconds(); done < expected && isPatientSince(progress); ) {
            deadline.pause(500);
            int now = (int) Files.readAllLines(ledger).stream().distinct().count();
            progress = now > done ? deadline.seconds() : progress;
            done = now;
        }
    }

    private boolean isPatientSince(double seconds) {
        return deadline.seconds() - seconds < OrdersDrill.STANDSTILL.toSeconds();
    }

    private Findings judge(List<Order> orders, boolean rollsBack) throws Exception {
        Map<String, Map<String, Set<String>>> unasked = Verdict.tokensIn(Files.readAllLines(ledger));
        Set<String> workflows = new TreeSet<>(unasked.keySet());
        Map<Order, String> results = new HashMap<>();
        int lost = 0;
        double since = deadline.seconds();
        for (Order order : orders) {
            String result =
                    resultOf(order, unasked.getOrDefault(order.name(), Map.of()).keySet(), since);
            String expected = isCommitted(order, rollsBack) ? order.fate().result : UNKNOWN;
            if (!result.equals(expected)) {
                say(order.name() + " should be " + expected + ", and is " + result);
            }
            if (!result.equals(UNKNOWN)) {
                workflows.add(order.name());
                results.put(order, result);
            } else if (!expected.equals(UNKNOWN)) {
                lost++;
            }
        }
        Verdict verdict = Verdict.of(results, Files.readAllLines(ledger));
        return new Findings(
                workflows,
                verdict.executions(),
                lost + verdict.lostSignals(),
                verdict.chargedTwice(),
                verdict.stranded(),
                verdict.wrong() + refusals.get());
    }

    /** @param steps those that had run before anybody asked for the order */
    private String resultOf(Order order, Set<String> steps, double since) throws Exception {
        String result = replicas.ask("GET", order.name());
        while (result.startsWith(Verdict.OPEN) && isPatientSince(since)) {
            deadline.pause(300);
            result = replicas.ask("GET", order.name());
        }
        return result.equals(order.fate().result) && !steps.containsAll(order.fate().steps)
                ? Verdict.OPEN + "it stood still until it was asked for"
                : result;
    }

    private void say(String text) {
        log.accept(String.format(Locale.ROOT, "%5.0f s  %s", deadline.seconds(), text));
    }

    @Override
    public void close() {
        clients.shutdownNow();
        replicas.close();
    }
}
