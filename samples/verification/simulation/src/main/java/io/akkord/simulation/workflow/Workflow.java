package io.akkord.simulation.workflow;

import io.akkord.api.TaskOptions;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.Awaited;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.growth.GrowingGraph;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.check.SimTask.Kind;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.workflow.Steps.Verb;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A random graph of workflows. Which tasks its methods and choices add depends on timing and on deploys, so they are learnt from the
 * journal, as by every reader of a history.
 */
public final class Workflow implements Tasks {
    /** The names of the signals that are sent. */
    public static final List<String> SIGNALS = List.of("a", "b");

    private static final int MOST_TASKS = 2_000;
    private static final int LARGE_BYTES = 1_500;

    private final Programs programs;
    private final GraphSegment submitted;
    private final CompiledGraph graph = new CompiledGraph();
    private final GrowingGraph growth = new GrowingGraph(graph);
    private final long runNanos;

    public Workflow(long seed, long runNanos) {
        SimRandom dice = new SimRandom(seed + 0x510E527FL);
        this.programs = new Programs(dice);
        this.runNanos = runNanos;
        this.submitted = Steps.compile(
                programs.outputs(), dice.chance(0.3) ? new ProgramCode("submitted", "", List.of()) : ProgramCode.NONE);
        growth.append(submitted);
    }

    /** Whether the code is sent with the graph, so that a deploy replaces it instead of the workers. */
    public boolean sendsCode() {
        return !submitted.operationTable().getFirst().program().hash().isEmpty();
    }

    /** Adds the tasks that a durable fact brings. */
    void accept(GraphEvent event) {
        switch (event) {
            case GraphEvent.TasksCalled(var call, var tasks) ->
                graph.append(growth.called(call, tasks).segment());
            case GraphEvent.ChoiceMade(var decision) ->
                graph.append(growth.decided(decision).segment());
            case GraphEvent.TasksCompleted(var _, var completions) -> growth.completed(completions);
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.CallLimited _,
                    GraphEvent.CallSuspended _,
                    GraphEvent.CallAbandoned _,
                    GraphEvent.WorkflowReset _,
                    GraphEvent.CallEquated _,
                    GraphEvent.CallInterrupted _,
                    GraphEvent.ValueExposed _,
                    GraphEvent.TasksSkipped _,
                    GraphEvent.CleanUpsRequested _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    GrowingGraph vertices() {
        return growth;
    }

    /** How many tasks have numbers so far. */
    int count() {
        return graph.taskCount();
    }

    Programs.Script script(int task) {
        return programs.script(path(task));
    }

    boolean does(int task, Verb verb) {
        return operation(task).methodName().startsWith(verb.name());
    }

    /** The path of a task that has a verb. */
    String path(int task) {
        String name = operation(task).methodName();
        return name.substring(name.indexOf('(') + 1, name.indexOf(')'));
    }

    boolean is(int task, OperationSpec.Kind kind) {
        return operation(task).kind() == kind;
    }

    Awaited awaited(int task) {
        return AwaitedCodec.decode(graph.literalBlock(task));
    }

    /** The exception that a task other than a method throws; empty if it succeeds. */
    Optional<Class<?>> thrownBy(int task, boolean wasResumed) {
        if (is(task, OperationSpec.Kind.WITHIN) && graph.literalBlock(task).length > 0) {
            return Optional.of(WaitTimeoutException.class);
        }
        if (does(task, Verb.OUTAGE) && !wasResumed) {
            return Optional.of(UncheckedIOException.class);
        }
        return does(task, Verb.DECLINE) ? Optional.of(IllegalStateException.class) : Optional.empty();
    }

    /** The most that there can be. */
    @Override
    public int size() {
        return MOST_TASKS;
    }

    @Override
    public List<GraphSegment> segments() {
        return List.of(submitted);
    }

    @Override
    public Kind kind(int task) {
        TaskOptions options = options(task);
        return options.effect() ? Kind.EFFECT : options.impure() ? Kind.IMPURE : Kind.PURE;
    }

    @Override
    public int inputCount(int task) {
        return graph.inputCount(task);
    }

    @Override
    public int input(int task, int position) {
        return graph.inputAt(task, position);
    }

    @Override
    public int part(int task, int position) {
        return PartColumn.WHOLE;
    }

    @Override
    public long partCount(int task) {
        return 1;
    }

    @Override
    public OperationSpec operation(int task) {
        return graph.operation(task);
    }

    @Override
    public TaskOptions options(int task) {
        return graph.options(task);
    }

    /** A wait is dispatched with what has arrived. */
    @Override
    public boolean hasLiterals(int task, byte[] literals) {
        return is(task, OperationSpec.Kind.AWAIT)
                ? AwaitedCodec.decode(literals).equals(awaited(task))
                : Arrays.equals(graph.literalBlock(task), literals);
    }

    @Override
    public long runNanos(int task) {
        return runNanos;
    }

    @Override
    public long bytes(int task) {
        return does(task, Verb.PASS) ? LARGE_BYTES : Long.BYTES;
    }

    @Override
    public int encodedBytes(int task) {
        return Long.BYTES;
    }

    @Override
    public long salt(int task) {
        return 0;
    }

    /** A choice that has its input lets that stand for its result. */
    @Override
    public byte[] growth(int task) {
        if (!growth.grows(task)) {
            return new byte[0];
        }
        boolean standsAside = operation(task).kind().chooses() && inputCount(task) > 0;
        return Steps.growth(
                standsAside ? Optional.empty() : Optional.of(programs.returnedBy(path(task))), inputCount(task));
    }

    @Override
    public boolean makesCalls(int task) {
        return does(task, Verb.METHOD);
    }

    @Override
    public long identity(byte[] call) {
        return programs.identity(call);
    }

    @Override
    public long shape(byte[] call) {
        return programs.shape(call);
    }

    @Override
    public boolean isPredictable() {
        return false;
    }

    @Override
    public boolean mayFail(int task) {
        return makesCalls(task) || thrownBy(task, false).isPresent();
    }
}
