package io.akkord.execution.operation;

import io.akkord.execution.naming.StableNames;
import java.lang.reflect.Field;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The packages that count as one program, such as those below {@code com.example}. All that begin with no domain share one root. */
final class RootPackage {

    /** Unrelated projects share some domains, whose root packages therefore have three names. */
    private static final Pattern NAME = Pattern.compile(
            "(?:(?:io|com)\\.git(?:hub|lab)|org\\.apache|io\\.akkord|com|org|net|edu|gov|dev|[a-z]{2})\\.[^.]+");

    /** The JDK, languages and large libraries whose packages begin with no domain. */
    private static final Pattern LIBRARY = Pattern.compile(
            "(?:java|javax|jdk|sun|jakarta|kotlin|kotlinx|scala|groovy|clojure|akka|reactor|okhttp3|okio|smile|weka)\\.");

    private final Class<?> member;
    private final String name;
    private final StableNames names;

    RootPackage(Class<?> member) {
        this.member = member;
        this.name = nameOf(member.getName());
        this.names = new StableNames(member.getClassLoader());
    }

    private static String nameOf(String className) {
        Matcher root = NAME.matcher(className.substring(0, Math.max(0, className.lastIndexOf('.'))));
        return root.lookingAt() ? root.group() : "";
    }

    /** Whether the class with this binary name counts in the fingerprints of the program's operations. */
    boolean hasCodeIn(String className) {
        return !className.startsWith("[")
                && !LIBRARY.matcher(className).lookingAt()
                && nameOf(className).equals(name)
                && !names.isOfLibrary(className);
    }

    boolean contains(Class<?> type) {
        return type.getClassLoader() != null && nameOf(type.getName()).equals(name);
    }

    /** Returns the names of the program's classes that extend or implement a type. */
    Stream<String> subtypesOf(Class<?> type) {
        return indexesFor(type).flatMap(index -> index.of(type.getName()).stream());
    }

    /** Returns the names of the program's classes that have lambdas or method references of an interface. */
    Stream<String> creatorsOf(Class<?> type) {
        return indexesFor(type).flatMap(index -> index.creatorsOf(type).stream());
    }

    /** Returns the names of the program's other classes that use a field of an object type. */
    Stream<String> usersOf(Field field) {
        return indexesFor(field.getDeclaringClass()).flatMap(index -> index.usersOf(field).stream());
    }

    private Stream<Subtypes> indexesFor(Class<?> type) {
        // Large libraries begin with no domain too, and are not read.
        boolean isBeside = contains(type)
                && Objects.equals(
                        type.getProtectionDomain().getCodeSource(),
                        member.getProtectionDomain().getCodeSource());
        return (isBeside ? Stream.of(member, type) : Stream.of(member))
                .map(each -> name.isEmpty() ? each.getPackageName().split("\\.", 2)[0] : name)
                .distinct()
                .map(tree -> Subtypes.in(member, tree));
    }
}
