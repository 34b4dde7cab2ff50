package io.akkord.execution.value.library;

import io.akkord.execution.value.type.ClassFinder;
import io.akkord.execution.value.type.Supertypes;
import io.akkord.execution.value.type.UndecodableException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The form of a library's values together with the loader of that library. The forms of a library are loaded on first use. */
public final class LibraryValue {

    private static final String MESSAGE = "com.google.protobuf.MessageLite";

    private final LibraryForm form;
    private final Calls calls;

    private LibraryValue(LibraryForm form, ClassLoader loader) {
        this.form = form;
        this.calls = new Calls(loader);
    }

    /** Returns the form in which the objects of a class are stored, if they have one. */
    public static Optional<LibraryValue> of(Class<?> type) {
        List<String> names = Supertypes.ofClass(type);
        return formsNear(type.getName()).stream()
                .filter(form -> names.stream().anyMatch(name -> name.matches(form.classes())))
                .findFirst()
                .or(() -> ofOwnClass(type, names))
                .map(form -> new LibraryValue(form, type.getClassLoader()));
    }

    /** Returns the form that wrote a name. A message or a Scala object of the user's has to be on the allow-list. */
    public static Optional<LibraryValue> named(String name, ClassFinder classes) {
        return formsNear(name).stream()
                .filter(form -> form.name().equals(name))
                .findFirst()
                .or(() -> {
                    Class<?> type = isHarmless(name) ? new Calls(classes.loader()).type(name) : classes.find(name);
                    return ofOwnClass(type, Supertypes.ofClass(type));
                })
                .map(form -> new LibraryValue(form, classes.loader()));
    }

    private static boolean isHarmless(String name) {
        return name.matches("com\\.google\\.protobuf\\.\\w+|scala\\.None\\$|scala\\.math\\.Ordering\\$[\\w$]+");
    }

    private static List<LibraryForm> formsNear(String name) {
        if (name.startsWith("com.google.common.")) {
            return GuavaForms.ALL;
        }
        if (name.startsWith("com.google.protobuf.")) {
            return List.of(ProtobufForms.BYTES);
        }
        if (name.startsWith("tools.jackson.databind.")) {
            return List.of(JsonTrees.FORM);
        }
        return name.startsWith("scala.") ? ScalaForms.ALL : List.of();
    }

    private static Optional<LibraryForm> ofOwnClass(Class<?> type, List<String> supertypes) {
        if (supertypes.contains(MESSAGE)) {
            return Optional.of(ProtobufForms.message(type.getName()));
        }
        return scalaObject(type)
                .map(object ->
                        LibraryForm.of(type.getName(), String.class, (calls, any) -> "", (calls, any) -> object));
    }

    /** Returns the only instance of a class that Scala has made for an {@code object}. */
    public static Optional<Object> scalaObject(Class<?> type) {
        if (!type.getName().endsWith("$")) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(type.getField("MODULE$").get(null)).filter(type::isInstance);
        } catch (ReflectiveOperationException otherClass) {
            return Optional.empty();
        }
    }

    public String name() {
        return form.name();
    }

    public @Nullable Object store(Object value) {
        return form.store().apply(calls, value);
    }

    public Object restore(@Nullable Object stored) {
        try {
            return form.restore().apply(calls, stored);
        } catch (RuntimeException e) {
            if (isMisfit(e) || isMisfit(e.getCause())) {
                throw new UndecodableException(
                        "damaged value: the stored form of a " + name() + " lacks a part, or has one of the wrong type",
                        e);
            }
            throw e;
        }
    }

    /** The forms and the libraries check what they are given only by casting and indexing it. */
    private static boolean isMisfit(@Nullable Throwable thrown) {
        return thrown instanceof ClassCastException
                || thrown instanceof NullPointerException
                || thrown instanceof IndexOutOfBoundsException;
    }
}
