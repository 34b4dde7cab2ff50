package io.akkord.storage.store;

import io.akkord.api.internal.Surroundings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Repeats what is {@link Unavailable}, with growing pauses, for a time that begins at the first failure. */
public record Retries(Duration patience) {
    private static final String PATIENCE = "AKKORD_STORAGE_RETRY_SECONDS";
    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 3_000;

    /** What does no harm if it is done twice. */
    public interface Call<T> {
        T call() throws IOException;
    }

    /** As a {@link Call} without a result. */
    public interface Action {
        void run() throws IOException;
    }

    public static Retries of(Variables variables) {
        return new Retries(Duration.ofSeconds(variables.number(PATIENCE, 60)));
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
        long firstFailure = 0;
        Duration paused = Duration.ZERO;
        for (int tries = 1; ; tries++) {
            try {
                return call.call();
            } catch (Unavailable e) {
                firstFailure = tries == 1 ? System.nanoTime() : firstFailure;
                // Pauses on a virtual clock take no real time, whereas requests that time out take only real time.
                if (Math.max(paused.toNanos(), System.nanoTime() - firstFailure) >= patience.toNanos()) {
                    throw new FileSystemException(
                            about.toString(),
                            null,
                            e.getMessage() + "; gave up after " + tries + " attempts in " + patience.toSeconds()
                                    + " s, which " + PATIENCE + " sets");
                }
                paused = paused.plus(pause(about, tries));
            }
        }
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
