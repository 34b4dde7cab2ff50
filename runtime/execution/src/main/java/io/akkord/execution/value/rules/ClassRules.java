package io.akkord.execution.value.rules;

import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.type.Supertypes;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the rules that show in the class of a collection: those of well-known libraries, and overridden methods. */
final class ClassRules {

    private static final String SPRING_ROW = "org.springframework.util.LinkedCaseInsensitiveMap";

    private static final Rule CONVERTS = Rule.unsupported("it converts or drops what is added to it");

    /** Both versions of Apache Commons Collections are listed as "commons". */
    private static final Map<String, Rule> KNOWN = Map.ofEntries(
            Map.entry(SPRING_ROW, Rule.IGNORES_CASE),
            Map.entry("commons.map.CaseInsensitiveMap", Rule.LOWERS_CASE),
            Map.entry("commons.map.IdentityMap", Rule.IDENTITY),
            Map.entry("commons.map.ReferenceIdentityMap", Rule.IDENTITY),
            Map.entry("commons.map.LRUMap", Rule.EVICTS),
            Map.entry("commons.map.PassiveExpiringMap", Rule.EVICTS),
            Map.entry("commons.map.DefaultedMap", Rule.COMPUTES),
            Map.entry("commons.map.LazyMap", Rule.COMPUTES),
            Map.entry("commons.list.LazyList", Rule.COMPUTES),
            Map.entry("commons.map.TransformedMap", CONVERTS),
            Map.entry("commons.collection.TransformedCollection", CONVERTS),
            Map.entry("commons.list.SetUniqueList", CONVERTS),
            Map.entry("commons.MultiMap", Rule.MULTIMAP),
            Map.entry("commons.MultiValuedMap", Rule.MULTIMAP),
            Map.entry("com.google.common.collect.Multimap", Rule.MULTIMAP),
            Map.entry("groovy.lang.MapWithDefault", Rule.COMPUTES),
            Map.entry("groovy.lang.ListWithDefault", Rule.COMPUTES));

    /** Their lists, sets and maps do what the interfaces say. */
    private static final List<String> STANDARD_LIBRARIES = List.of(
            "kotlin.",
            "scala.",
            "com.google.common.collect.",
            "com.google.protobuf.",
            "io.akkord.execution.value.shared.");

    private record Signature(String name, List<Class<?>> parameters) {
        Signature(String name, Class<?>... parameters) {
            this(name, List.of(parameters));
        }
    }

    private static final Signature EVICTION = new Signature("removeEldestEntry", Map.Entry.class);

    private static final List<Signature> LOOKUPS = List.of(
            new Signature("get", Object.class),
            new Signature("getOrDefault", Object.class, Object.class),
            new Signature("containsKey", Object.class),
            new Signature("contains", Object.class));

    private static final List<Signature> ADDITIONS =
            List.of(new Signature("put", Object.class, Object.class), new Signature("add", Object.class));

    private ClassRules() {}

    static Optional<Rule> of(Class<?> type) {
        if (IdentityHashMap.class.isAssignableFrom(type)) {
            return Optional.of(Rule.IDENTITY);
        }
        List<Class<?>> subclasses = subclassesOfStandard(type);
        if (overrides(subclasses, EVICTION)) {
            return Optional.of(Rule.EVICTS);
        }
        return firstOverridden(subclasses, LOOKUPS)
                .map(method -> Rule.unsupported("it overrides " + method))
                .or(() -> known(type))
                .or(() -> firstOverridden(subclasses, ADDITIONS)
                        .map(method -> new Rule(Rule.Kind.DOUBTFUL, "it overrides " + method)))
                .or(() -> Optional.of(Rule.HIDDEN).filter(hidden -> subclasses.isEmpty() && isOwnImplementation(type)));
    }

    /** Whether a class implements an interface or an abstract class with code that adds elements or looks them up. */
    private static boolean isOwnImplementation(Class<?> type) {
        List<Class<?>> own = Stream.<Class<?>>iterate(type, each -> !RefusedClasses.isJdk(each), Class::getSuperclass)
                .toList();
        return STANDARD_LIBRARIES.stream().noneMatch(type.getName()::startsWith)
                && (firstOverridden(own, ADDITIONS).isPresent()
                        || (Map.class.isAssignableFrom(type)
                                && firstOverridden(own, LOOKUPS).isPresent()));
    }

    static Optional<Rule> known(Class<?> type) {
        return Supertypes.ofClass(type).stream()
                .map(name -> KNOWN.get(name.replaceFirst("^org\\.apache\\.commons\\.collections4?\\.", "commons.")))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /**
     * The classes that stand between this one and a complete collection that it extends. An implementation of an interface or of an
     * abstract class has none, because its methods have to be there and say nothing about its rules.
     */
    private static List<Class<?>> subclassesOfStandard(Class<?> type) {
        List<Class<?>> subclasses = new ArrayList<>();
        Class<?> base = type;
        for (; !RefusedClasses.isJdk(base) && !base.getName().equals(SPRING_ROW); base = base.getSuperclass()) {
            subclasses.add(base);
        }
        return base == Object.class || Modifier.isAbstract(base.getModifiers()) ? List.of() : subclasses;
    }

    private static Optional<String> firstOverridden(List<Class<?>> classes, List<Signature> methods) {
        return methods.stream()
                .filter(method -> overrides(classes, method))
                .map(Signature::name)
                .findFirst();
    }

    private static boolean overrides(List<Class<?>> classes, Signature signature) {
        return classes.stream().anyMatch(type -> overrides(type, signature));
    }

    /**
     * A method with narrower parameters overrides through a bridge. Bridges alone do not count, because Kotlin generates them for
     * every collection. Nor does a method that only returns the collection itself, for chained calls.
     */
    private static boolean overrides(Class<?> type, Signature signature) {
        List<Method> named = declaredMethods(type)
                .filter(method -> method.getName().equals(signature.name())
                        && method.getParameterCount() == signature.parameters().size())
                .toList();
        return named.stream()
                        .anyMatch(method -> List.of(method.getParameterTypes()).equals(signature.parameters()))
                && named.stream().anyMatch(method -> !method.isBridge() && method.getReturnType() != type);
    }

    private static Stream<Method> declaredMethods(Class<?> type) {
        try {
            return Arrays.stream(type.getDeclaredMethods());
        } catch (NoClassDefFoundError ofAnOptionalDependency) {
            return Stream.empty();
        }
    }
}
