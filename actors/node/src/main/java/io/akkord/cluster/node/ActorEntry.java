package io.akkord.cluster.node;

import akka.actor.typed.ActorSystem;
import io.akkord.actors.NodeRuntime;
import io.akkord.actors.RemoteSession;
import io.akkord.actors.jackson.JacksonSource;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.cluster.monitor.Measuring;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.HostPort;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The only place that calls the actors' entry. */
final class ActorEntry implements NodeActors {

    private final NodeStatus vitals;

    private final JacksonSource serializers;

    ActorEntry() {
        this(new JacksonSource());
    }

    ActorEntry(JacksonSource serializers) {
        this(new NodeStatus(), serializers);
    }

    private ActorEntry(NodeStatus vitals, JacksonSource serializers) {
        this.serializers = serializers;
        this.vitals = vitals;
    }

    private record HostOf(WorkerHost worker) implements Host {
        @Override
        public void announceClose() {
            worker.announceClose();
        }

        @Override
        public void beforeStoring(Runnable check) {
            worker.beforeStoring(check);
        }

        @Override
        public CompletionStage<String> unwell() {
            return worker.unwell();
        }

        @Override
        public boolean isBroken() {
            return worker.isBroken();
        }

        @Override
        public void close() {
            worker.close();
        }
    }

    private record RunningOf(NodeRuntime runtime, NodeSettings settings, NodeStatus vitals) implements Running {
        static RunningOf start(
                ActorSystem<?> system, NodeSettings settings, NodeStatus vitals, Supplier<NodeRuntime> actors) {
            NodeRuntime runtime = vitals.lives(system, actors);
            SessionAccess.configure(system, runtime.session());
            Measuring.start(system, settings, vitals.host(), runtime.workers());
            return new RunningOf(runtime, settings, vitals);
        }

        @Override
        public ClusterAccess access() {
            return new SessionAccess(runtime.session());
        }

        @Override
        public Running startAgain(ActorSystem<?> next, Optional<Host> host) {
            return start(next, settings, vitals, () -> runtime.startAgain(next, workerOf(host)));
        }

        @Override
        public CompletionStage<Void> endCalls() {
            return runtime.endCalls();
        }

        @Override
        public void fail(String why) {
            runtime.fail(why);
        }

        @Override
        public CompletionStage<Void> drain() {
            vitals.leaves();
            return runtime.drain();
        }

        @Override
        public CompletionStage<Void> settle() {
            return runtime.settle();
        }

        @Override
        public CompletionStage<Void> askedToLeave() {
            return runtime.askedToLeave();
        }

        @Override
        public CompletionStage<Void> registered() {
            return runtime.registered();
        }

        @Override
        public CompletionStage<Void> orphaned() {
            return runtime.orphaned();
        }

        @Override
        public void close() {
            vitals.stopped();
            runtime.close();
        }
    }

    private static Optional<WorkerHost> workerOf(Optional<Host> host) {
        return host.map(each -> ((HostOf) each).worker());
    }

    @Override
    public NodeActors reportingTo(NodeStatus told) {
        return new ActorEntry(told, serializers);
    }

    @Override
    public Host host(NodeSettings settings, ClassLoader userClasses) {
        WorkerHost worker = WorkerHost.start(settings, userClasses, serializers);
        vitals.hosts(worker);
        return new HostOf(worker);
    }

    @Override
    public Running start(ActorSystem<?> system, NodeSettings settings, Optional<Host> host, AbandonedGraphs leftovers) {
        serializers.useIn(system);
        return RunningOf.start(
                system, settings, vitals, () -> NodeRuntime.start(system, settings, workerOf(host), leftovers));
    }

    @Override
    public CompletionStage<Optional<String>> misfit(ActorSystem<?> system, HostPort coordinator) {
        return RemoteSession.misfit(system, coordinator.toString());
    }
}
