package io.akkord.api;

import io.akkord.api.internal.TaskLocals;

/**
 * Identifies one {@linkplain Task#effect() effect} to external systems. The token is the same in every attempt of a
 * task and differs between tasks. An effect runs at least once, so use the token as an idempotency key or a file name
 * to make repetitions harmless.
 *
 * <pre>{@code
 * static Path createJobDirectory() throws IOException {
 *   return Files.createDirectories(Path.of("jobs", EffectToken.current().text()));
 * }
 *
 * akkord.compute("job-7", Task.call(Example::createJobDirectory).effect());
 * }</pre>
 *
 * <p>Two attempts can overlap if a worker was disconnected. The external system should therefore check the token and
 * apply the change atomically, for example with a rename or a unique key.
 *
 * @param graph the {@linkplain GraphId#key key} of the graph, with a marker that distinguishes a named graph from
 *     deleted graphs of the same name
 * @param task the number of the task within the graph
 */
public record EffectToken(String graph, int task) {

    private static final ScopedValue<EffectToken> CURRENT = TaskLocals.newScopedValue();

    /**
     * Returns the token of the effect that the calling thread is running. Threads that the effect starts do not inherit
     * the token, so read it first and pass it to them.
     *
     * @throws IllegalStateException if the calling thread is not running an effect
     */
    public static EffectToken current() {
        EffectToken token = TaskLocals.valueOf(CURRENT);
        if (token == null) {
            throw new IllegalStateException(
                    "this thread is not running an effect; mark the task with effect(), and read the token"
                            + " in the thread that runs the task");
        }
        return token;
    }

    /**
     * Returns a carrier that makes this token current for the calls that it runs, so that a unit test can call a step
     * without a session.
     */
    public ScopedValue.Carrier bind() {
        return ScopedValue.where(CURRENT, this);
    }

    /**
     * Returns the id of the graph that the effect belongs to. A step can pass it to an external system that later {@linkplain
     * Session#signal signals} the workflow, or use it to read what an earlier attempt has {@linkplain Session#expose exposed}.
     */
    public GraphId graphId() {
        int marker = graph.indexOf('~', 1);
        return GraphId.ofKey(marker < 0 ? graph : graph.substring(0, marker));
    }

    /**
     * Returns the token as a string that is safe to use as a file name or an idempotency key. The string contains only
     * letters, digits and the characters {@code . _ - ~}.
     */
    public String text() {
        return graph + "-" + task;
    }

    @Override
    public String toString() {
        return text();
    }
}
