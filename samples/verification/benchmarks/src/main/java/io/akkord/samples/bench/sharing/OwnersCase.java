package io.akkord.samples.bench.sharing;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.samples.bench.clients.Submitters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

/** Lets an owner with many graphs use the cluster alone, and then beside an owner with one graph. */
final class OwnersCase {

    /** After a change, the tasks that already run get this long to leave their slots. */
    private static final long SETTLING_MILLIS = 4 * Sleepers.MILLIS;
    /** Each owner could fill the cluster for this many periods, so neither runs out of work in the two measured ones. */
    private static final int PERIODS_OF_WORK = 4;

    /**
     * @param alone the fraction of all slots that the owner with many graphs occupied while it was alone
     * @param small the fraction of the occupied slots that went to the owner with one graph
     */
    record Shares(double alone, double small) {}

    private OwnersCase() {}

    static Shares measure(Path directory, int graphs, Duration period)
            throws IOException, InterruptedException, ExecutionException {
        int tasks = Math.toIntExact(
                PERIODS_OF_WORK * SharedCluster.SLOTS * (SETTLING_MILLIS + period.toMillis()) / Sleepers.MILLIS);
        int tasksPerGraph = tasks / graphs + 1;
        try (SharedCluster cluster = new SharedCluster(directory)) {
            Session large = cluster.warmSession();
            Session small = cluster.sessionOfSecondOwner();
            Path largeLog = cluster.log("large");
            Path smallLog = cluster.log("small");
            Submitters.run(
                    SharedCluster.SLOTS,
                    graphs,
                    graph -> large.submit(batch(graph * tasksPerGraph, tasksPerGraph, largeLog)));
            Sleepers.openGateBeside(largeLog);
            Starts.Period alone = letPass(period);
            small.submit(batch(0, tasks, smallLog));
            Starts.Period together = letPass(period);
            double ofSmall = busySlots(smallLog, together);
            return new Shares(
                    busySlots(largeLog, alone) / SharedCluster.SLOTS,
                    ofSmall / (ofSmall + busySlots(largeLog, together)));
        }
    }

    private static Task<List<Integer>> batch(int first, int count, Path log) {
        return Task.gather(IntStream.range(first, first + count)
                .mapToObj(number -> Sleepers.behindGate(number, log))
                .toList());
    }

    private static Starts.Period letPass(Duration period) throws InterruptedException {
        long from = System.currentTimeMillis() + SETTLING_MILLIS;
        Thread.sleep(SETTLING_MILLIS + period.toMillis());
        return new Starts.Period(from, from + period.toMillis());
    }

    private static double busySlots(Path log, Starts.Period period) throws IOException {
        return Starts.read(log).busySlots(period, Sleepers.MILLIS);
    }
}
