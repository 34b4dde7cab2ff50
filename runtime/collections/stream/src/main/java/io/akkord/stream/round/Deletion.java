package io.akkord.stream.round;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.task.SinkFlush;
import io.akkord.stream.value.StreamException;
import java.util.List;
import java.util.Optional;

/** Deletes a stream with its state, after its sinks have published what they hold back. */
public final class Deletion {
    private final Series series;
    private final Session session;

    public Deletion(Series series) {
        this.series = series;
        this.session = series.session();
    }

    public void run() {
        series.pause();
        Optional<Checkpoint> last = checkpoint();
        last.map(checkpoint -> new SinkFlush(checkpoint.receipt()))
                .filter(SinkFlush::isNeeded)
                .ifPresent(this::flush);
        series.rounds().forEach(round -> session.delete(round.id()));
        last.ifPresent(checkpoint -> deleteFiles(checkpoint.life().folders()));
    }

    private Optional<Checkpoint> checkpoint() {
        try {
            return series.look(rounds -> Recovery.of(series.recent(rounds))).map(Recovery::checkpoint);
        } catch (AkkordException unreadable) {
            StreamLog.warn("The state files of stream " + series.stream()
                    + " stay in the checkpoint store, because its graphs cannot be read: " + unreadable.getMessage());
            return Optional.empty();
        }
    }

    private void flush(SinkFlush flush) {
        try {
            Resume.request(series, "flush", flush);
        } catch (StreamException | TaskFailedException e) {
            throw new StreamException(
                    "stream " + series.stream()
                            + " is paused but not deleted, because a sink cannot publish the records that it holds: "
                            + e.getMessage() + ". To discard these records, delete the stream's graphs by hand",
                    e);
        }
    }

    /** The task stays submitted if there is no worker now, or if the store does not answer. */
    private void deleteFiles(List<StateFolder> folders) {
        GraphHandle<?> deletion = session.submit(Task.gather(folders.stream()
                .map(folder -> Task.call(StateFolder::delete, folder)
                        .withRetry(Retries.OUTSIDE)
                        .impure())
                .toList()));
        if (RuntimeSession.of(session).await(deletion.result(), Series.PATIENCE)) {
            deletion.await();
            session.delete(deletion.id());
        } else {
            StreamLog.warn("The state files of stream " + series.stream() + " are not deleted yet. The graph "
                    + deletion.id() + " keeps trying.");
        }
    }
}
