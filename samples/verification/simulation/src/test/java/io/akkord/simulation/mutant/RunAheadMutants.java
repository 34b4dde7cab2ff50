package io.akkord.simulation.mutant;

import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.HeldEvents;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import java.util.List;

/** Bugs in running pure tasks ahead of the commit. */
final class RunAheadMutants {

    private RunAheadMutants() {}

    static List<Mutant> all() {
        return List.of(
                new Mutant(
                        "impure-runs-ahead", "completions are held although an impure task reads them", AnyReader::new),
                new Mutant("answer-runs-ahead", "a client is answered while events are held", NoGate::new),
                new Mutant(
                        "forgotten-held-events",
                        "held events end with their supervisor, although the worker lives",
                        NoSuccession::new));
    }

    private static final class AnyReader extends Seams {
        @Override
        public boolean waitsForCommit(List<GraphEvent> events, HeldEvents held) {
            return !(held.mayHold()
                    && events.stream().allMatch(GraphEvent.TasksCompleted.class::isInstance)
                    && held.hold(events, false));
        }
    }

    private static final class NoGate extends Seams {
        @Override
        public boolean handles(Supervisor supervisor, GraphCommand command) {
            return command instanceof GraphCommand.DescribeGraph
                    && supervisor.receive(command) == Supervisor.Outcome.NOTHING;
        }
    }

    private static final class NoSuccession extends Seams {
        @Override
        public boolean inheritsHeldEvents() {
            return false;
        }
    }
}
