package io.akkord.core.supervisor;

import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.EntityGraph;
import io.akkord.core.await.Given;
import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides when an {@linkplain EntityGraph entity} continues as a new run, and what that run begins with. It reads the tasks that
 * every release has built, and the entity's own code knows nothing of runs.
 *
 * <p>A run can end between two calls: the last call that it has accepted has ended, and no task has an outcome that depends on the
 * next one. The new run gets the state as a signal, and gets back the call that the last wait holds.
 */
public final class EntityRuns {

    private static final int MOST_CALLS = 500;
    private static final long MOST_STORED_BYTES = 2 << 20;

    /** A call stores the state twice, so a large state is kept for about three calls. */
    private static final int MOST_STATES = 6;

    private static final String STATE = "state of the previous run";
    private static final int NONE = -1;

    private final GraphView state;

    /** The last call that is known not to end the run. */
    private int passed = NONE;

    public EntityRuns(GraphView state) {
        this.state = state;
    }

    private boolean calls(int task, String method) {
        OperationSpec operation = state.graph().operation(task);
        return operation.methodName().equals(method) && operation.className().equals(EntityGraph.STORED_NAME);
    }

    private boolean isEndOfCall(int task) {
        return calls(task, "stateAfter");
    }

    private int last(IntPredicate wanted) {
        int task = state.tasks().count() - 1;
        while (task >= 0 && !wanted.test(task)) {
            task--;
        }
        return task;
    }

    /** Returns the last task of the call with which the run should end now. The graph must be that of an entity. */
    public OptionalInt due() {
        int end = last(this::isEndOfCall);
        if (end == passed
                || !state.tasks().isFinal(end)
                || state.isEnded()
                || state.cleanUps().cancellation().isPresent()) {
            return OptionalInt.empty();
        }
        if (isLarge() && latestState().stream().allMatch(state.tasks()::isDurable)) {
            return OptionalInt.of(end);
        }
        pass(end);
        return OptionalInt.empty();
    }

    /** The run goes on beyond this call. */
    public void pass(int end) {
        passed = end;
    }

    private boolean isLarge() {
        TaskTable tasks = state.tasks();
        long stored = IntStream.range(0, tasks.count())
                .filter(task -> tasks.place(task) == TaskTable.PLACE_CHECKPOINT)
                .mapToLong(tasks::size)
                .sum();
        return stored
                        > Math.max(
                                MOST_STORED_BYTES,
                                MOST_STATES
                                        * latestState().stream()
                                                .mapToLong(tasks::size)
                                                .sum())
                || IntStream.range(0, tasks.count()).filter(this::isEndOfCall).count() >= MOST_CALLS;
    }

    /** Returns nothing if no call of this run has succeeded. */
    private OptionalInt latestState() {
        int task = last(each -> isEndOfCall(each) && state.tasks().isRecorded(each));
        return task == NONE ? OptionalInt.empty() : OptionalInt.of(task);
    }

    /** Returns the tasks whose results the next run needs. */
    public int[] wanted() {
        return IntStream.concat(latestState().stream(), new EntityAnswers(state).wanted())
                .toArray();
    }

    /** Returns nothing if the state is not among the results, which are given by task. */
    public Optional<NextRun> next(Map<Integer, Given> results) {
        OptionalInt latest = latestState();
        if (latest.isPresent() && !results.containsKey(latest.getAsInt())) {
            return Optional.empty();
        }
        WaitTable signals = state.waits().successor();
        latest.ifPresent(task -> signals.give(STATE, Objects.requireNonNull(results.get(task))));
        Stream<String> returned = latest.isPresent() ? Stream.of(EntityGraph.CALL) : Stream.of(EntityGraph.CALL, STATE);
        state.waits()
                .passOn(
                        returned.mapToInt(name -> last(task -> state.waits().awaitsSignal(task, name)))
                                .filter(task -> task != NONE)
                                .toArray(),
                        signals);
        GraphSegment first = state.submission().segments().getFirst();
        GraphSegment tasks = latest.isPresent() && last(task -> state.waits().awaitsSignal(task, STATE)) == NONE
                ? awaitingState(first)
                : first;
        return Optional.of(new NextRun(
                tasks.withProgram(state.graph().program()),
                signals,
                state.exposed(),
                new EntityAnswers(state).kept(results, signals)));
    }

    /** Turns the tasks of {@link EntityGraph#start}, a wait and {@code accept}, into tasks that wait for the state too. */
    private static GraphSegment awaitingState(GraphSegment start) {
        byte[] call = start.literalsOf(0);
        LiteralBlock.Entry awaited = LiteralBlock.decode(call).getFirst();
        String type = ((Awaited.Signal) AwaitedCodec.decode(call)).type();
        byte[] wait = LiteralBlock.encode(List.of(new LiteralBlock.Entry(
                awaited.step(),
                awaited.position(),
                AwaitedCodec.encode(new Awaited.Signal(STATE, type, Optional.empty())))));
        byte[] before =
                LiteralBlock.encode(LiteralBlock.decode(start.literalsOf(1)).subList(1, 2));
        byte[] literals = SegmentCodec.join(List.of(call, wait, before));
        return new GraphSegment(
                0,
                new int[] {0, 0, 0, 2},
                new int[] {0, 1},
                new int[] {start.operations()[0], start.operations()[0], start.operations()[1]},
                0,
                start.operationTable(),
                new int[] {start.options()[0], start.options()[0], start.options()[1]},
                0,
                start.optionsTable(),
                new int[] {0, call.length, call.length + wait.length, literals.length},
                literals,
                new int[0],
                List.of(),
                new int[] {2},
                start.outputNames());
    }
}
