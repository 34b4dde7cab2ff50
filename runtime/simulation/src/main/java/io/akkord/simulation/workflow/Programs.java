package io.akkord.simulation.workflow;

import io.akkord.api.GraphId;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.engine.SimRandom;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Draws the programs of a workflow's bodies, before and after a deploy. */
final class Programs {
    private static final int MOST_STEPS = 7;

    /** What the deploy does to one step of each body. */
    private enum Edit {
        OPTIONS,
        ARGUMENT,
        INSERTION,
        REMOVAL
    }

    /** The forms from {@link #LIMITED_CHARGE} on are computed within a time limit. */
    private enum Form {
        CHARGE,
        RETRIED_DECLINE,
        TIMER,
        SIGNAL,
        SIGNAL_OR_TIMEOUT,
        SHARED_RESULT,
        SIGNAL_BESIDE_FAILURE,
        LIMITED_CHARGE,
        LIMITED_SIGNAL,
        PURE_HANDLER,
        EFFECT_HANDLER,
        SIGNAL_BESIDE_SILENCE
    }

    /** A step whose tasks follow from its fields, so that an edit can change one of them. */
    private record Step(int number, Form form, String signal, Duration time, long argument, int priority) {
        Step with(long otherArgument, int otherPriority) {
            return new Step(number, form, signal, time, otherArgument, otherPriority);
        }
    }

    record Script(List<Tasks.Call> before, List<Tasks.Call> after) {}

    private final SimRandom dice;
    private final Edit edit;
    private final Map<ByteBuffer, Long> identities = new HashMap<>();
    private final Map<ByteBuffer, Long> shapes = new HashMap<>();
    private int steps;

    Programs(SimRandom dice) {
        this.dice = dice;
        this.edit = dice.oneOf(Edit.values());
    }

    long identity(byte[] call) {
        return Objects.requireNonNull(identities.get(ByteBuffer.wrap(call)));
    }

    long shape(byte[] call) {
        return Objects.requireNonNull(shapes.get(ByteBuffer.wrap(call)));
    }

    Script script() {
        List<Step> before =
                Stream.generate(this::step).limit(dice.between(2, MOST_STEPS)).toList();
        List<Step> after = new ArrayList<>(before);
        int place = dice.between(0, Math.min(2, before.size() - 1));
        Step old = before.get(place);
        switch (edit) {
            case OPTIONS -> after.set(place, old.with(0, 1));
            case ARGUMENT -> after.set(place, old.with(1, 0));
            case INSERTION -> after.add(place, step());
            case REMOVAL -> after.remove(place);
        }
        return new Script(
                before.stream().map(this::call).toList(),
                after.stream().map(this::call).toList());
    }

    /** A part of the graph that the client submits: it waits without a body, so that the graph may be passivated. */
    Task<?> stage() {
        Step step = step();
        Task<?> wait = dice.oneOf(List.of(
                awaiting(step),
                Task.awaiting(step.signal(), Long.class, step.time()),
                Task.after(step.time()),
                shared(step)));
        Task<?> charged = Steps.call(name(Steps.CHARGE, step), wait).effect();
        return dice.chance(0.5) ? charged : charged.delayedBy(Duration.ofMillis(dice.oneOf(50, 4_000)));
    }

    private Step step() {
        return new Step(
                steps++,
                dice.chance(0.2) ? Form.CHARGE : dice.oneOf(Form.values()),
                dice.oneOf(Workflow.SIGNALS),
                Duration.ofMillis(dice.oneOf(5, 200, 1_500, 5_000)),
                0,
                0);
    }

    private Tasks.Call call(Step step) {
        byte[] encoded = encode(step);
        identities.put(ByteBuffer.wrap(encoded), SegmentCodec.digest(encode(step.with(step.argument(), 0))));
        shapes.put(ByteBuffer.wrap(encoded), SegmentCodec.digest(encode(step.with(0, 0))) | 1);
        boolean limited = step.form().compareTo(Form.LIMITED_CHARGE) >= 0;
        return new Tasks.Call(CallTable.NONE, encoded, limited ? Tasks.Manner.CAUGHT_WITHIN : Tasks.Manner.CAUGHT);
    }

    private static byte[] encode(Step step) {
        return SegmentCodec.encode(Steps.compile(Map.of("", tasks(step))));
    }

    private static Task<?> tasks(Step step) {
        return switch (step.form()) {
            case CHARGE, LIMITED_CHARGE -> effect(Steps.CHARGE, step);
            case RETRIED_DECLINE -> effect(Steps.DECLINE, step)
                    .withRetry(new RetryPolicy(3, step.time(), 1, step.time()));
            case TIMER -> Task.after(step.time());
            case SIGNAL, LIMITED_SIGNAL -> awaiting(step);
            case SIGNAL_OR_TIMEOUT -> Task.awaiting(step.signal(), Long.class, step.time());
            case SHARED_RESULT -> shared(step);
            case SIGNAL_BESIDE_FAILURE -> Steps.both(awaiting(step), effect(Steps.DECLINE, step));
            case PURE_HANDLER -> Steps.call(name(Steps.HANDLE, step), awaiting(step))
                    .withPriority(step.priority());
            case EFFECT_HANDLER -> Steps.call(name(Steps.HANDLE, step), awaiting(step))
                    .effect();
            case SIGNAL_BESIDE_SILENCE -> Steps.both(awaiting(step), Task.awaiting(Steps.SILENT, Long.class));
        };
    }

    private static Task<?> effect(String verb, Step step) {
        return Steps.call(name(verb, step), step.argument()).effect().withPriority(step.priority());
    }

    private static Task<Long> awaiting(Step step) {
        return Task.awaiting(step.signal(), Long.class);
    }

    private static Task<Long> shared(Step step) {
        return Task.of(new GraphId("other"), "result" + step.number(), Long.class);
    }

    /** Each step has an operation of its own, by which the checks know it. */
    private static String name(String verb, Step step) {
        return verb + "(" + step.number() + ")";
    }
}
