package io.akkord.simulation.workflow;

import io.akkord.api.GraphId;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.workflow.Steps.Verb;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Draws random trees of effects, waits, choices and methods. Each node has a path that begins with the path of its parent, so the name
 * of an effect tells which clean-ups guard it.
 */
final class Parts {
    /** Follows the path of an {@code onCancel} in the paths of all that it guards. */
    static final String GUARDED = "/guarded";

    /** Follows the path of an {@code onCancel} in the paths of its clean-up. */
    static final String CLEAN_UP = "/clean-up";

    /**
     * What a deploy may change in a tree.
     *
     * @param common a task that several leaves may share
     */
    record Variant(long argument, int priority, Task<Object> common) {}

    interface Part extends Function<Variant, Task<Object>> {}

    /**
     * Where a node is.
     *
     * @param depth how many levels may follow
     * @param isBounded whether a race or a time limit ends it, so that it may wait for ever
     */
    record Place(String path, int depth, boolean isBounded) {
        Place below(String name) {
            return new Place(path + name, depth - 1, isBounded);
        }

        Place bounded(boolean value) {
            return new Place(path, depth, value);
        }
    }

    private enum Node {
        FIRST,
        WITHIN,
        RECOVER,
        ON_CANCEL,
        FLAT_MAP,
        BOTH,
        PASS,
        EFFECT,
        METHOD
    }

    private enum Leaf {
        CHARGE,
        DECLINE,
        OUTAGE,
        TIMER,
        SIGNAL,
        SHARED_RESULT,
        COMMON
    }

    private static final List<Class<? extends Throwable>> RECOVERED =
            List.of(RuntimeException.class, IllegalStateException.class, WaitTimeoutException.class);

    private final SimRandom dice;
    private final Function<Place, Task<Object>> methods;
    private final Map<String, Task<?>> returned = new HashMap<>();

    /** @param methods draws a method */
    Parts(SimRandom dice, Function<Place, Task<Object>> methods) {
        this.dice = dice;
        this.methods = methods;
    }

    /** What the function with this path returns. */
    Task<?> returnedBy(String path) {
        return Objects.requireNonNull(returned.get(path));
    }

    Duration time() {
        return Duration.ofMillis(dice.oneOf(5, 200, 1_500, 5_000));
    }

    Task<Object> signal() {
        return Steps.any(Task.awaiting(dice.oneOf(Workflow.SIGNALS), Long.class));
    }

    static Task<Object> silence() {
        return Steps.any(Task.awaiting(Steps.SILENT, Long.class));
    }

    static Task<Object> sharedResult(String path) {
        return Steps.any(Task.of(new GraphId("other"), path, Long.class));
    }

    static Part effect(Verb verb, String path) {
        return variant -> Steps.call(verb.at(path), variant.argument()).effect().withPriority(variant.priority());
    }

    /** A task for the leaves of trees to share. Its path must lie outside of them. */
    Task<Object> common(String path) {
        return dice.chance(0.5) ? signal() : Steps.call(Verb.CHARGE.at(path), 0).effect();
    }

    /** A tree that no deploy changes. */
    Task<Object> fixed(Place place) {
        return tree(place).apply(new Variant(0, 0, common(place.path() + "/common")));
    }

    Part tree(Place place) {
        if (place.depth() <= 0 || dice.chance(0.1)) {
            return leaf(place);
        }
        String path = place.path();
        return switch (dice.chance(0.1) ? Node.ON_CANCEL : dice.oneOf(Node.values())) {
            case FIRST -> pair(place.below("/a").bounded(true), place.below("/b"), (a, b) -> Task.first(List.of(a, b)));
            case BOTH -> pair(place.below("/a"), place.below("/b"), Steps::both);
            case WITHIN -> {
                Duration limit = time();
                yield around(place.below("/a").bounded(true), task -> task.within(limit));
            }
            case RECOVER -> {
                Class<? extends Throwable> type = dice.oneOf(RECOVERED);
                returned.put(path, fixed(place.below("/handler")));
                yield around(place.below("/a"), task -> Steps.recover(task, type, path));
            }
            case ON_CANCEL -> {
                returned.put(path, cleanUp(path + CLEAN_UP));
                yield around(place.below(GUARDED), task -> Steps.onCancel(task, path));
            }
            case FLAT_MAP -> {
                returned.put(path, fixed(place.below("/next")));
                yield around(place.below("/a"), task -> Steps.flatMap(task, path));
            }
            case PASS -> around(place.below("/a"), task -> Steps.call(Verb.PASS.at(path), task));
            case EFFECT ->
                around(
                        place.below("/a"),
                        task -> Steps.call(Verb.CHARGE.at(path), task).effect());
            case METHOD -> constant(methods.apply(place));
        };
    }

    /** Recovers from every failure of a task. */
    Task<Object> recovered(Task<Object> task, String path) {
        returned.put(path, Steps.call(Verb.CHARGE.at(path), 0).effect());
        return Steps.recover(task, RuntimeException.class, path);
    }

    private Task<Object> cleanUp(String path) {
        return dice.chance(0.15)
                ? fixed(new Place(path, 1, false))
                : Steps.call(Verb.CHARGE.at(path), dice.chance(0.3) ? Task.after(time()) : 0)
                        .effect();
    }

    private Part around(Place inner, UnaryOperator<Task<Object>> node) {
        Part part = tree(inner);
        return variant -> node.apply(part.apply(variant));
    }

    private Part pair(Place one, Place other, BinaryOperator<Task<Object>> node) {
        Part a = tree(one);
        Part b = tree(other);
        return variant -> node.apply(a.apply(variant), b.apply(variant));
    }

    private Part leaf(Place place) {
        if (place.isBounded() && dice.chance(0.25)) {
            return constant(silence());
        }
        return switch (dice.chance(0.4) ? dice.oneOf(Leaf.CHARGE, Leaf.SIGNAL) : dice.oneOf(Leaf.values())) {
            case CHARGE -> effect(Verb.CHARGE, place.path());
            case DECLINE -> {
                Part decline = effect(Verb.DECLINE, place.path());
                RetryPolicy tries = new RetryPolicy(dice.oneOf(1, 3), Duration.ofMillis(200), 2, Duration.ofSeconds(1));
                yield variant -> decline.apply(variant).withRetry(tries);
            }
            case OUTAGE -> effect(Verb.OUTAGE, place.path());
            case TIMER -> constant(Task.after(time()));
            case SIGNAL -> constant(signal());
            case SHARED_RESULT -> constant(sharedResult(place.path()));
            case COMMON -> Variant::common;
        };
    }

    static Part constant(Task<?> task) {
        return variant -> Steps.any(task);
    }
}
