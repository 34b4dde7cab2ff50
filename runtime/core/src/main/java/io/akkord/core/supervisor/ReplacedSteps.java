package io.akkord.core.supervisor;

import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.replay.CallText;
import io.akkord.core.replay.Markers;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the steps that did not happen because their calls threw a cancellation instead. Such a step may have been meant as a compensation. */
final class ReplacedSteps {

    private static final int NAMED = 3;

    private ReplacedSteps() {}

    /** For the graph's status; empty if no step was replaced. */
    static Optional<String> message(GraphView state) {
        if (state.calls().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(state.cleanUps()
                        .interruptedCalls()
                        .boxed()
                        .flatMap(call -> of(state, call).stream())
                        .distinct()
                        .limit(NAMED)
                        .collect(Collectors.joining("; ")))
                .filter(text -> !text.isEmpty());
    }

    /** Describes a call that has thrown the cancellation; empty if it had no effect left to run, or belongs to a saga. */
    static Optional<String> of(GraphView state, int call) {
        CallTable calls = state.calls();
        boolean isOfSaga = calls.is(call, CallHeader.Role.STEP) || calls.is(call, CallHeader.Role.COMMIT);
        return isOfSaga || calls.tasks(call).noneMatch(task -> isReplaced(state, task))
                ? Optional.empty()
                : Optional.of("the cancellation replaced the step " + CallText.of(calls, call) + " of task "
                        + state.graph().key(calls.id(call).task())
                        + " (use Saga or Cancellation.shield for steps that must run)");
    }

    private static boolean isReplaced(GraphView state, int task) {
        return (state.graph().options(task).effect()
                        || Markers.isAction(state.graph().operation(task)))
                && !state.hasThrown(task)
                && state.halt(task) != 0;
    }
}
