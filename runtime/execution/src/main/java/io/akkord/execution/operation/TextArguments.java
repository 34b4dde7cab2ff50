package io.akkord.execution.operation;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.akkord.execution.value.type.CollectionCoercion;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Converts the text that was given for a parameter of another type.  */
final class TextArguments {

    /** The method {@link #read}. */
    static final MethodHandle READ = handle();

    private TextArguments() {}

    /** A text is JSON, or else the content of a JSON string, such as a date or the name of a constant. */
    static @Nullable Object read(Class<?> type, Type generic, String what, @Nullable Object argument) {
        if (!(argument instanceof String text)) {
            return CollectionCoercion.fit(type, argument);
        }
        try {
            return TypedText.parse(text, generic);
        } catch (JsonProcessingException unfit) {
            throw new IllegalArgumentException(
                    what + " is not a " + generic.getTypeName() + ": " + TypedText.reason(unfit), unfit);
        }
    }

    private static MethodHandle handle() {
        try {
            return MethodHandles.lookup()
                    .findStatic(
                            TextArguments.class,
                            "read",
                            MethodType.methodType(Object.class, Class.class, Type.class, String.class, Object.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a method of Akkord is missing", e);
        }
    }
}
