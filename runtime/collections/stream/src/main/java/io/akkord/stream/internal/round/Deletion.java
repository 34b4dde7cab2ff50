package io.akkord.stream.internal.round;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.task.SinkFlush;
import io.akkord.stream.value.StreamException;
import java.util.List;
import java.util.Optional;

/** Deletes a stream with its state, after its sinks have published what they hold back. */
public final class Deletion {
    private final SeriesCalls calls;
    private final Session session;

    /** What is left to do after the last round. */
    record Remains(Optional<SinkFlush> flush, List<StateFolder> folders) {
        static Remains of(Checkpoint last) {
            last.outbox().queues().forEach((output, queue) -> {
                if (queue.records() > 0) {
                    StreamLog.warn("Stream " + last.life().folder().stream() + " is deleted with " + queue.records()
                            + " records that " + Job.Output.describe(output) + " has not accepted.");
                }
            });
            return new Remains(
                    Optional.of(new SinkFlush(last.receipt())).filter(SinkFlush::isNeeded),
                    last.life().folders());
        }
    }

    public Deletion(SeriesCalls calls) {
        this.calls = calls;
        this.session = calls.series().session();
    }

    public void run() {
        calls.pause();
        Optional<Remains> remains =
                calls.change("the remains", series -> checkpoint(series).map(Remains::of));
        remains.flatMap(Remains::flush).ifPresent(this::flush);
        calls.run(
                "the deletion",
                series -> series.rounds().forEach(round -> series.session().delete(round.id())));
        remains.map(Remains::folders).ifPresent(this::deleteFiles);
    }

    private static Optional<Checkpoint> checkpoint(Series series) {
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
            calls.request("flush", flush);
        } catch (StreamException | TaskFailedException e) {
            throw new StreamException(
                    "stream " + calls.series().stream()
                            + " is paused but not deleted, because a sink cannot publish the records that it holds: "
                            + e.getMessage() + ". To discard these records, delete the stream's graphs by hand",
                    e);
        }
    }

    /** The task stays submitted if there is no worker now, or if the store does not answer. */
    private void deleteFiles(List<StateFolder> folders) {
        Task<?> all = Task.gather(folders.stream()
                .map(folder -> Task.call(StateFolder::delete, folder)
                        .withRetry(Retries.OUTSIDE)
                        .impure())
                .toList());
        if (calls.areRecorded()) {
            session.compute(all);
            return;
        }
        GraphHandle<?> deletion = session.submit(all);
        if (RuntimeSession.of(session).await(deletion.result(), Series.PATIENCE)) {
            deletion.await();
            session.delete(deletion.id());
        } else {
            StreamLog.warn("The state files of stream " + calls.series().stream() + " are not deleted yet. The graph "
                    + deletion.id() + " keeps trying.");
        }
    }
}
