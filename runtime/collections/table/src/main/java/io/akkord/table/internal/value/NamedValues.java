package io.akkord.table.internal.value;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row as the packages below the public API see it. Its class is a record with these two components. */
public interface NamedValues {
    List<String> names();

    List<@Nullable Object> values();

    /** Makes a row of a class that implements this interface. */
    static Object of(Class<?> type, List<String> names, List<@Nullable Object> values) {
        try {
            return type.getConstructor(List.class, List.class).newInstance(names, values);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type + " is not a public record of names and values", e);
        }
    }
}
