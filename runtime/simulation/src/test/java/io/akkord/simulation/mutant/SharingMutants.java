package io.akkord.simulation.mutant;

import io.akkord.core.liveness.Roster;
import io.akkord.core.message.ToWorker;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import io.akkord.simulation.engine.SimRandom;
import java.util.List;

/** Bugs that give no wrong result, but waste slots or let a graph starve. */
final class SharingMutants {

    private SharingMutants() {}

    static List<Mutant> all() {
        return List.of(
                new Mutant("ignored-retract", "a worker never gives waiting tasks back", IgnoredRetract::new, true),
                new Mutant(
                        "unpublished-joiner",
                        "supervisors never hear of a worker that joins later",
                        UnpublishedJoiner::new,
                        true),
                new Mutant("neglected-graph", "workers never serve one of the graphs", NeglectedGraph::new, true));
    }

    private static final class IgnoredRetract extends Seams {
        @Override
        public ToWorker taken(String workerId, ToWorker message) {
            return message instanceof ToWorker.Retract ? null : message;
        }
    }

    private static final class UnpublishedJoiner extends Seams {
        /** A simulated worker's incarnation is the time of its start. */
        @Override
        public Roster published(Roster roster) {
            return new Roster(
                    roster.version(),
                    roster.workers().stream()
                            .filter(worker -> worker.incarnation() < SimRandom.SECOND)
                            .toList(),
                    roster.leaving(),
                    roster.deaths(),
                    roster.stuck());
        }
    }

    private static final class NeglectedGraph extends Seams {
        @Override
        public ToWorker taken(String workerId, String graph, ToWorker message) {
            return graph.equals("graph-1") && message instanceof ToWorker.Dispatch ? null : message;
        }
    }
}
