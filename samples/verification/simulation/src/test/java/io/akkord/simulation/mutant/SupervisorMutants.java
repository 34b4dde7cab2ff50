package io.akkord.simulation.mutant;

import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.Decision;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import java.util.List;
import java.util.Optional;

/** Bugs in held replies, passivation and retention. */
final class SupervisorMutants {
    private SupervisorMutants() {}

    static List<Mutant> all() {
        return List.of(
                releasesReplies(
                        "unheld-reply",
                        "an extension is acknowledged before it is committed",
                        GraphCommand.ExtendGraph.class),
                new Mutant(
                        "late-wake-up", "a passivated graph asks to be woken three seconds too late", LateWakeUp::new),
                new Mutant(
                        "pruned-while-passivated",
                        "a passivated graph is pruned as if it had ended",
                        PrunesPassivated::new));
    }

    /** The held replies are released as soon as such a command has been handled. */
    static Mutant releasesReplies(String name, String what, Class<? extends GraphCommand> type) {
        return new Mutant(name, what, () -> new Seams() {
            @Override
            public boolean handles(Supervisor supervisor, GraphCommand command) {
                if (!type.isInstance(command)) {
                    return false;
                }
                supervisor.receive(command);
                supervisor.carryOut(new Decision(List.of(), List.of()));
                return true;
            }
        });
    }

    private static final class LateWakeUp extends Seams {
        @Override
        public CatalogueCommand toCatalogue(CatalogueCommand command) {
            return command instanceof CatalogueCommand.WakeLater later && later.wallMillis() < Long.MAX_VALUE / 2
                    ? new CatalogueCommand.WakeLater(later.graph(), later.wallMillis() + 3_000)
                    : command;
        }
    }

    private static final class PrunesPassivated extends Seams {
        @Override
        public Optional<Decision> prunes(Supervisor supervisor) {
            GraphScheduler graph = supervisor.scheduler();
            return supervisor
                    .prune()
                    .or(() -> graph.passivation()
                            .wakeMillis()
                            .map(millis -> new Decision(
                                    List.of(new GraphEvent.GraphPruned(graph.lastEvent() + 1, graph.epoch(), millis)),
                                    List.of())));
        }
    }
}
