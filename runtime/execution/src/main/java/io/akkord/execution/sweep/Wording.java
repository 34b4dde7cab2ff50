package io.akkord.execution.sweep;

import io.akkord.api.internal.UnicodeText;
import io.akkord.core.explain.OperationNames;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.execution.inline.ClusterListener;
import java.util.regex.Pattern;

/** Describes tasks and commits in the user's names. */
final class Wording {
    private static final Pattern LAMBDA = Pattern.compile("(\\w+)\\.lambda\\$(\\w+?)\\$\\S*");

    private Wording() {}

    static String task(GraphView state, int task) {
        CompiledGraph graph = state.graph();
        String operation = OperationNames.of(graph, graph.operationRow(task));
        return (operation.contains("lambda$") ? LAMBDA.matcher(operation).replaceAll("a lambda in $1.$2") : operation)
                + (graph.hasKey(task) ? " (" + graph.key(task) + ")" : "");
    }

    /** Whether the task runs code, unlike a timer or a constant. */
    static boolean runsCode(OperationSpec operation) {
        return operation.kind() == OperationSpec.Kind.FUSED
                || (!operation.className().isEmpty() && operation.kind() != OperationSpec.Kind.AWAIT);
    }

    /** Names a commit by the first of its events that means something to a user. */
    static String commit(ClusterListener.Commit commit) {
        return commit.events().stream()
                .map(event -> event(commit, event))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElseGet(() -> "the progress of " + commit.graph());
    }

    private static String event(ClusterListener.Commit commit, GraphEvent event) {
        if (event instanceof GraphEvent.TasksCompleted completed) {
            return "the result of "
                    + task(commit.state(), completed.completions().tasks()[0]);
        }
        if (event instanceof GraphEvent.TasksDispatched dispatched) {
            return "the start of " + task(commit.state(), dispatched.tasks()[0]);
        }
        if (event instanceof GraphEvent.TaskFailed failed) {
            return "the failure of " + task(commit.state(), failed.task());
        }
        if (event instanceof GraphEvent.SignalReceived || event instanceof GraphEvent.TypedSignalReceived) {
            return "a signal to " + commit.graph();
        }
        if (event instanceof GraphEvent.GraphSubmitted) {
            return "the submission of " + commit.graph();
        }
        if (event instanceof GraphEvent.GraphPassivated) {
            return "the passivation of " + commit.graph();
        }
        return event instanceof GraphEvent.GraphCompleted ? "the end of " + commit.graph() : "";
    }

    static String failure(Throwable thrown) {
        return thrown.getClass().getSimpleName()
                + (thrown.getMessage() == null
                        ? ""
                        : ": "
                                + UnicodeText.abbreviate(
                                        thrown.getMessage()
                                                .strip()
                                                .lines()
                                                .findFirst()
                                                .orElse(""),
                                        300,
                                        "…"));
    }
}
