package io.akkord.storage.internal.store;

import io.akkord.api.internal.Surroundings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Repeats what is {@link Unavailable}, with growing pauses, for a time that begins at the first failure. A task that may wait
 * goes on without a limit.
 *
 * @param server identifies the server among those that have answered this process
 */
public record Retries(
        Duration patience, String server, @Nullable OutageWaits waits) {
    private static final String PATIENCE = "AKKORD_STORAGE_RETRY_SECONDS";
    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 3_000;

    /** A shorter outage is not reported. */
    private static final Duration QUIET = Duration.ofSeconds(5);

    private static final Set<String> ANSWERED = ConcurrentHashMap.newKeySet();

    /** What does no harm if it is done twice. */
    public interface Call<T> {
        T call() throws IOException;
    }

    /** As a {@link Call} without a result. */
    public interface Action {
        void run() throws IOException;
    }

    public Retries(Duration patience) {
        this(patience, "", null);
    }

    public static Retries of(Variables variables) {
        return of(variables, "", null);
    }

    /** A limit that the user has set also applies to tasks. */
    public static Retries of(Variables variables, String server, @Nullable OutageWaits waits) {
        return new Retries(
                Duration.ofSeconds(variables.number(PATIENCE, 60)),
                server,
                variables.first(PATIENCE).isPresent() ? null : waits);
    }

    /** Repeats a request that changes nothing. Each try is one of the {@link AccessPoints}. */
    public <T> T read(String verb, Location about, Call<T> call) throws IOException {
        return get(about, () -> AccessPoints.read(verb, about, call));
    }

    /** Like {@link #read}, for a request that makes one change. */
    public void write(String verb, Location about, Action action) throws IOException {
        get(
                about,
                () -> AccessPoints.write(verb, about, () -> {
                    action.run();
                    return true;
                }));
    }

    public <T> T get(Location about, Call<T> call) throws IOException {
        List<Runnable> report = new ArrayList<>();
        try {
            return get(about, call, report);
        } finally {
            report.forEach(Runnable::run);
        }
    }

    /** @param report gets the action that ends the report of the outage, once there is one */
    private <T> T get(Location about, Call<T> call, List<Runnable> report) throws IOException {
        long firstFailure = 0;
        Duration paused = Duration.ZERO;
        for (int tries = 1; ; tries++) {
            try {
                return answered(call.call());
            } catch (Unavailable e) {
                firstFailure = tries == 1 ? System.nanoTime() : firstFailure;
                // Pauses on a virtual clock take no real time, whereas requests that time out take only real time.
                long nanos = Math.max(paused.toNanos(), System.nanoTime() - firstFailure);
                if (waits != null && nanos >= QUIET.toNanos() && isWaitedFor(waits, e)) {
                    return answered(waits.repeat(about, call));
                }
                if (nanos >= patience.toNanos()) {
                    throw new FileSystemException(
                            about.toString(),
                            null,
                            e.getMessage() + "; gave up after " + tries + " attempts in " + patience.toSeconds()
                                    + " s, which " + PATIENCE + " sets");
                }
                OutageWaits task = OutageWaits.ofThisThread();
                if (task != null && nanos >= QUIET.toNanos() && report.isEmpty()) {
                    report.add(task.report(about, e));
                }
                paused = paused.plus(pause(about, tries));
            }
        }
    }

    private <T> T answered(T answer) {
        ANSWERED.add(server);
        return answer;
    }

    /** A host name that has never been found is taken for a mistyped one. */
    private boolean isWaitedFor(OutageWaits task, Unavailable failure) {
        boolean hasAnswered = ANSWERED.contains(server);
        return (hasAnswered || !String.valueOf(failure.getMessage()).contains("dns error"))
                && task.waitsFor(hasAnswered);
    }

    /** Keeps the flag of the thread. */
    public static InterruptedIOException interrupted(Location about) {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("Interrupted while waiting for " + about);
    }

    private static Duration pause(Location about, int tries) throws InterruptedIOException {
        long most = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(tries, 10));
        try {
            // By chance, so that the tasks of a cluster do not come back all at once.
            Duration pause = Duration.ofMillis(
                    Surroundings.ofThisThread() == null
                            ? ThreadLocalRandom.current().nextLong(most / 2, most)
                            : most);
            Surroundings.sleep(pause);
            return pause;
        } catch (InterruptedException e) {
            throw interrupted(about);
        }
    }
}
