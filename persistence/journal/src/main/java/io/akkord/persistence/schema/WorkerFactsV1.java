package io.akkord.persistence.schema;

import io.akkord.core.supervisor.event.GraphEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Version 1 of the facts about workers. Never change a field here: add a version beside it. */
final class WorkerFactsV1 {

    private WorkerFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.WorkerSeen.class, WorkerSeen.class, WorkerSeen::of, WorkerSeen::event);
        all.writes(1, GraphEvent.WorkerAdopted.class, WorkerAdopted.class, WorkerAdopted::of, WorkerAdopted::event);
        all.writes(1, GraphEvent.WorkerLost.class, WorkerLost.class, WorkerLost::of, WorkerLost::event);
        all.writes(1, GraphEvent.WorkerLeaving.class, WorkerLeaving.class, WorkerLeaving::of, WorkerLeaving::event);
        all.writes(1, GraphEvent.TasksRetracted.class, TasksRetracted.class, TasksRetracted::of, TasksRetracted::event);
        all.writes(
                1,
                GraphEvent.EffectsRecalled.class,
                EffectsRecalled.class,
                EffectsRecalled::of,
                EffectsRecalled::event);
        all.writes(1, GraphEvent.ResultsMissing.class, ResultsMissing.class, ResultsMissing::of, ResultsMissing::event);
        all.writes(1, GraphEvent.ResultsAdopted.class, ResultsAdopted.class, ResultsAdopted::of, ResultsAdopted::event);
    }

    record WorkerSeen(int worker, String workerId, String node) {
        static WorkerSeen of(GraphEvent.WorkerSeen e) {
            return new WorkerSeen(e.worker(), e.workerId(), e.node());
        }

        GraphEvent.WorkerSeen event() {
            return new GraphEvent.WorkerSeen(worker, workerId, node);
        }
    }

    /** A named counter of a worker. */
    record Resource(String name, int amount) {}

    record WorkerAdopted(
            int worker, String node, List<String> roles, int slots, List<Resource> resources, long memoryBytes) {
        static WorkerAdopted of(GraphEvent.WorkerAdopted e) {
            List<Resource> resources = new ArrayList<>();
            e.resources().forEach((name, amount) -> resources.add(new Resource(name, amount)));
            return new WorkerAdopted(e.worker(), e.node(), e.roles(), e.slots(), resources, e.memoryBytes());
        }

        GraphEvent.WorkerAdopted event() {
            Map<String, Integer> named = new TreeMap<>();
            resources.forEach(each -> named.put(each.name(), each.amount()));
            return new GraphEvent.WorkerAdopted(worker, node, roles, slots, named, memoryBytes);
        }
    }

    record WorkerLost(int worker, int[] tasks, byte[] executing) {
        WorkerLost {
            Columns.sameLength("WorkerLost", tasks.length, executing.length);
        }

        static WorkerLost of(GraphEvent.WorkerLost e) {
            return new WorkerLost(e.worker(), e.tasks(), e.executing());
        }

        GraphEvent.WorkerLost event() {
            return new GraphEvent.WorkerLost(worker, tasks, executing);
        }
    }

    record EffectsRecalled(int[] tasks) {
        static EffectsRecalled of(GraphEvent.EffectsRecalled e) {
            return new EffectsRecalled(e.tasks());
        }

        GraphEvent.EffectsRecalled event() {
            return new GraphEvent.EffectsRecalled(tasks);
        }
    }

    record TasksRetracted(int worker, int[] tasks) {
        static TasksRetracted of(GraphEvent.TasksRetracted e) {
            return new TasksRetracted(e.worker(), e.tasks());
        }

        GraphEvent.TasksRetracted event() {
            return new GraphEvent.TasksRetracted(worker, tasks);
        }
    }

    /** Results and attempts are two lists: their lengths may differ. */
    record ResultsMissing(int worker, int[] results, int[] attempts) {
        static ResultsMissing of(GraphEvent.ResultsMissing e) {
            return new ResultsMissing(e.worker(), e.results(), e.attempts());
        }

        GraphEvent.ResultsMissing event() {
            return new GraphEvent.ResultsMissing(worker, results, attempts);
        }
    }

    record ResultsAdopted(int worker, int[] results, long[] sizes) {
        ResultsAdopted {
            Columns.sameLength("ResultsAdopted", results.length, sizes.length);
        }

        static ResultsAdopted of(GraphEvent.ResultsAdopted e) {
            return new ResultsAdopted(e.worker(), e.results(), e.sizes());
        }

        GraphEvent.ResultsAdopted event() {
            return new GraphEvent.ResultsAdopted(worker, results, sizes);
        }
    }

    record WorkerLeaving(int worker) {
        static WorkerLeaving of(GraphEvent.WorkerLeaving e) {
            return new WorkerLeaving(e.worker());
        }

        GraphEvent.WorkerLeaving event() {
            return new GraphEvent.WorkerLeaving(worker);
        }
    }
}
