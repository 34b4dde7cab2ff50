package io.akkord.execution.value.convert;

import io.akkord.execution.value.type.ClassFinder;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.UnaryOperator;

/** The Jackson serializers that a program has bound to its classes in the settings of its actor system. Thread-safe. */
public interface Serializers {

    /** Finds the serializers for the classes of a loader. It is asked when the first value needs them. */
    interface Source {

        /** Uses the settings that come with the classes, if a module is present that can read them. */
        Source DEFAULT = loader -> ServiceLoader.load(Source.class, Source.class.getClassLoader())
                .findFirst()
                .flatMap(source -> source.of(loader));

        /** Returns nothing if no class can be bound. */
        Optional<Serializers> of(ClassLoader loader);
    }

    /**
     * What a serializer has made of an object.
     *
     * @param serializer its name in the settings
     * @param manifest names the class and its version
     */
    record Payload(String serializer, String manifest, byte[] bytes) {}

    /** Returns the name of the serializer that a class is bound to. */
    Optional<String> boundTo(Class<?> type);

    /** @param ordered gives a set or map an order that is the same in every process */
    Payload write(String serializer, Object value, UnaryOperator<Object> ordered);

    /** Reads and migrates an object whose classes the finder allows. */
    Object read(Payload payload, ClassFinder classes);
}
