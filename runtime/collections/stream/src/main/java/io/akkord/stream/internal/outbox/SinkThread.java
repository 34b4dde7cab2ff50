package io.akkord.stream.internal.outbox;

import io.akkord.api.Session;
import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.TaskLocals;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.internal.client.Clients;
import io.akkord.stream.internal.points.ConnectorPoints;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a call of a sink in a thread of its own, so that the round can end while the call continues. To the journal, such a call
 * is an outage whose answer was lost. The next attempt on this worker waits for the same call instead of repeating it. The
 * worker keeps one instance for each sink, which one task uses at a time.
 */
final class SinkThread<T> implements AutoCloseable {

    /** A stream that still runs here asks again in its next round. */
    private static final Duration ABANDONMENT = Duration.ofMinutes(1);

    /** A task has a slot while it waits, so it only looks briefly at a call that has run for longer than this. */
    private static final Duration LONG_CALL = Duration.ofSeconds(10);

    private static final Duration BRIEF_WAIT = Duration.ofMillis(50);

    /** Says that the call continues. */
    static final class UnansweredException extends IOException {
        private static final long serialVersionUID = 1L;

        UnansweredException() {
            super("its last call has not returned yet");
        }
    }

    /**
     * Identifies a call.
     *
     * @param records their number, which falls with each rejection, or -1 if the sink is asked for its last batch
     * @param target see {@link SinkPosition#target}
     */
    record Request(BatchId batch, int records, int target) {}

    private record Purpose(String series) {}

    private record Running<T>(Request request, FutureTask<T> result, Thread thread, long beginNanos) {}

    private @Nullable Running<T> running;
    private int waits;

    /**
     * @param isRetry whether an earlier attempt since the stream was started may have begun the call
     * @throws UnansweredException if the call has not returned in time
     */
    static <T> T call(Request request, boolean isRetry, Duration patience, Callable<T> call) throws Exception {
        String series = request.batch().series();
        // The outcome is postponed, because the pool closes a client that has thrown.
        return Clients.serving(
                ConnectorPoints.streamOf(series),
                Duration.ZERO,
                () -> Clients.<SinkThread<T>, Callable<T>, InterruptedException>use(
                                new Purpose(series),
                                SinkThread::new,
                                own -> own.await(own.begin(request, isRetry, call), patience))
                        .call());
    }

    private synchronized Running<T> begin(Request request, boolean isRetry, Callable<T> call) {
        waits++;
        Running<T> earlier = running;
        if (isRetry && earlier != null && earlier.request().equals(request)) {
            return earlier;
        }
        close();
        FutureTask<T> result = new FutureTask<>(inContextOfTask(call));
        Thread thread = new Thread(result, "akkord-stream-sink");
        thread.setDaemon(true);
        thread.start();
        running = new Running<>(request, result, thread, System.nanoTime());
        return running;
    }

    /** The session of the task itself ends with the task. */
    private static <T> Callable<T> inContextOfTask(Callable<T> call) {
        ScopedValue.Carrier environment = WorkerEnvironment.current().bind();
        Session session = RuntimeSession.of(Session.current()).unrecorded();
        return TaskLocals.inheritedBy(
                () -> CurrentSession.bind(environment, () -> session).call(call::call));
    }

    private Callable<T> await(Running<T> call, Duration patience) throws InterruptedException {
        Duration wait = System.nanoTime() - call.beginNanos() < LONG_CALL.toNanos() ? patience : BRIEF_WAIT;
        try {
            T result = call.result().get(wait.toNanos(), TimeUnit.NANOSECONDS);
            close();
            return () -> result;
        } catch (ExecutionException e) {
            close();
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            return throwing((Exception) Objects.requireNonNull(e.getCause()));
        } catch (TimeoutException e) {
            closeUnlessAwaited();
            return throwing(new UnansweredException());
        } catch (InterruptedException e) {
            // Whoever has cancelled the task may wait for its end to be sure that nothing more is written.
            close();
            call.thread().join();
            throw e;
        }
    }

    private static <T> Callable<T> throwing(Exception failure) {
        return () -> {
            throw failure;
        };
    }

    /** The call itself holds the stream's lease, so the pool does not notice that the stream was paused or has moved. */
    private synchronized void closeUnlessAwaited() {
        int seen = waits;
        Delays.executor(ABANDONMENT.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> closeIfStill(seen));
    }

    private synchronized void closeIfStill(int seen) {
        if (waits == seen) {
            close();
        }
    }

    /** Forgets the call, and interrupts it if it has not returned. */
    @Override
    public synchronized void close() {
        if (running != null) {
            running.result().cancel(true);
            running = null;
        }
    }
}
