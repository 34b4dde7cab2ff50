package io.akkord.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.entity.CheckpointOperations;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.index.GraphPruner;
import io.akkord.actors.membership.LatestWorkers;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.actors.supervisor.Environment;
import io.akkord.actors.supervisor.SupersededEpochs;
import io.akkord.actors.supervisor.UnreadableJournals;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.supervisor.host.IdleSupervisorRetention;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.space.SpaceGauge;
import io.akkord.persistence.store.GraphIndex;
import java.time.Duration;
import java.util.function.Supplier;

/** What a supervisor needs that a test starts by itself. */
public final class TestEnvironments {

    private TestEnvironments() {}

    public static CheckpointOperations chores(ActorSystem<?> system, NodeSettings settings) {
        return new CheckpointOperations(new CheckpointStore(settings.storage().checkpoints()), system);
    }

    public static GraphPruner pruner(ActorSystem<?> system, NodeSettings settings, Supplier<GraphIndex> index) {
        return new GraphPruner(system, index, settings, chores(system, settings), (graph, epoch) -> {});
    }

    /** Of a node without workers. */
    public static Environment of(
            ActorSystem<?> system,
            NodeSettings settings,
            ActorRef<CatalogueCommand> catalogue,
            Duration linger,
            GraphIndex index) {
        return new Environment(
                settings,
                system.ignoreRef(),
                new LatestWorkers(),
                catalogue,
                "127.0.0.1",
                1,
                new IdleSupervisorRetention(linger),
                new UnreadableJournals(),
                new SupersededEpochs(),
                new UncommittedEvents(graph -> {}),
                AbandonedGraphs.thatGoOn(),
                SpaceGauge.unlimited(),
                chores(system, settings),
                pruner(system, settings, () -> index));
    }
}
