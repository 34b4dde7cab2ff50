package io.akkord.execution.value.library;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts one kind of a library's values into standard values and back. Both the name and the standard values are part of
 * the journal's format.
 *
 * @param name the public class that stands for the kind
 * @param classes a regular expression for the names of the classes of this kind, or of one of their supertypes
 */
record LibraryForm(
        String name,
        String classes,
        BiFunction<Calls, Object, @Nullable Object> store,
        BiFunction<Calls, @Nullable Object, Object> restore) {

    /** The form of a class and its subclasses, whose standard value is of the given class. */
    static <S> LibraryForm of(
            String name,
            Class<S> stored,
            BiFunction<Calls, Object, ? extends S> store,
            BiFunction<Calls, S, Object> restore) {
        return new LibraryForm(
                name,
                name.replace(".", "\\.").replace("$", "\\$"),
                store::apply,
                (calls, value) -> restore.apply(calls, stored.cast(value)));
    }

    LibraryForm forClasses(String expression) {
        return new LibraryForm(name, expression, store, restore);
    }
}
