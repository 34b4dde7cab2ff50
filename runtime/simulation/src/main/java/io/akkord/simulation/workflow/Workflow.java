package io.akkord.simulation.workflow;

import io.akkord.api.Awaited;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.packed.PackedReader;
import io.akkord.simulation.check.SimTask.Kind;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.engine.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A random graph of workflows. The client submits bodies, and stages that wait without a body. Which tasks the bodies add depends on
 * timing and on deploys, so they are learnt from the journal.
 */
public final class Workflow implements Tasks {
    /** The names of the signals that are sent. */
    public static final List<String> SIGNALS = List.of("a", "b");

    private static final int MOST_TASKS = 150;
    private static final RetryPolicy RETRIED = new RetryPolicy(3, Duration.ofMillis(20), 2, Duration.ofSeconds(1));

    /** @param first the number of the first task of its call; 0 if the client has submitted it */
    private record Known(OperationSpec operation, TaskOptions options, int[] inputs, byte[] literals, int first) {}

    private final Programs programs;
    private final GraphSegment submitted;
    private final List<Programs.Script> scripts = new ArrayList<>();
    private final List<Known> known = new ArrayList<>();
    private final long runNanos;

    public Workflow(long seed, long runNanos) {
        SimRandom dice = new SimRandom(seed + 0x510E527FL);
        this.programs = new Programs(dice);
        this.runNanos = runNanos;
        Map<String, Task<?>> outputs = new LinkedHashMap<>();
        String operation = dice.oneOf(Steps.BODY, Steps.CHANGED_BODY);
        for (int left = dice.oneOf(0, 1, 1, 2, 3); left > 0; left--) {
            Task<?> body = Steps.call(operation, scripts.size());
            Task<?> retried = dice.chance(0.3) ? body.withRetry(RETRIED) : body;
            outputs.put("body" + left, dice.chance(0.6) ? retried.impure() : retried);
            scripts.add(programs.script());
        }
        for (int left = dice.between(outputs.isEmpty() ? 1 : 0, 3); left > 0; left--) {
            outputs.put("stage" + left, programs.stage());
        }
        this.submitted = Steps.compile(outputs);
        append(submitted);
    }

    /** Adds the tasks of the submission or of a call, and returns the number of the first. */
    int append(GraphSegment segment) {
        int first = known.size();
        for (int task = 0; task < segment.taskCount(); task++) {
            known.add(new Known(
                    segment.operationTable().get(segment.operations()[task]),
                    segment.optionsTable().get(segment.options()[task]),
                    Arrays.stream(segment.inputs(), segment.inputOffsets()[task], segment.inputOffsets()[task + 1])
                            .map(input -> first + input)
                            .toArray(),
                    segment.literalsOf(task),
                    first));
        }
        return first;
    }

    /** The first task of the call that a task belongs to; empty if the client has submitted it. */
    OptionalInt callOf(int task) {
        int first = known.get(task).first();
        return first == 0 ? OptionalInt.empty() : OptionalInt.of(first);
    }

    boolean does(int task, String verb) {
        return operation(task).methodName().startsWith(verb);
    }

    boolean waits(int task) {
        return operation(task).kind() == OperationSpec.Kind.AWAIT;
    }

    Awaited awaited(int task) {
        return AwaitedCodec.decode(known.get(task).literals());
    }

    private boolean isBody(int task) {
        return does(task, Steps.BODY) || does(task, Steps.CHANGED_BODY);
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
        return known.get(task).inputs().length;
    }

    @Override
    public int input(int task, int position) {
        return known.get(task).inputs()[position];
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
        return known.get(task).operation();
    }

    @Override
    public TaskOptions options(int task) {
        return known.get(task).options();
    }

    /** A wait is dispatched with what has arrived. */
    @Override
    public boolean hasLiterals(int task, byte[] literals) {
        return waits(task)
                ? AwaitedCodec.decode(literals).equals(awaited(task))
                : Arrays.equals(known.get(task).literals(), literals);
    }

    @Override
    public long runNanos(int task) {
        return runNanos;
    }

    @Override
    public long bytes(int task) {
        return Long.BYTES;
    }

    @Override
    public int encodedBytes(int task) {
        return Long.BYTES;
    }

    @Override
    public long salt(int task) {
        return 0;
    }

    @Override
    public List<Call> script(int task, boolean upgraded) {
        if (!isBody(task)) {
            return List.of();
        }
        byte[] argument = LiteralBlock.decode(known.get(task).literals()).get(0).value();
        Programs.Script script = scripts.get((int) new PackedReader(argument).signed());
        return upgraded ? script.after() : script.before();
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
    public boolean alwaysFails(int task) {
        return does(task, Steps.DECLINE);
    }

    @Override
    public boolean failsAtFirst(int task) {
        return isBody(task) && options(task).retry().maxTries() > 1;
    }

    @Override
    public Optional<Manner> manner(int task) {
        return callOf(task).isPresent() ? Optional.of(Manner.CAUGHT) : Optional.empty();
    }
}
