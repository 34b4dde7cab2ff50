package io.akkord.stream.internal.round;

import io.akkord.api.Graph;
import io.akkord.api.Operation4;
import io.akkord.api.Task;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.client.Clients;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.task.Dropped;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/**
 * The last task of a round. It submits the next round, and deletes the graphs and files that are no longer needed.
 *
 * @param cleaned a hash of the snapshots at the last clean-up. Files only become garbage when these change
 * @param takeover see {@link RoundGraph#takeover}
 */
public record RoundEnd(String stream, long number, Cadence cadence, RoundStart start, int cleaned, long takeover)
        implements Operation4<Job, Checkpoint, Offsets, Instant, Boolean> {

    /** Returns whether another round follows. If its name is taken, a program has taken the stream over. */
    @Override
    public Boolean apply(Job job, Checkpoint checkpoint, Offsets offsets, Instant due) {
        Series series = Series.inTask(stream);
        int snapshots =
                start.versions().stream().map(StateVersion::snapshot).toList().hashCode();
        boolean follows = !checkpoint.receipt().isOver()
                && series.claim(number + 1, next(series, job, checkpoint, offsets, snapshots));
        if (follows) {
            series.passOnSharing(number);
        }
        if (checkpoint.receipt().isOver()) {
            Clients.release(stream);
        }
        logDropped(checkpoint.receipt().counts());
        series.prune();
        if (snapshots != cleaned || checkpoint.receipt().isOver()) {
            cleanUp(checkpoint);
        }
        if (checkpoint.receipt().phase() != Receipt.Phase.ENDED) {
            cleanUpOutput(checkpoint);
        }
        return follows;
    }

    private Graph next(Series series, Job job, Checkpoint checkpoint, Offsets offsets, int snapshots) {
        long batches = offsets.batches() - start.batches();
        boolean hasCaughtUp = cadence.steps() > 0
                && batches > 0
                && !offsets.pace().isCatchingUp()
                && !offsets.isAnyAway()
                && !checkpoint.outbox().isAnyBehind();
        return new RoundGraph(
                        series,
                        number + 1,
                        takeover,
                        hasCaughtUp ? job.withSettings(job.settings().acceptingOnce(false)) : job)
                .following(
                        checkpoint,
                        offsets,
                        Task.of(Series.id(stream, number), RoundKeys.OFFSETS, Offsets.class),
                        cadence.next(batches, offsets, job.settings().rules().everyMillis())
                                .delivering(checkpoint.outbox()),
                        snapshots);
    }

    private void logDropped(Receipt.Counts counts) {
        long late = counts.late() - start.late();
        long poison = counts.poison() - start.poison();
        if (late + poison > 0 && !counts.example().isEmpty()) {
            StreamLog.warn("Stream " + stream + " has dropped " + late + " late and " + poison
                    + " poison records, such as " + counts.example() + "."
                    + (late > 0 ? advice(counts.example()) : ""));
        }
    }

    private static String advice(String example) {
        return (example.contains(Dropped.AFTER_IDLENESS)
                        ? " StreamOptions.withIdleness makes the watermark wait longer for that split,"
                        : " StreamOptions.withMaxOutOfOrderness keeps windows open for longer,")
                + " and Windows.withAllowedLateness lets late records update a window.";
    }

    /** Like the state, the output of the round is kept for one more round, unless none follows. */
    private void cleanUpOutput(Checkpoint checkpoint) {
        try {
            checkpoint
                    .life()
                    .folder()
                    .retainOutput(checkpoint.receipt().isOver() ? checkpoint.firstOutput() : start.firstOutput());
        } catch (IOException e) {
            StreamLog.warn("Stream " + stream + " could not delete its delivered output this time: " + e.getMessage());
        }
    }

    /** The state of the round's start is kept for one more round, because a backup or a check of a new program may be reading it. */
    private void cleanUp(Checkpoint checkpoint) {
        Checkpoint.Life life = checkpoint.life();
        try {
            for (StateFolder folder : checkpoint.receipt().phase() == Receipt.Phase.ENDED
                    ? life.folders()
                    : cleaned == 0 ? life.retired() : List.<StateFolder>of()) {
                folder.delete();
            }
            if (checkpoint.receipt().phase() != Receipt.Phase.ENDED) {
                life.folder().retain(start.versions(), start.batches());
            }
        } catch (IOException | StreamException e) {
            StreamLog.warn("Stream " + stream + " could not delete its old state files this time: " + e.getMessage());
        }
    }
}
