package io.akkord.persistence.schema;

import io.akkord.core.graph.growth.Decided;
import io.akkord.core.supervisor.event.GraphEvent;

/** Version 1 of the facts about choices, clean-ups, resumed graphs, replaced code and exposed values. Never change a field here: add a version beside it. */
final class WorkflowFactsV1 {

    private WorkflowFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.ChoiceMade.class, ChoiceMade.class, ChoiceMade::of, ChoiceMade::event);
        all.writes(1, GraphEvent.TasksSkipped.class, TasksSkipped.class, TasksSkipped::of, TasksSkipped::event);
        all.writes(
                1,
                GraphEvent.CleanUpsRequested.class,
                CleanUpsRequested.class,
                CleanUpsRequested::of,
                CleanUpsRequested::event);
        all.writes(
                1,
                GraphEvent.CallInterrupted.class,
                CallInterrupted.class,
                CallInterrupted::of,
                CallInterrupted::event);
        all.writes(
                1,
                GraphEvent.CancelRequested.class,
                CancelRequested.class,
                CancelRequested::of,
                CancelRequested::event);
        all.writes(1, GraphEvent.GraphResumed.class, GraphResumed.class, GraphResumed::of, GraphResumed::event);
        all.writes(1, GraphEvent.CodeReplaced.class, CodeReplaced.class, CodeReplaced::of, CodeReplaced::event);
        all.writes(1, GraphEvent.ValueExposed.class, ValueExposed.class, ValueExposed::of, ValueExposed::event);
    }

    record ChoiceMade(int vertex, int input, byte[] failure) {
        static ChoiceMade of(GraphEvent.ChoiceMade e) {
            return new ChoiceMade(
                    e.decision().vertex(), e.decision().input(), e.decision().failure());
        }

        GraphEvent.ChoiceMade event() {
            return new GraphEvent.ChoiceMade(new Decided(vertex, input, failure));
        }
    }

    record TasksSkipped(int[] tasks) {
        static TasksSkipped of(GraphEvent.TasksSkipped e) {
            return new TasksSkipped(e.tasks());
        }

        GraphEvent.TasksSkipped event() {
            return new GraphEvent.TasksSkipped(tasks);
        }
    }

    record CleanUpsRequested(int[] tasks) {
        static CleanUpsRequested of(GraphEvent.CleanUpsRequested e) {
            return new CleanUpsRequested(e.tasks());
        }

        GraphEvent.CleanUpsRequested event() {
            return new GraphEvent.CleanUpsRequested(tasks);
        }
    }

    record CallInterrupted(int call) {
        static CallInterrupted of(GraphEvent.CallInterrupted e) {
            return new CallInterrupted(e.call());
        }

        GraphEvent.CallInterrupted event() {
            return new GraphEvent.CallInterrupted(call);
        }
    }

    record CancelRequested(String reason, long wallMillis) {
        static CancelRequested of(GraphEvent.CancelRequested e) {
            return new CancelRequested(e.reason(), e.wallMillis());
        }

        GraphEvent.CancelRequested event() {
            return new GraphEvent.CancelRequested(reason, wallMillis);
        }
    }

    record GraphResumed(String by, long wallMillis) {
        static GraphResumed of(GraphEvent.GraphResumed e) {
            return new GraphResumed(e.by(), e.wallMillis());
        }

        GraphEvent.GraphResumed event() {
            return new GraphEvent.GraphResumed(by, wallMillis);
        }
    }

    record ValueExposed(String name, byte[] value) {
        static ValueExposed of(GraphEvent.ValueExposed e) {
            return new ValueExposed(e.name(), e.value());
        }

        GraphEvent.ValueExposed event() {
            return new GraphEvent.ValueExposed(name, value);
        }
    }

    record CodeReplaced(String hash, String by, long wallMillis) {
        static CodeReplaced of(GraphEvent.CodeReplaced e) {
            return new CodeReplaced(e.hash(), e.by(), e.wallMillis());
        }

        GraphEvent.CodeReplaced event() {
            return new GraphEvent.CodeReplaced(hash, by, wallMillis);
        }
    }
}
