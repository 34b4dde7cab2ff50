package io.akkord.persistence.schema;

import io.akkord.core.graph.CallId;
import io.akkord.core.supervisor.event.GraphEvent;

/** Version 1 of the facts about what bodies call for. Never change a field here: add a version beside it. */
final class CallFactsV1 {

    private CallFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.TasksCalled.class, TasksCalled.class, TasksCalled::of, TasksCalled::event);
    }

    record TasksCalled(int task, long high, long low, int nth, byte[] segment) {
        static TasksCalled of(GraphEvent.TasksCalled e) {
            CallId call = e.call();
            return new TasksCalled(call.task(), call.high(), call.low(), call.nth(), e.tasks());
        }

        GraphEvent.TasksCalled event() {
            return new GraphEvent.TasksCalled(new CallId(task, high, low, nth), segment);
        }
    }
}
