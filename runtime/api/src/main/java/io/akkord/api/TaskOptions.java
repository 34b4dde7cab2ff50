package io.akkord.api;

import io.akkord.api.internal.UnicodeText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Configures how one task is scheduled, retried and stored. Options are immutable. Tasks with equal options share one
 * entry in the compiled graph, so round estimates instead of giving every task a slightly different value.
 *
 * <pre>{@code
 * TaskOptions options = TaskOptions.DEFAULT.withResource("gpu", 1).withPriority(5);
 * Task<Integer> task = Task.call(String::length, "tea").withOptions(options);
 * }</pre>
 *
 * @param retry the policy that applies when the operation throws
 * @param deadline the time after which an attempt is interrupted, or empty for no limit
 * @param priority the rank among the ready tasks of a worker; higher values run first
 * @param resources the positive amounts of named worker resources that the task occupies while it runs
 * @param checkpoint whether the result is stored durably regardless of its size
 * @param node the address of the only node that may run the task, if any
 * @param role a role or label that the worker must have, if any
 * @param impure whether the task must never run ahead of the journal or be recomputed
 * @param expectedRun the estimated run time, at most 292 years, or empty to learn it from earlier runs; a wrong
 *     estimate affects only performance
 * @param expectedBytes the estimated size of the result, or empty to learn it from earlier runs
 * @param effect whether the task changes an external system and gets an {@link EffectToken}; an effect must also be
 *     impure
 * @param limits up to 8 cluster-wide limits that each attempt must satisfy; among limits with the same name and period,
 *     the last one applies
 */
public record TaskOptions(
        RetryPolicy retry,
        Optional<Duration> deadline,
        int priority,
        Map<String, Integer> resources,
        boolean checkpoint,
        Optional<String> node,
        Optional<String> role,
        boolean impure,
        Optional<Duration> expectedRun,
        OptionalLong expectedBytes,
        boolean effect,
        List<Limit> limits) {

    /** The name under which {@link #resources()} lists the {@linkplain #withSlots slots} of a task that has several. */
    @Experimental
    public static final String SLOTS = "akkord:slots";

    private static final int MOST_LIMITS = 8;

    /** The options of a pure task with priority 0 and no retries, deadline, limits or placement constraints. */
    public static final TaskOptions DEFAULT = new TaskOptions(
            RetryPolicy.NONE,
            Optional.empty(),
            0,
            Map.of(),
            false,
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            OptionalLong.empty(),
            false);

    /**
     * Creates options from all components.
     *
     * @throws IllegalArgumentException if a value is out of range or an effect is not marked impure
     */
    public TaskOptions {
        if (effect && !impure) {
            throw new IllegalArgumentException("an effect is not pure; mark the task with effect()");
        }
        deadline.ifPresent(time -> {
            if (time.isNegative() || time.isZero()) {
                throw new IllegalArgumentException("the deadline is " + time + "; it must be positive");
            }
        });
        node.ifPresent(name -> UnicodeText.requireWellFormed("the node", name));
        role.ifPresent(name -> UnicodeText.requireWellFormed("the role", name));
        resources.forEach((name, amount) -> {
            UnicodeText.requireWellFormed("the resource", name);
            if (amount < 1) {
                throw new IllegalArgumentException("resource " + name + " is " + amount + "; it must be at least 1");
            }
        });
        expectedRun.ifPresent(time -> {
            if (time.isNegative()) {
                throw new IllegalArgumentException("the expected run time is " + time + "; it must not be negative");
            }
        });
        expectedBytes.ifPresent(bytes -> {
            if (bytes < 0) {
                throw new IllegalArgumentException(
                        "the expected result has " + bytes + " bytes; the size must not be negative");
            }
        });
        resources = java.util.Collections.unmodifiableMap(new TreeMap<>(resources));
        limits = limits.isEmpty() ? List.of() : distinct(limits);
    }

    /** Creates options without cluster-wide limits. */
    public TaskOptions(
            RetryPolicy retry,
            Optional<Duration> deadline,
            int priority,
            Map<String, Integer> resources,
            boolean checkpoint,
            Optional<String> node,
            Optional<String> role,
            boolean impure,
            Optional<Duration> expectedRun,
            OptionalLong expectedBytes,
            boolean effect) {
        this(
                retry,
                deadline,
                priority,
                resources,
                checkpoint,
                node,
                role,
                impure,
                expectedRun,
                expectedBytes,
                effect,
                List.of());
    }

    private static List<Limit> distinct(List<Limit> limits) {
        Map<Limit, Limit> last = new TreeMap<>(Comparator.comparing(Limit::name).thenComparing(Limit::period));
        limits.forEach(limit -> last.put(limit, limit));
        if (last.size() > MOST_LIMITS) {
            throw new IllegalArgumentException(
                    "the task has " + last.size() + " limits and rates; the maximum is " + MOST_LIMITS);
        }
        return List.copyOf(last.values());
    }

    /** Returns a copy with the given retry policy. */
    public TaskOptions withRetry(RetryPolicy value) {
        return with(draft -> draft.retry = value);
    }

    /** Returns a copy that interrupts each attempt after the given positive duration. */
    public TaskOptions withDeadline(Duration value) {
        return with(draft -> draft.deadline = Optional.of(value));
    }

    /** Returns a copy with the given priority. Tasks with higher values run first. */
    public TaskOptions withPriority(int value) {
        return with(draft -> draft.priority = value);
    }

    /** Returns a copy that occupies the given positive amount of a named worker resource while the task runs. */
    public TaskOptions withResource(String name, int amount) {
        Map<String, Integer> all = new TreeMap<>(resources);
        all.put(name, amount);
        return with(draft -> draft.resources = all);
    }

    /**
     * Returns a copy that occupies the given number of slots of one worker while the task runs. Use it for an operation
     * that starts threads or needs much memory. The task runs only on workers with at least that many slots. A declared
     * step with several slots runs in these instead of on a thread for steps.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    @Experimental
    public TaskOptions withSlots(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the task asks for " + count + " slots; it needs at least 1");
        }
        Map<String, Integer> all = new TreeMap<>(resources);
        all.put(SLOTS, count);
        all.remove(SLOTS, 1);
        return with(draft -> draft.resources = all);
    }

    /** Returns the number of slots that the task asks for, which is 1 by default. */
    @Experimental
    public int slots() {
        return resources.isEmpty() ? 1 : resources.getOrDefault(SLOTS, 1);
    }

    /** Returns a copy with a cluster-wide concurrency limit, as described for {@link Task#withLimit}. */
    public TaskOptions withLimit(String name, int atOnce) {
        return within(new Limit(name, atOnce, Duration.ZERO));
    }

    /** Returns a copy with a cluster-wide rate limit, as described for {@link Task#withRate}. */
    public TaskOptions withRate(String name, int tries, Duration period) {
        return within(Limit.rate(name, tries, period));
    }

    private TaskOptions within(Limit limit) {
        return with(draft ->
                draft.limits = Stream.concat(limits.stream(), Stream.of(limit)).toList());
    }

    /**
     * Implements {@link Task#checkpointed}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public TaskOptions withCheckpoint() {
        return with(draft -> draft.checkpoint = true);
    }

    /** Returns a copy that runs the task only on the node with the given address. */
    public TaskOptions withNode(String address) {
        return with(draft -> draft.node = Optional.of(address));
    }

    /** Returns a copy that runs the task only on workers with the given role or label. */
    public TaskOptions withRole(String name) {
        return with(draft -> draft.role = Optional.of(name));
    }

    /**
     * Implements {@link Task#impure}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public TaskOptions asImpure() {
        return with(draft -> draft.impure = true);
    }

    /**
     * Implements {@link Task#effect}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public TaskOptions asEffect() {
        return with(draft -> {
            draft.impure = true;
            draft.effect = true;
        });
    }

    /** Returns a copy that provides the scheduler with an estimate of the task's run time. */
    public TaskOptions withExpectedRun(Duration value) {
        return with(draft -> draft.expectedRun = Optional.of(value));
    }

    /** Returns a copy that provides the scheduler with an estimate of the result size in bytes. */
    public TaskOptions withExpectedBytes(long value) {
        return with(draft -> draft.expectedBytes = OptionalLong.of(value));
    }

    private TaskOptions with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.finished();
    }

    /** Options that are being changed. */
    private static final class Draft {
        private RetryPolicy retry;
        private Optional<Duration> deadline;
        private int priority;
        private Map<String, Integer> resources;
        private boolean checkpoint;
        private Optional<String> node;
        private Optional<String> role;
        private boolean impure;
        private Optional<Duration> expectedRun;
        private OptionalLong expectedBytes;
        private boolean effect;
        private List<Limit> limits;

        Draft(TaskOptions from) {
            this.retry = from.retry;
            this.deadline = from.deadline;
            this.priority = from.priority;
            this.resources = from.resources;
            this.checkpoint = from.checkpoint;
            this.node = from.node;
            this.role = from.role;
            this.impure = from.impure;
            this.expectedRun = from.expectedRun;
            this.expectedBytes = from.expectedBytes;
            this.effect = from.effect;
            this.limits = from.limits;
        }

        TaskOptions finished() {
            return new TaskOptions(
                    retry,
                    deadline,
                    priority,
                    resources,
                    checkpoint,
                    node,
                    role,
                    impure,
                    expectedRun,
                    expectedBytes,
                    effect,
                    limits);
        }
    }
}
