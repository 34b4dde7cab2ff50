package io.akkord.random;

import io.akkord.api.Operation1;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;

/**
 * A random graph of tasks, with what each must give: the same operations called one after the other, each on arguments of its
 * own. The same seed gives the same program.
 */
final class RandomProgram {

    private static final RetryPolicy THREE = new RetryPolicy(3, Duration.ZERO, 2, Duration.ZERO);

    /** Keys that read like names which the runtime makes itself. */
    private static final List<String> KEYS = List.of("0", "1", "result", "future-0", "future-1", "Steps.join#1", "a b");

    private static final Map<String, Operation1<Object, Object>> STEPS = Map.of(
            "twice", Steps::twice,
            "box", Steps::box,
            "length", Steps::length,
            "nothing", Steps::nothing,
            "empty", Steps::empty,
            "fail", Steps::fail);

    private static final List<String> NAMES =
            List.of("twice", "twice", "box", "box", "length", "nothing", "empty", "fail");

    /**
     * A task and its value.
     *
     * @param make makes the value anew, as those who have it before may change it; throws if the task fails
     * @param once name of the effect that must have run once; empty if it is none
     */
    record Step(Task<Object> task, java.util.function.Supplier<Object> make, Optional<String> once) {

        /** The value as a text, or that it fails. */
        String expected() {
            try {
                return Steps.show(make.get());
            } catch (IllegalStateException e) {
                return "fails";
            }
        }
    }

    private final String name;
    private final Random random;
    private final List<String> keys = new ArrayList<>(KEYS);
    private final List<Step> steps = new ArrayList<>();

    RandomProgram(String name, long seed) {
        this.name = name;
        this.random = new Random(seed);
        int size = 1 + random.nextInt(12);
        while (steps.size() < size) {
            steps.add(dressed(next()));
        }
    }

    List<Step> steps() {
        return steps;
    }

    private Step any() {
        return steps.get(random.nextInt(steps.size()));
    }

    private Step next() {
        String own = name + "." + steps.size();
        int kind = steps.isEmpty() ? 0 : random.nextInt(10);
        if (kind == 0) {
            Object value = random.nextBoolean() ? (Object) random.nextInt(100) : List.of("x", random.nextInt(9));
            return new Step(Task.literal(value).map(Steps::twice), () -> Steps.twice(value), Optional.empty());
        }
        Step a = any();
        Step b = any();
        if (kind < 3) {
            return new Step(
                    Task.combine(Steps::join, a.task(), b.task()),
                    () -> Steps.join(a.make().get(), b.make().get()),
                    Optional.empty());
        }
        if (kind == 3) {
            Task<Object> task = Task.combine(Steps::stubborn, Task.literal(own), a.task());
            return new Step(task.withRetry(THREE), () -> Steps.show(a.make().get()) + "!", Optional.empty());
        }
        if (kind == 4) {
            Task<Object> task = Task.combine(Steps::once, Task.literal(own), a.task());
            return new Step(
                    random.nextBoolean() ? task.effect() : task.impure(),
                    () -> Steps.show(a.make().get()) + 1,
                    a.expected().equals("fails") ? Optional.empty() : Optional.of(own));
        }
        Operation1<Object, Object> step = STEPS.get(NAMES.get(random.nextInt(NAMES.size())));
        return new Step(a.task().map(step), () -> apply(step, a.make().get()), Optional.empty());
    }

    private static Object apply(Operation1<Object, Object> step, Object value) {
        try {
            return step.apply(value);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private Step dressed(Step step) {
        UnaryOperator<Task<Object>> dress = UnaryOperator.identity();
        if (random.nextInt(4) == 0 && !keys.isEmpty()) {
            String key = keys.remove(random.nextInt(keys.size()));
            dress = task -> task.withKey(key);
        } else if (random.nextInt(4) == 0) {
            int priority = random.nextInt(3);
            dress = task -> task.withPriority(priority);
        }
        return new Step(dress.apply(step.task()), step.make(), step.once());
    }
}
