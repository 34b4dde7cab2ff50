package io.akkord.core.supervisor;

import io.akkord.api.GraphStatus;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.replay.CallText;
import io.akkord.core.replay.Markers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a workflow again from one of its steps. The calls from that step on leave the history, so the next replay makes new ones, whose
 * effects have new tokens. Nothing is undone, and the signals that those calls had taken are delivered again.
 */
public final class WorkflowResets {

    /** What a reset from a step would do. */
    public sealed interface Plan {}

    /** @param repeated names the effects that have run from the call on */
    public record Possible(int call, List<String> repeated) implements Plan {}

    public record Refused(String why) implements Plan {}

    private static final Pattern NUMBERED = Pattern.compile("(.+)#([1-9]\\d{0,8})");
    private static final int MOST_NAMES = 30;
    private static final int MOST_EFFECTS = 300;

    private final GraphView state;
    private final Recorder recorder;
    private final FutureChanges futures;
    private final WaitGate waits;
    private final Divergences divergences;

    WorkflowResets(GraphView state, Recorder recorder, FutureChanges futures, WaitGate waits, Divergences divergences) {
        this.state = state;
        this.recorder = recorder;
        this.futures = futures;
        this.waits = waits;
        this.divergences = divergences;
    }

    /** @param step the name of a step or of an awaited signal, followed by "#" and a number if it occurs several times */
    public Plan plan(String step) {
        if (state.cleanUps().cancellation().isPresent()
                || (state.isEnded() && state.outcome() != GraphStatus.State.FAILED)) {
            return new Refused(
                    "only a workflow that is running or has failed can be reset, and this one has completed or was cancelled; start a new one");
        }
        Matcher numbered = NUMBERED.matcher(step);
        String name = numbered.matches() ? numbered.group(1) : step;
        int[] calls = steps().filter(
                        call -> CallText.stepNames(state.calls(), call).anyMatch(name::equals))
                .toArray();
        if (calls.length == 0) {
            return new Refused("no open workflow of this graph has called a step \"" + name + "\"; its steps are "
                    + steps().boxed()
                            .flatMap(call -> CallText.stepNames(state.calls(), call))
                            .distinct()
                            .limit(MOST_NAMES)
                            .toList());
        }
        int number = numbered.matches() ? Integer.parseInt(numbered.group(2)) : calls.length == 1 ? 1 : 0;
        if (number < 1 || number > calls.length) {
            return new Refused("the step was called " + (calls.length == 1 ? "once" : calls.length + " times")
                    + "; choose one of " + name + "#1 to " + name + "#" + calls.length);
        }
        int call = calls[number - 1];
        return obstacle(call).<Plan>map(Refused::new).orElseGet(() -> new Possible(call, repeated(call)));
    }

    /** The calls of the outermost workflows that have not returned. */
    private IntStream steps() {
        CallTable calls = state.calls();
        return IntStream.range(0, state.tasks().count())
                .filter(task -> calls.of(task) == CallTable.NONE
                        && !state.tasks().isRecorded(task)
                        && !state.graph().options(task).effect())
                .flatMap(calls::by)
                .filter(call -> !calls.is(call, CallHeader.Role.UNDO))
                .sorted();
    }

    private IntStream tasksFrom(int call) {
        return Arrays.stream(state.calls().from(call))
                .flatMap(state.calls()::tasks)
                .sorted();
    }

    private Optional<String> obstacle(int call) {
        CallTable calls = state.calls();
        int workflow = calls.id(call).task();
        if (state.cleanUps().isInterrupted(workflow)
                || (state.halt(workflow) != 0
                        && !(state.isEnded() && state.hasThrown(workflow) && state.failsGraph(workflow)))) {
            return Optional.of("the workflow was cancelled, or the rest of its graph has gone on from its failure");
        }
        if (state.isEnded() && futures.whyNotResumable().isPresent()) {
            return futures.whyNotResumable();
        }
        OptionalInt undone = Arrays.stream(calls.from(call))
                .filter(each -> calls.is(each, CallHeader.Role.SETTLE))
                .flatMap(each -> calls.header(each).subjects().stream().mapToInt(step -> calls.find(step.call())))
                .filter(step -> step < call)
                .min();
        if (undone.isPresent()) {
            return Optional.of("a saga has undone the earlier step " + CallText.of(calls, undone.getAsInt())
                    + ", on which the workflow would then rely; reset from that step");
        }
        return tasksFrom(call)
                .filter(task -> !state.tasks().isFinal(task) && state.hasOpenTryOfEffect(task))
                .mapToObj(task -> "the effect " + state.graph().key(task)
                        + " may still be running; pause the graph, and reset it when that attempt has ended")
                .findFirst();
    }

    private List<String> repeated(int call) {
        List<String> all = tasksFrom(call)
                .filter(task -> Markers.isAction(state.graph().operation(task))
                        || (state.graph().options(task).effect()
                                && state.tasks().attempt(task) > 0))
                .filter(task -> !state.calls().is(state.calls().of(task), CallHeader.Role.COMMIT))
                .mapToObj(task -> CallText.of(state.graph().operation(task))
                        + (state.tasks().isRecorded(task) ? " (completed)" : " (attempted)"))
                .toList();
        return all.size() <= MOST_EFFECTS
                ? all
                : Stream.concat(
                                all.stream().limit(MOST_EFFECTS),
                                Stream.of("and " + (all.size() - MOST_EFFECTS) + " more"))
                        .toList();
    }

    /** Carries out a plan. A graph that had failed must have been resumed just before. */
    public void carryOut(Possible plan, long request, String by, long wallMillis) {
        int workflow = state.calls().id(plan.call()).task();
        int[] calls = state.calls().from(plan.call());
        int[] tasks = tasksFrom(plan.call()).toArray();
        IntStream late = Arrays.stream(state.lateTasks().all())
                .filter(vertex -> state.halt(vertex) == 0
                        && Arrays.binarySearch(calls, state.lateTasks().call(vertex)) >= 0);
        int[] open = IntStream.concat(
                        late, Arrays.stream(tasks).filter(task -> !state.tasks().isFinal(task)))
                .toArray();

        futures.stopAttempts(workflow);

        divergences.forget(workflow);
        recorder.record(new GraphEvent.WorkflowReset(plan.call(), request, by, wallMillis));
        futures.discard(open);
        waits.returnSignalsOf(Arrays.stream(tasks));
        if (state.hasThrown(workflow)) {
            futures.retryGraph(() -> {});
        }
    }
}
