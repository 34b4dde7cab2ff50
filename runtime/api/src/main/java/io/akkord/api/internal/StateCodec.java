package io.akkord.api.internal;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Encodes values that outlive deploys, such as the state of a stream. They can be decoded after their classes have changed. */
public interface StateCodec {

    /** That of the operation which this thread runs. */
    static StateCodec current() {
        return (StateCodec) TaskCodec.current();
    }

    /** Encodes a key by its components and elements alone, so that equal keys have equal bytes whatever converts their classes. */
    byte[] encodeKey(@Nullable Object key);

    /** @param classes receives the records, enums and other classes of the value that the JDK does not define */
    byte[] encodeState(@Nullable Object value, Set<Class<?>> classes);

    /** Decodes what {@link #encodeState} has returned, and matches the members of changed classes by name. */
    @Nullable
    Object decodeState(byte[] bytes);

    /** A class of the running graph's code. It is not initialized. */
    Optional<Class<?>> findClass(String name);
}
