package io.akkord.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes a directed acyclic graph (DAG) of tasks by its named outputs. Create a graph from {@link Task} objects, or
 * use {@link #builder()} to connect tasks by string keys.
 *
 * <pre>{@code
 * Graph graph = Graph.builder()
 *     .literal("word", "tea")
 *     .task("length", String::length, "word")
 *     .build("length");
 * Map<String, Object> results = akkord.submit(graph, GraphOptions.DEFAULT).await();
 * }</pre>
 *
 * @param outputs the tasks to compute, keyed by the names under which the graph's handle returns their results
 */
public record Graph(Map<String, Task<?>> outputs) {

    /**
     * Creates a graph from a copy of the map of outputs.
     *
     * @throws GraphRejectedException if the map is empty
     */
    public Graph {
        if (outputs.isEmpty()) {
            throw new GraphRejectedException("the graph is empty: it has no outputs");
        }
        outputs = Collections.unmodifiableMap(
                outputs.getClass().equals(UNORDERED) ? new TreeMap<>(outputs) : new LinkedHashMap<>(outputs));
    }

    /** {@code Map.of} has another order in each process, in which the same program would give another graph. */
    private static final Class<?> UNORDERED = Map.of("a", 1, "b", 2).getClass();

    /**
     * Creates a graph with one output. The output is named after the task's key, or {@code result} if the task has no
     * key.
     */
    public static Graph of(Task<?> output) {
        return new Graph(Map.of(output.key().orElse("result"), output));
    }

    /**
     * Creates a graph with several outputs. Each output is named after its task's key, or after its list index if the
     * task has no key.
     *
     * @throws GraphRejectedException if the list is empty or two different tasks get the same name
     */
    public static Graph of(List<? extends Task<?>> outputs) {
        Map<String, Task<?>> named = new LinkedHashMap<>();
        for (int i = 0; i < outputs.size(); i++) {
            Task<?> output = outputs.get(i);
            String name = output.key().orElse(Integer.toString(i));
            Task<?> before = named.putIfAbsent(name, output);
            if (before != null && before != output) {
                throw new GraphRejectedException("two outputs have the name \"" + name
                        + "\"; an output is named after its key or its list index, so give each output a unique key");
            }
        }
        return new Graph(named);
    }

    /**
     * Returns a builder in which tasks refer to their inputs by key. An input may be added after the task that reads
     * it.
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Collects the tasks of a graph by key. {@link #build} checks for duplicate keys, missing inputs and cycles. A
     * builder is not thread-safe.
     */
    public static final class Builder {

        private final List<KeyedTask> tasks = new ArrayList<>();

        private Builder() {}

        /** Adds a task that calls an operation without arguments. */
        public <R> Builder task(String key, Operation0<R> operation) {
            return add(key, Task.Kind.CALL, operation, List.of());
        }

        /** Adds a task that calls the operation with the result of the task whose key is {@code a}. */
        public <A, R> Builder task(String key, Operation1<A, R> operation, String a) {
            return add(key, Task.Kind.CALL, operation, List.of(a));
        }

        /**
         * Adds a task that calls the operation with the results of other tasks. The parameters after the operation are
         * the keys of those tasks, in argument order.
         */
        public <A, B, R> Builder task(String key, Operation2<A, B, R> operation, String a, String b) {
            return add(key, Task.Kind.CALL, operation, List.of(a, b));
        }

        /**
         * Adds a task that calls the operation with the results of other tasks. The parameters after the operation are
         * the keys of those tasks, in argument order.
         */
        public <A, B, C, R> Builder task(String key, Operation3<A, B, C, R> operation, String a, String b, String c) {
            return add(key, Task.Kind.CALL, operation, List.of(a, b, c));
        }

        /**
         * Adds a task that calls the operation with the results of other tasks. The parameters after the operation are
         * the keys of those tasks, in argument order.
         */
        public <A, B, C, D, R> Builder task(
                String key, Operation4<A, B, C, D, R> operation, String a, String b, String c, String d) {
            return add(key, Task.Kind.CALL, operation, List.of(a, b, c, d));
        }

        /**
         * Adds a task that calls the operation with the results of other tasks. The parameters after the operation are
         * the keys of those tasks, in argument order.
         */
        public <A, B, C, D, E, R> Builder task(
                String key, Operation5<A, B, C, D, E, R> operation, String a, String b, String c, String d, String e) {
            return add(key, Task.Kind.CALL, operation, List.of(a, b, c, d, e));
        }

        /**
         * Adds a task that calls the operation with the results of other tasks. The parameters after the operation are
         * the keys of those tasks, in argument order.
         */
        public <A, B, C, D, E, F, R> Builder task(
                String key,
                Operation6<A, B, C, D, E, F, R> operation,
                String a,
                String b,
                String c,
                String d,
                String e,
                String f) {
            return add(key, Task.Kind.CALL, operation, List.of(a, b, c, d, e, f));
        }

        /**
         * Adds a task that calls the operation with the results of other tasks. The parameters after the operation are
         * the keys of those tasks, in argument order.
         */
        public <A, B, C, D, E, F, G, R> Builder task(
                String key,
                Operation7<A, B, C, D, E, F, G, R> operation,
                String a,
                String b,
                String c,
                String d,
                String e,
                String f,
                String g) {
            return add(key, Task.Kind.CALL, operation, List.of(a, b, c, d, e, f, g));
        }

        /**
         * Adds a task that calls the operation with the results of other tasks. The parameters after the operation are
         * the keys of those tasks, in argument order.
         */
        public <A, B, C, D, E, F, G, H, R> Builder task(
                String key,
                Operation8<A, B, C, D, E, F, G, H, R> operation,
                String a,
                String b,
                String c,
                String d,
                String e,
                String f,
                String g,
                String h) {
            return add(key, Task.Kind.CALL, operation, List.of(a, b, c, d, e, f, g, h));
        }

        /** Adds a task that combines the results of the tasks with the given input keys from left to right. */
        public <T> Builder fold(String key, Operation2<T, T, T> operation, List<String> inputs) {
            return add(key, Task.Kind.FOLD, operation, inputs);
        }

        /** Adds a constant, non-null value under the given key. */
        public Builder literal(String key, Object value) {
            tasks.add(new KeyedTask(key, Task.literal(value).withKey(key), Task.Kind.LITERAL, List.of()));
            return this;
        }

        /** Adds an existing task, together with its dependencies, under the given key. */
        public Builder task(String key, Task<?> task) {
            tasks.add(new KeyedTask(key, task.withKey(key), Task.Kind.LITERAL, List.of()));
            return this;
        }

        private Builder add(String key, Task.Kind kind, Operation operation, List<String> inputs) {
            tasks.add(new KeyedTask(key, operation, kind, List.copyOf(inputs)));
            return this;
        }

        /**
         * Builds the graph whose outputs are the tasks with the given keys.
         *
         * @throws GraphRejectedException if a key is duplicated, an input is missing, or the tasks form a cycle
         */
        public Graph build(String... outputs) {
            return new KeyedGraph(tasks).build(List.of(outputs));
        }
    }

    /** A task of the builder: an operation with the keys of its inputs, or a finished {@link Task}. */
    record KeyedTask(String key, Object body, Task.Kind kind, List<String> inputs) {}
}
