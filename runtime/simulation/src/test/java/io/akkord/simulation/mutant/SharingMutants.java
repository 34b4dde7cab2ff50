package io.akkord.simulation.mutant;

import io.akkord.core.liveness.Roster;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import io.akkord.simulation.engine.SimRandom;
import java.util.Arrays;
import java.util.List;

/** Bugs that waste slots, let a graph starve, or run a moved task twice. */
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
                new Mutant("silent-backlog", "a worker never reports its stalled tasks", SilentBacklog::new, true),
                new Mutant(
                        "false-yield", "a worker says that it gives tasks back, and runs them", FalseYield::new, true),
                new Mutant("neglected-graph", "workers never serve one of the graphs", NeglectedGraph::new, true));
    }

    private static final class IgnoredRetract extends Seams {
        @Override
        public ToWorker taken(String workerId, ToWorker message) {
            return message instanceof ToWorker.Retract || message instanceof ToWorker.Yield ? null : message;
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

    private static final class SilentBacklog extends Seams {
        @Override
        public ToSupervisor reported(String workerId, ToSupervisor message) {
            return message instanceof ToSupervisor.Backlog ? null : message;
        }
    }

    private static final class FalseYield extends Seams {
        private int[] wanted = {};

        @Override
        public ToWorker taken(String workerId, ToWorker message) {
            if (message instanceof ToWorker.Yield request) {
                wanted = request.tasks();
                return new ToWorker.Yield(request.request(), new int[0], false);
            }
            return message;
        }

        @Override
        public ToSupervisor reported(String workerId, ToSupervisor message) {
            return message instanceof ToSupervisor.Yielded answer
                    ? new ToSupervisor.Yielded(
                            answer.request(),
                            wanted,
                            Arrays.stream(wanted).map(task -> 1).toArray())
                    : message;
        }
    }
}
