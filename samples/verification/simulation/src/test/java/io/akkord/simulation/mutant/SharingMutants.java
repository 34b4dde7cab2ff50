package io.akkord.simulation.mutant;

import io.akkord.core.allocation.SlotClaim;
import io.akkord.core.allocation.SlotUsage;
import io.akkord.core.liveness.Roster;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.CatalogueCommand;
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
                new Mutant(
                        "lost-place",
                        "a queued graph is passivated without a place at the allocator",
                        LostPlace::new,
                        true),
                new Mutant(
                        "unreleased-slots",
                        "the allocator never hears that a graph has ended",
                        UnreleasedSlots::new,
                        true),
                new Mutant(
                        "hidden-holdings",
                        "supervisors do not report the slots that they use",
                        HiddenHoldings::new,
                        true),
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

    private static final class LostPlace extends Seams {
        @Override
        public CatalogueCommand toCatalogue(CatalogueCommand command) {
            return command instanceof CatalogueCommand.QueueGraph queued
                    ? new CatalogueCommand.WakeLater(queued.claim().graph(), queued.wallMillis())
                    : command;
        }
    }

    private static final class UnreleasedSlots extends Seams {
        @Override
        public CatalogueCommand toCatalogue(CatalogueCommand command) {
            return command instanceof CatalogueCommand.ReleaseSlots || command instanceof CatalogueCommand.LeaveGraph
                    ? new CatalogueCommand.ReleaseSlots("nobody")
                    : command;
        }
    }

    private static final class HiddenHoldings extends Seams {
        @Override
        public CatalogueCommand toCatalogue(CatalogueCommand command) {
            if (!(command instanceof CatalogueCommand.ClaimSlots report)) {
                return command;
            }
            SlotClaim claim = report.claim();
            SlotUsage usage = new SlotUsage(
                    List.of(), 0, claim.usage().wants(), claim.usage().waits(), false, 0, 0);
            return new CatalogueCommand.ClaimSlots(
                    new SlotClaim(
                            claim.graph(),
                            claim.entitlement(),
                            usage,
                            claim.obeys(),
                            claim.allocator(),
                            claim.lastGrant()),
                    report.replyTo());
        }
    }
}
