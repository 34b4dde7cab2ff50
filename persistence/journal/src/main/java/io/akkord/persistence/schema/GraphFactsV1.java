package io.akkord.persistence.schema;

import io.akkord.api.GraphStatus;
import io.akkord.core.supervisor.event.GraphEvent;

/** Version 1 of the facts about a graph as a whole. Never change a field here: add a version beside it. */
final class GraphFactsV1 {

    private GraphFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.EpochStarted.class, EpochStarted.class, EpochStarted::of, EpochStarted::event);
        all.writes(1, GraphEvent.GraphPart.class, GraphPart.class, GraphPart::of, GraphPart::event);
        all.writes(1, GraphEvent.GraphExtended.class, GraphExtended.class, GraphExtended::of, GraphExtended::event);
        all.writes(1, GraphEvent.GraphSealed.class, GraphSealed.class, GraphSealed::of, GraphSealed::event);
        all.writes(1, GraphEvent.GraphCancelled.class, GraphCancelled.class, GraphCancelled::of, GraphCancelled::event);
        all.writes(1, GraphEvent.GraphCompleted.class, GraphCompleted.class, GraphCompleted::of, GraphCompleted::event);
        all.writes(1, GraphEvent.GraphPruned.class, GraphPruned.class, GraphPruned::of, GraphPruned::event);
    }

    record EpochStarted(long epoch, String node, long wallMillis) {
        static EpochStarted of(GraphEvent.EpochStarted e) {
            return new EpochStarted(e.epoch(), e.node(), e.wallMillis());
        }

        GraphEvent.EpochStarted event() {
            return new GraphEvent.EpochStarted(epoch, node, wallMillis);
        }
    }

    record GraphPart(long sequence, int index, byte[] bytes) {
        static GraphPart of(GraphEvent.GraphPart e) {
            return new GraphPart(e.sequence(), e.index(), e.bytes());
        }

        GraphEvent.GraphPart event() {
            return new GraphEvent.GraphPart(sequence, index, bytes);
        }
    }

    record GraphExtended(long sequence, int parts, long digest) {
        static GraphExtended of(GraphEvent.GraphExtended e) {
            return new GraphExtended(e.sequence(), e.parts(), e.digest());
        }

        GraphEvent.GraphExtended event() {
            return new GraphEvent.GraphExtended(sequence, parts, digest);
        }
    }

    record GraphSealed(long sequence) {
        static GraphSealed of(GraphEvent.GraphSealed e) {
            return new GraphSealed(e.sequence());
        }

        GraphEvent.GraphSealed event() {
            return new GraphEvent.GraphSealed(sequence);
        }
    }

    record GraphCancelled(String reason, long wallMillis) {
        static GraphCancelled of(GraphEvent.GraphCancelled e) {
            return new GraphCancelled(e.reason(), e.wallMillis());
        }

        GraphEvent.GraphCancelled event() {
            return new GraphEvent.GraphCancelled(reason, wallMillis);
        }
    }

    record GraphCompleted(String outcome, String message, long wallMillis) {
        static GraphCompleted of(GraphEvent.GraphCompleted e) {
            return new GraphCompleted(e.outcome().name(), e.message(), e.wallMillis());
        }

        GraphEvent.GraphCompleted event() {
            return new GraphEvent.GraphCompleted(
                    Columns.constant(GraphStatus.State.class, outcome), message, wallMillis);
        }
    }

    record GraphPruned(long number, long epoch, long wallMillis) {
        static GraphPruned of(GraphEvent.GraphPruned e) {
            return new GraphPruned(e.number(), e.epoch(), e.wallMillis());
        }

        GraphEvent.GraphPruned event() {
            return new GraphEvent.GraphPruned(number, epoch, wallMillis);
        }
    }
}
