package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.entity.CheckpointOperations;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.index.GraphPruner;
import io.akkord.actors.membership.LatestWorkers;
import io.akkord.actors.node.NodeSettings;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.space.CompactionRule;
import io.akkord.core.supervisor.DeployPolicy;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.core.supervisor.host.IdleSupervisorRetention;
import io.akkord.core.supervisor.host.SupervisorSettings;
import io.akkord.execution.operation.SubmittedValues;
import io.akkord.execution.space.SpaceGauge;
import java.util.concurrent.TimeUnit;

/**
 * What supervisors find on their node.
 *
 * @param workers as the directory last published them
 * @param catalogue proxy of the one catalogue of the cluster
 * @param transferHost host of the node's transfer server, which also serves checkpoints
 * @param lingering how long supervisors stay that have nothing to do
 * @param unreadable journals that could not be read lately
 * @param lives epochs that began on this node
 * @param uncommitted events that stopped supervisors have left to their successors
 * @param leftovers graphs of ended programs that may have to wait
 * @param space of the disks that supervisors write to
 * @param chores in the checkpoint store
 * @param pruner deletes graphs, many at a time
 */
public record Environment(
        NodeSettings settings,
        ActorRef<DirectoryCommand> directory,
        LatestWorkers workers,
        ActorRef<CatalogueCommand> catalogue,
        String transferHost,
        int transferPort,
        IdleSupervisorRetention lingering,
        UnreadableJournals unreadable,
        SupersededEpochs lives,
        UncommittedEvents uncommitted,
        AbandonedGraphs leftovers,
        SpaceGauge space,
        CheckpointOperations chores,
        GraphPruner pruner) {

    void watchTimeline(ActorSystem<?> system) {
        if (settings.storage().backend().isShared()) {
            LossSurvey.start(system, lives.ends());
        }
    }

    SupervisorSettings supervising(String node) {
        return new SupervisorSettings(
                node,
                transferHost,
                transferPort,
                scheduling(),
                new CompactionRule(settings.coordinator().keepEvents()),
                settings.coordinator().clientLease(),
                lingering,
                settings.access().users(),
                settings.coordinator().pools());
    }

    /** The node's settings, as the core takes them. */
    SchedulerSettings scheduling() {
        NodeSettings.Coordinator coordinator = settings.coordinator();
        NodeSettings.Scheduling scheduling = coordinator.scheduling();
        return new SchedulerSettings(
                coordinator.window(),
                TimeUnit.NANOSECONDS.toMicros(scheduling.horizon().toNanos()),
                coordinator.adoptionGrace().toNanos(),
                scheduling.unsatisfiableAfter().toNanos(),
                TimeUnit.NANOSECONDS.toMicros(scheduling.priorityAgeing().toNanos()),
                scheduling.bandwidth(),
                scheduling.rootMemoryPercent(),
                settings.storage().bytesPerSecond(),
                scheduling.executingDeaths(),
                new DeployPolicy(scheduling.acceptsChangedCode(), new SubmittedValues()));
    }
}
