package io.akkord.execution.worker;

import io.akkord.api.internal.QueryLabel;
import io.akkord.core.supervisor.StallReason;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.client.GraphNames;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.OutageWaits;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Unavailable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;

/**
 * Lets the tasks of one carrier wait for the servers of their files, which the log and the graph's status then report.
 *
 * <p>A server that has never answered may have a mistyped address. A task waits for it only if its query has been planned, or if
 * its graph has a name and so may have no client to receive an error.
 */
final class FileServerWaits extends OutageWaits {
    /** The steps of a query that first reach its files. In a workflow they are calls, which have no label. */
    private static final Set<String> PLANNING = Set.of("plan", "prepare");

    private final Worker worker;
    private final TaskCarrier carrier;

    FileServerWaits(Worker worker, TaskCarrier carrier) {
        this.worker = worker;
        this.carrier = carrier;
    }

    @Override
    protected boolean waitsFor(boolean hasAnswered) {
        String graph = carrier.row().graphId();
        boolean isNamed = !GraphNames.isGenerated(graph);
        Optional<String> step = worker.bodies(graph)
                .flatMap(bodies -> bodies.spec(0).program().query())
                .map(QueryLabel::step);
        return step.filter(PLANNING::contains).isPresent() ? hasAnswered : hasAnswered || isNamed || step.isPresent();
    }

    @Override
    protected <T> T repeat(Location about, Retries.Call<T> call) throws IOException {
        try {
            return worker.storeWaits().repeat(carrier.row().graphId(), () -> once(about, call));
        } catch (UncheckedIOException answer) {
            throw answer.getCause();
        } catch (CancellationException ended) {
            throw Retries.interrupted(about);
        }
    }

    @Override
    protected Runnable report(Location about, Unavailable outage) {
        return worker.storeWaits().report(carrier.row().graphId(), away(about, outage));
    }

    private static StoreAwayException away(Location about, Unavailable e) {
        return new StoreAwayException(StallReason.FILE_SERVER + about + " cannot be reached: " + e.getMessage(), e);
    }

    private static <T> T once(Location about, Retries.Call<T> call) {
        try {
            return call.call();
        } catch (Unavailable e) {
            throw away(about, e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
