package io.akkord.cluster.node;

import akka.actor.typed.ActorSystem;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.HostPort;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What a node starts on an actor system; {@link ActorEntry} is the real one. */
interface NodeActors {

    /** Slots, result store and transfer server of a worker: what outlives its actor systems. */
    interface Host extends AutoCloseable {

        /** Says that the worker is about to end for good, so that it gives its lease back. */
        void announceClose();

        /** The check runs before each result is stored; the worker waits while it says that the store is away. */
        void beforeStoring(Runnable check);

        /** Completes, with what to tell people, when the worker had better be started anew. */
        CompletionStage<String> unwell();

        /** Whether its state cannot be trusted any more, because the heap was full in the middle of a change. */
        default boolean isBroken() {
            return false;
        }

        @Override
        void close();
    }

    /** The host of a node's worker, and its successor if it breaks. A node that is no worker has none. This class is thread-safe. */
    final class Hosts {

        private final Supplier<Optional<Host>> factory;
        private volatile Optional<Host> current;

        Hosts(Supplier<Optional<Host>> factory) {
            this.factory = factory;
            this.current = factory.get();
        }

        Optional<Host> current() {
            return current;
        }

        boolean isBroken() {
            return current.filter(Host::isBroken).isPresent();
        }

        /** Returns whether the host was broken. Its tasks and results are then lost, as if its process had ended. */
        boolean replaceIfBroken() {
            boolean isBroken = isBroken();
            if (isBroken) {
                current.orElseThrow().close();
                current = factory.get();
            }
            return isBroken;
        }
    }

    /** The actors of a node on one actor system. */
    interface Running extends AutoCloseable {

        /** The same for all lives of a node; whoever ends the node closes it. */
        ClusterAccess access();

        /** Starts them on the node's next actor system, after this one. */
        Running startAgain(ActorSystem<?> next, Optional<Host> host);

        /** Ends the graphs whose callers wait in {@code compute}; completes when that is recorded, or after a while. */
        CompletionStage<Void> endCalls();

        /** Gives this reason to all who wait for the session or use it later. */
        default void fail(String why) {}

        /** Says that the worker is about to leave; completes when nothing is lost if it does. */
        CompletionStage<Void> drain();

        /** Completes when the ends of graphs that clients know are in the catalogue, or cannot be for now. */
        CompletionStage<Void> settle();

        /** Completes when somebody wants the node to leave in good order. */
        CompletionStage<Void> askedToLeave();

        /** Completes when every coordinator has registered the worker; never if there is no worker. */
        CompletionStage<Void> registered();

        /** Completes when the worker found no coordinator for too long: it needs a new actor system. */
        CompletionStage<Void> orphaned();

        @Override
        void close();
    }

    /** The same, telling of each host and life that it starts. */
    NodeActors reportingTo(NodeStatus vitals);

    Host host(NodeSettings settings, ClassLoader userClasses);

    /** Starts what the cluster roles of the system ask for. */
    Running start(ActorSystem<?> system, NodeSettings settings, Optional<Host> host, AbandonedGraphs leftovers);

    /** Why a cluster and this node must exchange nothing, if their builds do not fit; empty too if it does not answer. */
    CompletionStage<Optional<String>> misfit(ActorSystem<?> system, HostPort coordinator);
}
