package io.akkord.samples.released;

import io.akkord.execution.naming.StableNames;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Records and enums as they are written, with all that they are made of: a line for each component and each constant. */
final class Shapes {

    private static final Pattern OURS = Pattern.compile("io\\.akkord(?:\\.[\\w$]+)+");
    private static final StableNames NAMES = new StableNames(Shapes.class.getClassLoader());

    private final Set<Class<?>> seen = new HashSet<>();
    private final Collection<String> lines = new TreeSet<>();

    /** Takes in a type, what it holds, and what may stand where it is declared. */
    Shapes with(Type type) {
        if (type instanceof ParameterizedType some) {
            with(some.getRawType());
            Arrays.stream(some.getActualTypeArguments()).forEach(this::with);
        } else if (type instanceof GenericArrayType array) {
            with(array.getGenericComponentType());
        } else if (type instanceof Class<?> plain && plain.isArray()) {
            with(plain.getComponentType());
        } else if (type instanceof Class<?> plain && plain.getName().startsWith("io.akkord") && seen.add(plain)) {
            describe(plain);
        }
        return this;
    }

    private void describe(Class<?> type) {
        if (type.isRecord()) {
            lines.add(stored(type.getName()));
            Arrays.stream(type.getRecordComponents())
                    .forEach(each -> lines.add(stored(type.getName() + " " + each.getName() + ": "
                            + each.getGenericType().getTypeName())));
            Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getGenericType)
                    .forEach(this::with);
        } else if (type.isEnum()) {
            Arrays.stream(type.getEnumConstants())
                    .forEach(each -> lines.add(stored(type.getName()) + " " + name(each)));
        } else if (type.isSealed()) {
            Arrays.stream(type.getPermittedSubclasses()).forEach(this::with);
        }
    }

    /** Replaces the names of classes that have moved by those under which they are stored. */
    private static String stored(String text) {
        return OURS.matcher(text).replaceAll(found -> Matcher.quoteReplacement(NAMES.first(found.group())));
    }

    private static String name(Object constant) {
        return ((Enum<?>) constant).name();
    }

    Collection<String> lines() {
        return lines;
    }
}
