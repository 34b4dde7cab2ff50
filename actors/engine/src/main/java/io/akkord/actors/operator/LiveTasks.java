package io.akkord.actors.operator;

import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.GraphDamagedException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks what tasks do now. No question wakes a graph. Methods wait for their answers.
 * Safe for use by several threads.
 */
public final class LiveTasks {
    private record TaskId(String graph, int task) {}

    private final OperatorChannel channel;

    public LiveTasks(OperatorChannel channel) {
        this.channel = channel;
    }

    /** The tasks of a graph that wait or are being retried. */
    public PendingTasks pending(GraphId graph) {
        return channel.askGraph(ClientReply.Pending.class, graph, GraphCommand.GetPending::new)
                .tasks();
    }

    /** The tasks that run anywhere in the cluster. */
    public WorkerActivity running() {
        return ask(new WorkerActivity.Query("", 0, WorkerActivity.ALL_TASKS, false));
    }

    /** The tasks of a graph that run. */
    public WorkerActivity running(GraphId graph) {
        return ask(new WorkerActivity.Query(graph.value(), 0, WorkerActivity.ALL_TASKS, false));
    }

    /** As {@link #running(GraphId)}, with the newest lines of all its tasks. */
    public WorkerActivity log(GraphId graph) {
        return ask(
                new WorkerActivity.Query(graph.value(), find(graph, List.of()).life(), WorkerActivity.ALL_TASKS, true));
    }

    /**
     * The newest lines of one task, and its stack if it runs.
     *
     * @param task its key, the name of an output, or its number
     * @throws GraphNotFoundException if there is no such task
     */
    public WorkerActivity task(GraphId graph, String task) {
        ClientReply.TaskKeys found = find(graph, List.of(task));
        if (found.keys().isEmpty()) {
            throw new GraphNotFoundException(
                    "graph " + graph + " has no task \"" + task + "\"; give a key, the name of an output, or a number");
        }
        return ask(new WorkerActivity.Query(graph.value(), found.life(), found.tasks()[0], true));
    }

    /** The same task with its stack; empty if it runs no more. */
    public Optional<WorkerActivity.Running> withStack(WorkerActivity.Running task) {
        return ask(new WorkerActivity.Query(task.graph(), 0, task.task(), false)).running().stream()
                .filter(now -> now.node().equals(task.node()))
                .findFirst();
    }

    private ClientReply.TaskKeys find(GraphId graph, List<String> names) {
        return channel.askGraph(
                ClientReply.TaskKeys.class, graph, asker -> new GraphCommand.NameTasks(new int[0], names, asker));
    }

    private WorkerActivity ask(WorkerActivity.Query query) {
        WorkerActivity found = channel.ask(
                        AdminReply.Activity.class, asker -> new AdminCommand.GetActivity(query, true, asker))
                .activity();
        Map<TaskId, String> keys = new HashMap<>();
        Stream.concat(
                        found.running().stream().map(task -> new TaskId(task.graph(), task.task())),
                        found.log().stream().map(line -> new TaskId(query.graph(), line.task())))
                .distinct()
                .collect(Collectors.groupingBy(TaskId::graph))
                .forEach((graph, tasks) -> name(graph, tasks, keys));
        BiFunction<String, Integer, String> key =
                (graph, task) -> keys.getOrDefault(new TaskId(graph, task), "#" + task);
        return new WorkerActivity(
                found.running().stream()
                                .map(task -> task.named(key.apply(task.graph(), task.task())))
                                .toList(),
                        found.runningCount(),
                found.log().stream()
                                .map(line -> line.named(key.apply(query.graph(), line.task())))
                                .toList(),
                        found.silentNodes());
    }

    /** The tasks of a graph that was deleted meanwhile get no keys. */
    private void name(String graph, List<TaskId> tasks, Map<TaskId, String> keys) {
        for (int from = 0; from < tasks.size(); from += WorkerActivity.MOST_RUNNING) {
            int[] page = tasks.stream()
                    .skip(from)
                    .limit(WorkerActivity.MOST_RUNNING)
                    .mapToInt(TaskId::task)
                    .toArray();
            try {
                ClientReply.TaskKeys named = channel.askGraph(
                        ClientReply.TaskKeys.class,
                        new GraphId(graph),
                        asker -> new GraphCommand.NameTasks(page, List.of(), asker));
                for (int i = 0; i < named.tasks().length; i++) {
                    keys.put(new TaskId(graph, named.tasks()[i]), named.keys().get(i));
                }
            } catch (GraphRejectedException | GraphDamagedException gone) {
                return;
            }
        }
    }
}
