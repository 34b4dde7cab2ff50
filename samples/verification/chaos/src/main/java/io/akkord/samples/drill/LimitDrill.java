package io.akkord.samples.drill;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.support.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Clients whose tasks share one limit, while workers and the coordinator are killed in turn and the others go on. */
final class LimitDrill {

    /**
     * @param tasks of each client
     * @param kills of a worker, and as many of the coordinator
     */
    record Orders(int clients, int tasks, int limit, int millis, int kills, int workers) {}

    /** @param wrong clients whose results are not those of their tasks */
    record Outcome(int mostAtOnce, int calls, int killsWhileRunning, int wrong) {}

    private static final int POLL_MILLIS = 5;

    private final Orders orders;
    private final Deadline deadline;
    private final Terminal terminal;
    private final List<Session> clients = new ArrayList<>();

    LimitDrill(Orders orders, Deadline deadline, Terminal terminal) {
        this.orders = orders;
        this.deadline = deadline;
        this.terminal = terminal;
    }

    /** Each worker alone has the slots to pass the limit. */
    Outcome run(Path directory) throws Exception {
        ProcessCluster.Plan plan = ProcessCluster.Plan.of(directory, orders.workers())
                .withSlots(orders.limit() + 1)
                .withAllow(Place.ALLOWED);
        try (Turnstile witness = new Turnstile();
                ProcessCluster cluster = ProcessCluster.start(plan)) {
            try {
                while (clients.size() < orders.clients()) {
                    clients.add(cluster.connect());
                }
                return run(cluster, witness);
            } finally {
                clients.forEach(Session::close);
            }
        }
    }

    private Outcome run(ProcessCluster cluster, Turnstile witness) throws Exception {
        List<Integer> numbers = IntStream.range(0, orders.tasks()).boxed().toList();
        Task<List<Integer>> calls = Task.gather(numbers.stream()
                .map(number -> Task.call(Turnstile::call, witness.port(), orders.millis(), number)
                        .withLimit("x", orders.limit()))
                .toList());
        List<CompletableFuture<List<Integer>>> results = clients.stream()
                .map(client -> client.submit(calls).result().toCompletableFuture())
                .toList();

        int kills = killInTurn(cluster, witness, CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new)));
        int wrong = 0;
        for (CompletableFuture<List<Integer>> result : results) {
            wrong += deadline.within(result).equals(numbers) ? 0 : 1;
        }
        return new Outcome(witness.mostAtOnce(), witness.calls(), kills, wrong);
    }

    /** At even steps of the progress; how many kills came before the end. */
    private int killInTurn(ProcessCluster cluster, Turnstile witness, CompletableFuture<?> end) throws Exception {
        int all = 2 * orders.kills();
        for (int kill = 0; kill < all; kill++) {
            while (!end.isDone() && witness.calls() <= (kill + 1L) * orders.clients() * orders.tasks() / (all + 2)) {
                deadline.pause(POLL_MILLIS);
            }
            if (end.isDone()) {
                return kill;
            }

            terminal.say("killing " + (kill % 2 == 0 ? "a worker" : "the coordinator") + " after " + witness.calls()
                    + " calls");
            if (kill % 2 == 0) {
                cluster.relaunchWorker(kill / 2 % orders.workers());
            } else {
                cluster.restartCoordinator();
            }
        }
        return all;
    }
}
