package io.akkord.cluster.cli.journal;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.execution.checkpoint.ResultReader;
import io.akkord.persistence.manage.BackupSource;
import io.akkord.persistence.outbox.OutboxRow;
import java.util.List;
import java.util.Optional;

/** Answers the questions of a backup about streams and sent code from a running cluster. */
public record ClusterBackupSource(Session session, ClusterAdmin admin) implements BackupSource {

    @Override
    public List<GraphStatus> rounds(String stream) {
        return StandingGraphs.rounds(session, stream);
    }

    /** A stream that has ended has deleted its state. */
    @Override
    public long stateBytes(List<GraphStatus> rounds) {
        long bytes = StreamDetails.of(session, rounds).stateBytes();
        return bytes == 0 || StreamFigures.of(session, rounds).left() == StreamFigures.State.ENDED ? 0 : bytes;
    }

    /** Until a round completes after a takeover, only the rounds that it has cancelled show it. */
    @Override
    public String revision(List<GraphStatus> rounds) {
        if (rounds.isEmpty()) {
            return "";
        }
        int completed = rounds.stream().map(GraphStatus::state).toList().lastIndexOf(GraphStatus.State.COMPLETED);
        List<GraphId> stopped = rounds.stream()
                .skip(completed + 1L)
                .filter(round -> round.state().isFinal())
                .map(GraphStatus::id)
                .toList();
        return StreamFigures.of(session, rounds).stateWith(rounds.getLast()) + " "
                + StreamDetails.of(session, rounds).takeover() + " " + stopped;
    }

    @Override
    public List<String> stateFiles(String stream) {
        return admin.stateFiles(stream);
    }

    @Override
    public Optional<byte[]> stateFilePart(String file, long offset) {
        return admin.stateFilePart(file, offset);
    }

    @Override
    public Optional<Integer> read(GraphId graph, int task, ResultReader<Integer> reader) {
        return admin.storedResult(graph, task, reader::read);
    }

    @Override
    public Optional<byte[]> codePart(String hash, long offset) {
        return admin.codePart(hash, offset);
    }

    @Override
    public Optional<OutboxRow> outboxRowBelow(long id) {
        return admin.outboxRowBelow(id);
    }
}
