package io.akkord.cluster.console.run;

import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.measure.MeasurementFiles;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.graph.StreamListEntry;
import io.akkord.cluster.cli.journal.GraphPast;
import io.akkord.cluster.cli.output.Json;
import io.akkord.core.admin.GraphListing;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A journal as it was when it was opened. */
public final class ClosedJournal implements GraphSource {

    private final GraphJournal journal;
    private final MeasurementCache measured;
    private final Supplier<StoreLocation> checkpoints;
    private @Nullable GraphListing graphs;

    /** @param journal is closed with this */
    public ClosedJournal(GraphJournal journal, MeasurementFiles measurements, Supplier<StoreLocation> checkpoints) {
        this.checkpoints = checkpoints;
        this.journal = journal;
        this.measured = new MeasurementCache(measurements::read);
    }

    @Override
    public Optional<ClusterSession> session() {
        return Optional.empty();
    }

    /** The first search reads all graphs. */
    @Override
    public synchronized GraphPage search(GraphQuery query, String cursor, int limit) {
        if (graphs == null) {
            GraphListing all = new GraphListing();
            GraphPast.all(journal).forEach(past -> all.put(past.listed()));
            graphs = all;
        }
        return graphs.search(query, cursor, limit);
    }

    @Override
    public Optional<StreamListEntry> stream(String name, List<GraphStatus> rounds) {
        GraphStatus newest = rounds.getLast();
        Optional<GraphId> completed = rounds.stream()
                .filter(round -> round.state() == GraphStatus.State.COMPLETED)
                .map(GraphStatus::id)
                .reduce((older, newer) -> newer);
        StreamDetails details = completed
                .flatMap(round -> output(round, StreamDetails.OUTPUT))
                .map(map -> StreamDetails.of((Map<?, ?>) map))
                .orElse(StreamDetails.NONE);
        return completed
                .flatMap(round -> output(round, StreamFigures.OUTPUT))
                .filter(StreamFigures.class::isInstance)
                .map(StreamFigures.class::cast)
                .map(figures -> StreamListEntry.of(name, newest, figures, details));
    }

    private Optional<Object> output(GraphId graph, String name) {
        Follower follower = new Follower(this, graph, Long.MAX_VALUE);
        follower.readOn();
        return follower.look(run -> StoredValue.ofOutput(run, name))
                .bytes()
                .apply(this)
                .map(ValueText.CODEC::decode);
    }

    @Override
    public Optional<byte[]> storedResult(GraphId graph, int task) {
        return new CheckpointStore(checkpoints.get()).read(graph, task);
    }

    @Override
    public List<Json> nodes() {
        return List.of();
    }

    @Override
    public long version(GraphId graph) {
        return 0;
    }

    @Override
    public MeasurementCache measured() {
        return measured;
    }

    @Override
    public Feed follow(GraphId graph) {
        return new Feed() {
            private boolean isRead;
            private Optional<Damage> damage = Optional.empty();

            @Override
            public Optional<Damage> readOn(Consumer<StoredEvent<GraphEvent>> each) {
                damage = isRead ? damage : read(graph, each);
                isRead = true;
                return damage;
            }
        };
    }

    private synchronized Optional<Damage> read(GraphId graph, Consumer<StoredEvent<GraphEvent>> each) {
        String history = JournalOptions.historyOf(graph.value());
        return journal.persistenceIds().contains(history)
                ? journal.forEach(history, GraphEventSchema.INSTANCE, each)
                : Optional.empty();
    }

    @Override
    public synchronized void close() {
        journal.close();
    }
}
