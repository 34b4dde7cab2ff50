package io.akkord.execution.instance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Instances that a program has registered one by one. They are ready at all times. */
public final class NamedInstances implements ProgramInstances {
    /** For a program that has no instances and never will. */
    public static final ProgramInstances NONE = new NamedInstances();

    private volatile Map<String, Object> byName = Map.of();
    private volatile Function<Object, Optional<String>> objections = any -> Optional.empty();

    /**
     * Registers an instance.
     *
     * @throws IllegalArgumentException if the name is blank, or if the name or the object is registered already
     */
    public synchronized void add(String name, Object instance) {
        Objects.requireNonNull(instance, "instance");
        if (name.isBlank()) {
            throw new IllegalArgumentException("the name of an instance must not be blank");
        }
        if (has(name)) {
            throw new IllegalArgumentException(
                    "there is an instance named \"" + name + "\" already; give each instance a name of its own");
        }
        String other = nameOf(instance);
        if (other != null) {
            throw new IllegalArgumentException("the instance \"" + name + "\" is registered as \"" + other
                    + "\" already; register each object once");
        }
        if (instance instanceof String || instance instanceof Number || instance instanceof Enum<?>) {
            throw new IllegalArgumentException("the instance \"" + name + "\" is a value of class "
                    + instance.getClass().getSimpleName() + "; pass it to tasks as an argument");
        }
        Map<String, Object> more = new HashMap<>(byName);
        more.put(name, instance);
        byName = Map.copyOf(more);
    }

    /** Forgets all instances, as a program does when it restarts. */
    public synchronized void clear() {
        byName = Map.of();
    }

    /** A copy that has one more instance. */
    public NamedInstances with(String name, Object instance) {
        NamedInstances copy = new NamedInstances();
        copy.byName = byName;
        copy.add(name, instance);
        return copy;
    }

    /** Sets the rule behind {@link #objectionToCopy}. */
    public void refuseCopies(Function<Object, Optional<String>> rule) {
        objections = rule;
    }

    @Override
    public Optional<String> objectionToCopy(Object object) {
        return objections.apply(object);
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable String nameOf(Object object) {
        for (Map.Entry<String, Object> each : byName.entrySet()) {
            if (each.getValue() == object) {
                return each.getKey();
            }
        }
        return null;
    }

    @Override
    public boolean has(String name) {
        return byName.containsKey(name);
    }

    @Override
    public List<String> namesOf(Class<?> type) {
        return byName.entrySet().stream()
                .filter(each -> type.isInstance(each.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    @Override
    public Object get(String name) {
        Object instance = byName.get(name);
        if (instance == null) {
            throw new InstanceUnavailableException("this worker has no instance named \"" + name + "\"", null);
        }
        return instance;
    }

    @Override
    public TaskGate gate() {
        return TaskGate.ALWAYS_OPEN;
    }
}
