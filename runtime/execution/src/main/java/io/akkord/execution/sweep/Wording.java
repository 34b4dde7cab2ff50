package io.akkord.execution.sweep;

import io.akkord.api.internal.UnicodeText;
import io.akkord.core.explain.OperationNames;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.inline.ClusterListener;
import io.akkord.execution.value.ValueCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Describes tasks and commits in the user's names. */
final class Wording {
    private static final Pattern LAMBDA = Pattern.compile("(\\w+)\\.lambda\\$(\\w+?)\\$\\S*");

    /** Paths are not shown, because a temporary directory differs from run to run. */
    private static final Pattern PLAIN_TEXT = Pattern.compile("[^\\p{Cntrl}/\\\\()]{0,32}");

    private static final int MOST_ARGUMENT_BYTES = 256;
    private static final String NOT_SHOWN = "…";
    private static final ValueCodec CODEC = new ValueCodec(AllowList.of(List.of()), Wording.class.getClassLoader());

    private Wording() {}

    static String task(GraphView state, int task) {
        CompiledGraph graph = state.graph();
        return operation(graph, task) + (graph.hasKey(task) ? " (" + graph.key(task) + ")" : "");
    }

    private static String operation(CompiledGraph graph, int task) {
        String name = OperationNames.of(graph, graph.operationRow(task));
        if (name.contains("lambda$")) {
            return LAMBDA.matcher(name).replaceAll("a lambda in $1.$2");
        }
        OperationSpec operation = graph.operation(task);
        return switch (operation.kind()) {
            case FIRST, WITHIN, GATHER -> "Task." + name;
            case AWAIT -> name.equals("shared") ? "another graph's result" : "the awaited " + name;
            case CALL -> operation.belongsToLibrary() ? name : name + arguments(graph, task);
            default -> name;
        };
    }

    /** Lists the arguments of a call if any of them is a short text, a number or a boolean. */
    private static String arguments(CompiledGraph graph, int task) {
        if (graph.literalLength(task) > MOST_ARGUMENT_BYTES) {
            return "";
        }
        List<String> arguments = new ArrayList<>(Collections.nCopies(graph.inputCount(task), NOT_SHOWN));
        for (LiteralBlock.Entry literal : LiteralBlock.decode(graph.literalBlock(task))) {
            arguments.add(literal.position(), argument(literal.value()));
        }
        return arguments.stream().allMatch(NOT_SHOWN::equals) ? "" : "(" + String.join(", ", arguments) + ")";
    }

    private static String argument(byte[] encoded) {
        try {
            Object value = CODEC.decodeWithoutClasses(encoded);
            if (value instanceof String text && PLAIN_TEXT.matcher(text).matches()) {
                return '"' + text + '"';
            }
            return value instanceof Number || value instanceof Boolean ? value.toString() : NOT_SHOWN;
        } catch (RuntimeException needsItsClass) {
            return NOT_SHOWN;
        }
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
        switch (event) {
            case GraphEvent.TasksCompleted(var _, var completions) -> {
                int task = completions.tasks()[0];
                return (isWait(commit, task) ? "" : "the result of ") + task(commit.state(), task);
            }
            case GraphEvent.TasksDispatched dispatched -> {
                int task = dispatched.tasks()[0];
                return (isWait(commit, task) ? "the arrival of " : "the start of ") + task(commit.state(), task);
            }
            case GraphEvent.TaskFailed failed -> {
                return "the failure of " + task(commit.state(), failed.task());
            }
            case GraphEvent.RetryScheduled retry -> {
                return "a failed attempt of " + task(commit.state(), retry.task());
            }
            case GraphEvent.TimersSet _ -> {
                return "a timer of " + commit.graph();
            }
            case GraphEvent.TasksRetracted _,
                    GraphEvent.SignalReceived _,
                    GraphEvent.TypedSignalReceived _,
                    GraphEvent.SignalReturned _,
                    GraphEvent.SignalTaken _,
                    GraphEvent.ResultTaken _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
        if (signal(event).isPresent()) {
            return signal(event).get() + " to " + commit.graph();
        }
        return switch (event) {
            case GraphEvent.GraphSubmitted _ -> "the submission of " + commit.graph();
            case GraphEvent.GraphPassivated _ -> "the passivation of " + commit.graph();
            case GraphEvent.GraphPart _,
                    GraphEvent.GraphExtended _,
                    GraphEvent.GraphSealed _,
                    GraphEvent.CancelRequested _,
                    GraphEvent.GraphPaused _,
                    GraphEvent.GraphUnpaused _,
                    GraphEvent.SharingSet _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ ->
                event instanceof GraphEvent.GraphCompleted ? "the end of " + commit.graph() : "";
        };
    }

    private static boolean isWait(ClusterListener.Commit commit, int task) {
        return commit.state().graph().operation(task).kind() == OperationSpec.Kind.AWAIT;
    }

    private static Optional<String> signal(GraphEvent event) {
        GraphEvent plain = event instanceof GraphEvent.TypedSignalReceived typed ? typed.signal() : event;
        return plain instanceof GraphEvent.SignalReceived signal
                ? Optional.of("the signal \"" + signal.name() + '"')
                : Optional.empty();
    }

    /** Describes what has happened to a graph, if the event is worth a line among the steps of a report. */
    static Optional<String> news(GraphEvent event) {
        return switch (event) {
            case GraphEvent.GraphCompleted(var outcome, var _, var _) -> Optional.of("ends as " + outcome);
            case GraphEvent.GraphPassivated _ -> Optional.of("is passivated (unloaded while it waits)");
            case GraphEvent.CancelRequested _,
                    GraphEvent.GraphPaused _,
                    GraphEvent.GraphUnpaused _,
                    GraphEvent.SharingSet _,
                    GraphEvent.GraphResumed _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> signal(event).map(signal -> "receives " + signal);
        };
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
