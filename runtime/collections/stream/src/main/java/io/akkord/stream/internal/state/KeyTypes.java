package io.akkord.stream.internal.state;

import io.akkord.stream.internal.StreamLog;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes inside a generic key, which Java has erased from the program. Each is written with its place, as in
 * {@code key.second[0] java.lang.String}.
 */
public final class KeyTypes {

    private static final String ROOT = "key";
    private static final int MOST_ELEMENTS = 8;

    /** Limits the places that a recursive key has. */
    private static final int LONGEST_PLACE = 64;

    private final Set<String> found = new TreeSet<>();

    private KeyTypes() {}

    public static Set<String> of(Object key) {
        KeyTypes types = new KeyTypes();
        types.addParts(ROOT, key);
        return types.found;
    }

    /** A new class is not refused, because the keys of a correct program may have several classes at one place. */
    public static void warnOfChange(String operator, Set<String> known, Set<String> present) {
        for (String type : present) {
            String place = type.substring(0, type.indexOf(' ') + 1);
            List<String> earlier = known.stream()
                    .filter(other -> other.startsWith(place))
                    .map(other -> other.substring(place.length()))
                    .toList();
            if (!earlier.isEmpty() && !known.contains(type)) {
                StreamLog.warn(operator + " gets a " + type.substring(place.length()) + " at " + place.strip()
                        + ", where earlier keys had " + String.join(" or ", earlier) + ". If the type of the key has"
                        + " changed, the new keys start with empty state, so rewind the stream.");
            }
        }
    }

    private void add(String place, @Nullable Object part) {
        if (part != null && place.length() <= LONGEST_PLACE) {
            found.add(place + " " + classOf(part).getName());
            addParts(place, part);
        }
    }

    private void addParts(String place, Object value) {
        if (value instanceof List<?> list) {
            for (int index = 0; index < Math.min(list.size(), MOST_ELEMENTS); index++) {
                add(place + "[" + index + "]", list.get(index));
            }
        } else if (value instanceof Collection<?> set) {
            set.forEach(element -> add(place + "[]", element));
        } else if (value instanceof Map<?, ?> map) {
            map.entrySet().forEach(entry -> addParts(place + "[]", entry));
        } else if (value instanceof Map.Entry<?, ?> entry) {
            add(place + ".key", entry.getKey());
            add(place + ".value", entry.getValue());
        } else if (value instanceof Optional<?> optional) {
            add(place + ".value", optional.orElse(null));
        } else if (value instanceof Record record) {
            addComponents(place, record);
        }
    }

    /** {@link StateSchema} covers the components whose classes are declared. */
    private void addComponents(String place, Record record) {
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            if (!(component.getGenericType() instanceof Class)) {
                add(place + "." + component.getName(), read(component.getAccessor(), record));
            }
        }
    }

    private static @Nullable Object read(Method accessor, Record record) {
        try {
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException | InaccessibleObjectException unreadable) {
            return null;
        }
    }

    /** Keys are equal whatever the width of a whole number or the implementation of a collection is. */
    private static Class<?> classOf(Object part) {
        if (part instanceof Integer || part instanceof Short || part instanceof Byte) {
            return Long.class;
        }
        return List.<Class<?>>of(List.class, Set.class, Map.class, Map.Entry.class).stream()
                .filter(type -> type.isInstance(part))
                .findFirst()
                .orElse(part instanceof Enum<?> constant ? constant.getDeclaringClass() : part.getClass());
    }
}
