package io.akkord.core.supervisor;

import io.akkord.api.TaskCancelledException;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.message.Failure;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Names the effects that hold up a handler, a clean-up or a saga, and lets an operator give them up.
 *
 * @param effects gives those effects, as far as they are known now
 */
public record BlockingEffects(GraphView state, TaskReports reports, Supplier<IntStream> effects) {

    /** What the graph's status says; empty if no effect holds up anything. */
    public Optional<String> message() {
        return effects.get().mapToObj(this::describe).findFirst();
    }

    private String describe(int task) {
        String key = state.graph().key(task);
        return (state.calls().is(state.calls().of(task), CallHeader.Role.UNDO)
                        ? "a saga waits for its undo " + key
                        : "a handler waits until the effect " + key + " has ended")
                + "; to go on without it, run: akkord resume GRAPH --abandon-effect";
    }

    /** Fails the effect that the {@link #message} names. Returns the refusal, if there is none. */
    public Optional<String> abandon(String by) {
        OptionalInt first =
                state.isEnded() ? OptionalInt.empty() : effects.get().findFirst();
        first.ifPresent(task -> reports.unsatisfiable(
                task,
                Failure.of(
                        TaskCancelledException.class.getName(),
                        by + " gave up this effect, which may or may not have happened")));
        return first.isPresent()
                ? Optional.empty()
                : Optional.of("no effect holds up a handler of this graph, so there is nothing to abandon");
    }
}
