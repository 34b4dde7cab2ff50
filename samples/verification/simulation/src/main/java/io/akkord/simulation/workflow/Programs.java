package io.akkord.simulation.workflow;

import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.workflow.Parts.Part;
import io.akkord.simulation.workflow.Parts.Place;
import io.akkord.simulation.workflow.Parts.Variant;
import io.akkord.simulation.workflow.Steps.Verb;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Draws the programs of a workflow's methods, before and after a deploy. */
final class Programs {
    private static final int MOST_STEPS = 7;
    private static final int MOST_INNER_STEPS = 3;
    private static final int MOST_DEPTH = 3;

    private static final RetryPolicy RETRIED = new RetryPolicy(3, Duration.ofMillis(20), 2, Duration.ofSeconds(1));

    /** What the deploy does to one step of each method. */
    private enum Edit {
        OPTIONS,
        ARGUMENT,
        INSERTION,
        REMOVAL
    }

    private enum Pattern {
        CHARGE,
        DRAWN_CHARGE,
        RETRIED_DECLINE,
        OUTAGE,
        TIMER,
        SIGNAL,
        SIGNAL_OR_TIMEOUT,
        SHARED_RESULT,
        SIGNAL_BESIDE_FAILURE,
        LIMITED_CHARGE,
        LIMITED_SIGNAL,
        PURE_HANDLER,
        EFFECT_HANDLER,
        SIGNAL_BESIDE_SILENCE,
        CHILD,
        SIGNAL_TO_OTHER
    }

    /** A step whose tasks follow from its variant, so that an edit can change that. */
    private record Step(Statement.Form form, String path, Part tasks, Variant variant) {
        Step with(long argument, int priority) {
            return new Step(form, path, tasks, new Variant(argument, priority, variant.common()));
        }

        byte[] encode() {
            return Steps.encode(tasks.apply(variant));
        }
    }

    /** @param compensation what the method computes before it throws */
    record Script(List<Statement> before, List<Statement> after, List<Statement> compensation) {}

    private final SimRandom dice;
    private final Edit edit;
    private final Parts parts;

    /** The share of steps and stages that are trees. */
    private final double trees;

    private final String nameEnd;
    private final Map<String, Script> scripts = new HashMap<>();
    private final Map<ByteBuffer, Step> steps = new HashMap<>();

    Programs(SimRandom dice) {
        this.dice = dice;
        this.edit = dice.oneOf(Edit.values());
        this.trees = dice.oneOf(0.0, 0.3, 0.3, 0.7);
        this.nameEnd = dice.oneOf("", Steps.CHANGES);
        this.parts = new Parts(dice, place -> method(place, MOST_INNER_STEPS));
    }

    Script script(String path) {
        return Objects.requireNonNull(scripts.get(path));
    }

    Task<?> returnedBy(String path) {
        return parts.returnedBy(path);
    }

    long identity(byte[] call) {
        Step step = steps.get(ByteBuffer.wrap(call));
        return SegmentCodec.digest(
                step == null || step.variant().priority() == 0
                        ? call
                        : step.with(step.variant().argument(), 0).encode());
    }

    long shape(byte[] call) {
        Step step = steps.get(ByteBuffer.wrap(call));
        return SegmentCodec.digest(step == null ? call : step.with(0, 0).encode()) | 1;
    }

    /** The outputs that the client submits: methods, and stages that wait without one, so that the graph may be passivated. */
    Map<String, Task<?>> outputs() {
        Map<String, Task<?>> outputs = new LinkedHashMap<>();
        for (int left = dice.oneOf(0, 1, 1, 2, 3); left > 0; left--) {
            outputs.put("method" + left, method(new Place("method" + left, MOST_DEPTH, false), MOST_STEPS));
        }
        Variant variant = new Variant(0, 0, parts.common("common"));
        for (int left = dice.between(outputs.isEmpty() ? 1 : 0, 3); left > 0; left--) {
            String path = "stage" + left;
            outputs.put(path, dice.chance(trees) ? tree(path, variant) : stage(path));
        }
        if (dice.chance(0.25)) {
            outputs.put(
                    "reminder",
                    Steps.call(Verb.CHARGE.at("reminder"), Task.after(Duration.ofSeconds(20)))
                            .effect());
        }
        return outputs;
    }

    private Task<?> tree(String path, Variant variant) {
        Task<Object> tree = parts.tree(new Place(path + "/tree", dice.between(2, MOST_DEPTH + 1), false))
                .apply(variant);
        return dice.chance(0.6) ? parts.recovered(tree, path) : tree;
    }

    private Task<?> stage(String path) {
        Task<?> wait = dice.oneOf(
                List.of(parts.signal(), signalOrTimeout(), Task.after(parts.time()), Parts.sharedResult(path)));
        Task<?> charged = Steps.call(Verb.CHARGE.at(path), wait).effect();
        return dice.chance(0.5) ? charged : charged.delayedBy(Duration.ofMillis(dice.oneOf(50, 4_000)));
    }

    private Task<?> signalOrTimeout() {
        return Task.awaiting(dice.oneOf(Workflow.SIGNALS), Long.class, parts.time());
    }

    private Task<Object> method(Place place, int mostSteps) {
        List<Step> before = IntStream.range(0, dice.between(2, mostSteps))
                .mapToObj(nth -> step(place.below("/" + nth)))
                .toList();
        List<Step> after = new ArrayList<>(before);
        int edited = dice.between(0, Math.min(2, before.size() - 1));
        Step old = before.get(edited);
        switch (edit) {
            case OPTIONS -> after.set(edited, old.with(0, 1));
            case ARGUMENT -> after.set(edited, old.with(1, 0));
            case INSERTION -> after.add(edited, step(place.below("/new")));
            case REMOVAL -> after.remove(edited);
        }
        List<Step> compensation =
                dice.chance(0.6) ? List.of(step(Pattern.CHARGE, place.path() + "/compensation")) : List.of();
        scripts.put(place.path(), new Script(statements(before), statements(after), statements(compensation)));
        Task<Object> method = Steps.call(Verb.METHOD.at(place.path()) + nameEnd, 0);
        Task<Object> retried = dice.chance(0.3) ? method.withRetry(RETRIED) : method;
        return dice.chance(0.6) ? retried.impure() : retried;
    }

    private Step step(Place place) {
        if (place.isBounded() && dice.chance(0.15)) {
            return step(Statement.Form.CAUGHT, place.path(), Parts.constant(Parts.silence()));
        }
        if (!dice.chance(trees)) {
            return step(dice.chance(0.2) ? Pattern.CHARGE : dice.oneOf(Pattern.values()), place.path());
        }
        Statement.Form form =
                dice.chance(0.15) ? Statement.Form.UNCAUGHT : dice.oneOf(Statement.Form.CAUGHT, Statement.Form.LIMITED);
        boolean isBounded = place.isBounded() || form == Statement.Form.LIMITED;
        return step(form, place.path(), parts.tree(new Place(place.path() + "/tree", place.depth(), isBounded)));
    }

    private Step step(Statement.Form form, String path, Part tasks) {
        return new Step(form, path, tasks, new Variant(0, 0, parts.common(path + "/common")));
    }

    private Step step(Pattern pattern, String path) {
        Statement.Form form = switch (pattern) {
            case DRAWN_CHARGE -> Statement.Form.DRAWN;
            case OUTAGE -> Statement.Form.UNCAUGHT;
            case CHILD -> Statement.Form.SUBMIT;
            case SIGNAL_TO_OTHER -> Statement.Form.SIGNAL;
            case LIMITED_CHARGE, LIMITED_SIGNAL, PURE_HANDLER, EFFECT_HANDLER, SIGNAL_BESIDE_SILENCE ->
                Statement.Form.LIMITED;
            default -> Statement.Form.CAUGHT;
        };
        return step(form, path, tasks(pattern, path));
    }

    private Part tasks(Pattern pattern, String path) {
        Task<Object> signal = parts.signal();
        Duration time = parts.time();
        Part decline = Parts.effect(Verb.DECLINE, path);
        return switch (pattern) {
            case CHARGE, DRAWN_CHARGE, LIMITED_CHARGE, CHILD, SIGNAL_TO_OTHER -> Parts.effect(Verb.CHARGE, path);
            case RETRIED_DECLINE -> variant -> decline.apply(variant).withRetry(new RetryPolicy(3, time, 1, time));
            case OUTAGE -> Parts.effect(Verb.OUTAGE, path);
            case TIMER -> Parts.constant(Task.after(time));
            case SIGNAL, LIMITED_SIGNAL -> Parts.constant(signal);
            case SIGNAL_OR_TIMEOUT -> Parts.constant(signalOrTimeout());
            case SHARED_RESULT -> Parts.constant(Parts.sharedResult(path));
            case SIGNAL_BESIDE_FAILURE -> variant -> Steps.both(signal, decline.apply(variant));
            case PURE_HANDLER ->
                variant -> Steps.call(Verb.HANDLE.at(path), signal).withPriority(variant.priority());
            case EFFECT_HANDLER ->
                Parts.constant(Steps.call(Verb.HANDLE.at(path), signal).effect());
            case SIGNAL_BESIDE_SILENCE -> Parts.constant(Steps.both(signal, Parts.silence()));
        };
    }

    private List<Statement> statements(List<Step> script) {
        return script.stream().map(this::statement).toList();
    }

    private Statement statement(Step step) {
        if (step.form().isAction()) {
            return Statement.action(step.form(), step.path());
        }
        Map<Long, byte[]> calls = new HashMap<>();
        return new Statement(
                step.form(), step.path(), drawn -> calls.computeIfAbsent(drawn, value -> call(step, value)));
    }

    private byte[] call(Step step, long drawn) {
        Step called =
                step.with(step.variant().argument() + drawn, step.variant().priority());
        byte[] encoded = called.encode();
        steps.put(ByteBuffer.wrap(encoded), called);
        return encoded;
    }
}
