package io.akkord.execution.instance;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The named objects of one application. They never travel: an operation refers to one by its name, and a worker calls its own
 * object of that name. They belong to the class loader with which a session or a worker is started.
 */
public interface ProgramInstances {

    /** A class loader that comes with instances. */
    interface Source {
        ProgramInstances instances();
    }

    static ProgramInstances of(ClassLoader loader) {
        return loader instanceof Source source ? source.instances() : NamedInstances.NONE;
    }

    /** The name of this very object, or of the instance that it is a proxy or the target of; null for any other object. */
    @Nullable
    String nameOf(Object object);

    /** Whether the application defines the instance, which need not be ready yet. Does not block. */
    boolean has(String name);

    /** The names of the instances of a class, which need not be ready yet. */
    List<String> namesOf(Class<?> type);

    /**
     * The object that the application's own code calls, which may be a proxy.
     *
     * @throws InstanceUnavailableException if it is not defined or not ready
     */
    Object get(String name);

    /** The object behind a proxy, which has the fields and the private methods; any other object is returned as it is. */
    default Object target(Object instance) {
        return instance;
    }

    /** Whether the application uses a proxy in place of this object, as far as is known by now. */
    default boolean isBehindProxy(Object object) {
        return false;
    }

    /** Explains why a task must not capture a copy of this object, which is no instance. */
    default Optional<String> objectionToCopy(Object object) {
        return Optional.empty();
    }

    /** The gate that the tasks of this application have to pass. */
    TaskGate gate();
}
