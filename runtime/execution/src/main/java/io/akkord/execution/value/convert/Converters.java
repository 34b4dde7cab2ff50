package io.akkord.execution.value.convert;

import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.library.LibraryValue;
import io.akkord.execution.value.type.ClassFinder;
import io.akkord.execution.value.type.UndecodableException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The converters for the classes of one loader. A user's codec comes first, then a bound serializer, then a library's form. */
public final class Converters {

    private record Name(Converter.Kind kind, String name, ClassFinder classes) {}

    private final ClassFinder present;
    private final Serializers.Source source;
    private final Map<Class<?>, Optional<Converter>> byClass = new ConcurrentHashMap<>();
    private final Map<Name, Converter> byName = new ConcurrentHashMap<>();
    private volatile @Nullable RegisteredCodecs codecs;
    private volatile @Nullable Serializers serializers;
    private volatile boolean hasAskedSource;

    /** Loads nothing yet. The finder allows every class. */
    public Converters(ClassFinder present, Serializers.Source source) {
        this.present = present;
        this.source = source;
    }

    /** Returns whether a class can have a converter. Akkord's own values and the collections of the JDK keep their formats. */
    public static boolean mayConvert(Class<?> type) {
        if (RefusedClasses.isJdk(type)) {
            return !type.isEnum() && !Iterable.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type);
        }
        return !type.getName().startsWith("io.akkord.api.") && !StableNames.isOfLibrary(type);
    }

    /** Returns the converter that writes the objects of a class, or null. */
    public @Nullable Converter of(Class<?> type) {
        Optional<Converter> known = byClass.get(type);
        if (known == null) {
            // Finding runs code of the user's, which must not happen under a lock of the map.
            known = find(type);
            byClass.put(type, known);
        }
        return known.orElse(null);
    }

    private Optional<Converter> find(Class<?> type) {
        if (!mayConvert(type)) {
            return Optional.empty();
        }
        Optional<Converter> registered = codecs().forValues(type);
        return registered.isPresent() || RefusedClasses.isJdk(type)
                ? registered
                : serializers()
                        .flatMap(all -> all.boundTo(type).map(name -> BoundValues.writing(all, name, type, present)))
                        .or(() -> LibraryValue.of(type).map(Converters::ofLibrary));
    }

    /**
     * Returns the converter that reads a stored value.
     *
     * @throws UndecodableException if this process lacks it
     */
    public Converter named(Converter.Kind kind, String name, ClassFinder classes) {
        Name key = new Name(kind, name, classes);
        Converter known = byName.get(key);
        if (known == null) {
            known = find(key).orElseThrow(() -> missing(kind, name));
            byName.put(key, known);
        }
        return known;
    }

    private Optional<Converter> find(Name key) {
        return switch (key.kind()) {
            case CODEC -> codecs().forExactly(key.classes().find(key.name()));
            case LIBRARY -> LibraryValue.named(key.name(), key.classes()).map(Converters::ofLibrary);
            case SERIALIZER -> serializers().map(all -> BoundValues.reading(all, key.name(), key.classes()));
        };
    }

    private static UndecodableException missing(Converter.Kind kind, String name) {
        String remedy = switch (kind) {
            case CODEC -> "Put the codec and its entry in " + RegisteredCodecs.FILE + " on the class path";
            case LIBRARY -> "Use the same version of Akkord and the same jars on all nodes";
            case SERIALIZER ->
                "Bind the class in akka.actor.serialization-bindings, and put"
                        + " akka-serialization-jackson on the class path";
        };
        return new UndecodableException("a value of class " + name + " was stored with " + kind.words()
                + ", which this process does not have. " + remedy);
    }

    private static Converter ofLibrary(LibraryValue form) {
        return new Converter(Converter.Kind.LIBRARY, form.name(), (value, ordered) -> form.store(value), form::restore);
    }

    private RegisteredCodecs codecs() {
        RegisteredCodecs known = codecs;
        if (known == null) {
            codecs = known = new RegisteredCodecs(present.loader());
        }
        return known;
    }

    private Optional<Serializers> serializers() {
        if (!hasAskedSource) {
            serializers = source.of(present.loader()).orElse(null);
            hasAskedSource = true;
        }
        return Optional.ofNullable(serializers);
    }
}
