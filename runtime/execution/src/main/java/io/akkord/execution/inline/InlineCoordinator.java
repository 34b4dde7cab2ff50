package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.Surroundings;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.DeployPolicy;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.core.supervisor.host.SupervisorSettings;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.inline.store.InlineCatalogue;
import io.akkord.execution.inline.worker.InlineDirectory;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.operation.SubmittedValues;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The coordinator process of an inline cluster. Like a shard region, it starts a supervisor with the first command for its graph. */
final class InlineCoordinator {
    private static final String NAME = "the coordinator";

    final InlineCluster cluster;
    final LoopProcess process;
    final InlineDirectory directory;
    final InlineCatalogue catalogue;
    final WorkerRotation rotation = new WorkerRotation();

    private @Nullable SupervisorSettings settings;
    private final Map<String, InlineSupervisor> supervisors = new LinkedHashMap<>();

    InlineCoordinator(InlineCluster cluster) {
        this.cluster = cluster;
        this.process = cluster.loop.process(NAME);
        this.directory = new InlineDirectory(
                process, cluster.network, () -> supervisors.values().forEach(InlineSupervisor::rosterChanged));
        this.catalogue = new InlineCatalogue(process, cluster.journal, this::tell);
        catalogue.spare(cluster.handles::contains);
        cluster.unfinished.forgetTransient();
        process.awaitAlarmsOnlyIf(cluster.unfinished::hasTimer);
    }

    /** A plain session has no operator and no deploys. Its test chooses the kind of session before the first graph. */
    SupervisorSettings settings() {
        if (settings == null) {
            settings = SupervisorSettings.usual(
                    "coordinator",
                    SchedulerSettings.USUAL.withDeploys(
                            new DeployPolicy(false, new SubmittedValues(), !cluster.isConcurrent())));
        }
        return settings;
    }

    void tell(GatewayCommand command) {
        if (command instanceof GatewayCommand.ToGraph to) {
            tell(to.graph(), to.command());
        } else {
            process.execute(() -> catalogue.handle(command));
        }
    }

    void tell(String graph, GraphCommand command) {
        process.execute(() -> deliver(graph, command));
    }

    private void deliver(String graph, GraphCommand command) {
        InlineSupervisor supervisor = supervisors.get(graph);
        if (supervisor == null) {
            GraphId id = new GraphId(graph);
            try {
                supervisor = new InlineSupervisor(
                        this,
                        id,
                        id.isTransient() || command instanceof GraphCommand.NewGraph
                                ? new GraphState()
                                : Surroundings.read(
                                        InlineCluster.JOURNAL,
                                        () -> "reading the history of " + id,
                                        () -> cluster.journal.replay(id)));
            } catch (IOException unavailable) {
                // The sender repeats its command.
                return;
            }
            supervisors.put(graph, supervisor);
        }
        supervisor.self().tell(command);
    }

    void stopped(GraphId id, List<GraphCommand> unhandled) {
        supervisors.remove(id.value());
        cluster.callers.remove(id.value());
        unhandled.forEach(command -> deliver(id.value(), command));
    }

    Optional<InlineSupervisor> supervisorOf(String graph) {
        return Optional.ofNullable(supervisors.get(graph));
    }

    String whyWaiting(GraphId id) {
        InlineSupervisor live = supervisors.get(id.value());
        GraphStatus status = live == null
                ? RestingGraph.asItIs(id, cluster.journal.replay(id).view()).status()
                : live.status();
        return status.message()
                .orElse(status.state() == GraphStatus.State.IDLE ? "it is not sealed" : "its tasks make no progress");
    }
}
