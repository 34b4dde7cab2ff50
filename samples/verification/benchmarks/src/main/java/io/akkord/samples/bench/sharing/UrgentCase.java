package io.akkord.samples.bench.sharing;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.samples.bench.clients.Submitters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;

/** Submits an urgent graph behind a queue of one-task graphs of the same owner. */
final class UrgentCase {

    private UrgentCase() {}

    /** Returns how many other graphs began after the urgent graph was accepted and before it began. */
    static long overtakenBy(Path directory, int queued) throws IOException, InterruptedException, ExecutionException {
        try (SharedCluster cluster = new SharedCluster(directory)) {
            Session session = cluster.warmSession();
            Path ordinaryLog = cluster.log("ordinary");
            Path urgentLog = cluster.log("urgent");
            // The first graphs fill the slots, and so are not part of the queue.
            Submitters.run(
                    SharedCluster.SLOTS,
                    SharedCluster.SLOTS + queued,
                    number -> session.submit(Sleepers.behindGate(number, ordinaryLog)));
            GraphHandle<Integer> urgent =
                    session.submit(Sleepers.behindGate(0, urgentLog), GraphOptions.DEFAULT.withPriority(1));
            long accepted = System.currentTimeMillis();
            Sleepers.openGateBeside(ordinaryLog);
            urgent.await();
            long began = Starts.read(urgentLog).millis().getFirst();
            return Starts.read(ordinaryLog).countIn(new Starts.Period(accepted, began));
        }
    }
}
