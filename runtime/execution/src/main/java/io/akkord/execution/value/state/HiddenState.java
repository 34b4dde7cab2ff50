package io.akkord.execution.value.state;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.bean.BeanTypes;
import io.akkord.execution.value.type.Instances;
import io.akkord.execution.value.type.Notices;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a class says about its state beyond its ordinary fields. A transient field is omitted with a warning, unless equality
 * depends on it, or the class has its own code to write or restore it for Java serialization. That code is never run, except for
 * {@code readResolve}, which reads no bytes.
 */
public final class HiddenState {

    private static final ClassValue<HiddenState> OF_CLASSES = new ClassValue<>() {
        @Override
        protected HiddenState computeValue(Class<?> type) {
            return new HiddenState(type);
        }
    };

    private final Class<?> type;
    private final @Nullable Method resolver;
    private final boolean hasHooks;
    private final List<Field> suspects;

    /** The transient fields whose loss is warned of, because nothing shows whether they are needed. */
    private final List<Field> doubtful;

    private volatile @Nullable Instances instances;
    private volatile @Nullable Object blank;

    private HiddenState(Class<?> type) {
        this.type = type;
        this.resolver = Fields.method(type, "readResolve", 0)
                .filter(Method::trySetAccessible)
                .orElse(null);
        List<Field> omitted = Fields.of(type).stream()
                .filter(field -> Modifier.isTransient(field.getModifiers()) && !field.isSynthetic())
                .filter(field -> !field.isAnnotationPresent(JsonIgnore.class))
                .toList();
        this.hasHooks = !omitted.isEmpty()
                && (Fields.method(type, "writeReplace", 0).isPresent()
                        || Stream.of("writeObject", "readObject", "writeExternal")
                                .anyMatch(name -> Fields.method(type, name, 1).isPresent()));
        this.suspects = omitted.isEmpty() || hasHooks || hasEquals(type) ? omitted : List.of();
        this.doubtful = omitted.isEmpty() || StableNames.isOfLibrary(type)
                ? List.of()
                : omitted.stream().filter(field -> !Fields.isCache(field)).toList();
    }

    public static HiddenState of(Class<?> type) {
        return OF_CLASSES.get(type);
    }

    private static boolean hasEquals(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException | NoClassDefFoundError unknown) {
            return false;
        }
    }

    /** Returns whether {@link #lostIn} can find anything. */
    public boolean mayBeLost() {
        return !suspects.isEmpty();
    }

    public boolean resolves() {
        return resolver != null;
    }

    /** Returns the object of the same class that {@code readResolve} gives for a copy, or else that copy. */
    public Object resolve(Object copy) {
        try {
            Object resolved = resolver == null ? copy : resolver.invoke(copy);
            return resolved != null && resolved.getClass() == type ? resolved : copy;
        } catch (IllegalAccessException | InvocationTargetException needsMoreThanFields) {
            return copy;
        }
    }

    /** Returns the name of a transient field that an object needs and that a copy of its other fields lacks, or null. */
    public @Nullable String lostByFields(Object given) {
        return mayBeLost() ? lostIn(given, resolve(copy(given, BeanTypes::isState))) : null;
    }

    /** Returns the name of a transient field that an object needs and that this copy lacks, or null. */
    @SuppressWarnings("ReferenceEquality")
    public @Nullable String lostIn(Object given, Object copy) {
        for (Field field : suspects) {
            Object had = Fields.get(field, given);
            Object has = Fields.get(field, copy);
            if (had != has && !Objects.deepEquals(had, has) && isNeeded(field, given, had, has)) {
                return field.getName();
            }
        }
        return null;
    }

    /** Warns of the transient fields that a copy of the other fields would have with another value. */
    public void warnOfOmitted(Object given) {
        if (!doubtful.isEmpty()) {
            warnOfOmitted(given, resolves() ? resolve(copy(given, BeanTypes::isState)) : blank(given));
        }
    }

    /** Warns of the transient fields that this copy has with another value. */
    public void warnOfOmitted(Object given, Object copy) {
        for (Field field : doubtful) {
            if (!servesAsWell(Fields.get(field, copy), Fields.get(field, given))) {
                Notices.once(
                        type,
                        field.getName(),
                        () -> "The transient field " + field.getName() + " of "
                                + type.getName()
                                + " has a value that its copy may lack. Annotate the field with @JsonIgnore"
                                + " if the copy does not need it; otherwise remove the modifier, or register a TypeCodec.");
            }
        }
    }

    private static boolean servesAsWell(@Nullable Object has, @Nullable Object had) {
        return Objects.deepEquals(has, had)
                || (has != null
                        && (has.getClass() == Object.class || has instanceof Lock || has instanceof ReadWriteLock));
    }

    private Object blank(Object given) {
        Object known = blank;
        if (known == null) {
            blank = known = copy(given, any -> false);
        }
        return known;
    }

    private boolean isNeeded(Field field, Object given, @Nullable Object had, @Nullable Object has) {
        if (hasHooks && had != null && !had.equals(unset(field)) && !Fields.isCache(field)) {
            // Each object has its own lock, which serves as well as the one of the original.
            return Objects.equals(has, unset(field)) || had.getClass().isArray() || hasEquals(had.getClass());
        }
        // Only copies are compared, because comparing may compute the original's lazy fields.
        Object whole = copy(given, any -> true);
        Object changed = copy(given, any -> true);
        if (!areEqual(whole, changed)) {
            return false;
        }
        Fields.set(field, changed, has);
        return !areEqual(changed, whole);
    }

    private static boolean areEqual(Object one, Object other) {
        try {
            return one.equals(other) && one.hashCode() == other.hashCode();
        } catch (RuntimeException incomplete) {
            return false;
        }
    }

    private static @Nullable Object unset(Field field) {
        return Array.get(Array.newInstance(field.getType(), 1), 0);
    }

    private Object copy(Object given, Predicate<Field> isCopied) {
        Instances maker = instances;
        if (maker == null) {
            instances = maker = Instances.of(type);
        }
        Object copy = maker.next();
        Fields.of(type).stream().filter(isCopied).forEach(field -> Fields.set(field, copy, Fields.get(field, given)));
        return copy;
    }
}
