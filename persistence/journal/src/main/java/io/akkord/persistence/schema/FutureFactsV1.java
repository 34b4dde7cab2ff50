package io.akkord.persistence.schema;

import io.akkord.core.supervisor.event.GraphEvent;

/** Version 1 of what clients did to single tasks. Never change a field here: add a version beside it. */
final class FutureFactsV1 {
    private FutureFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.TaskCancelled.class, TaskCancelled.class, TaskCancelled::of, TaskCancelled::event);
        all.writes(1, GraphEvent.TasksRevived.class, TasksRevived.class, TasksRevived::of, TasksRevived::event);
    }

    record TaskCancelled(int task, int[] skipped) {
        static TaskCancelled of(GraphEvent.TaskCancelled e) {
            return new TaskCancelled(e.task(), e.skipped());
        }

        GraphEvent.TaskCancelled event() {
            return new GraphEvent.TaskCancelled(task, skipped);
        }
    }

    record TasksRevived(int[] tasks) {
        static TasksRevived of(GraphEvent.TasksRevived e) {
            return new TasksRevived(e.tasks());
        }

        GraphEvent.TasksRevived event() {
            return new GraphEvent.TasksRevived(tasks);
        }
    }
}
