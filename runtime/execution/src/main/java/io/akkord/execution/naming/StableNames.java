package io.akkord.execution.naming;

import io.akkord.core.graph.OperationSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandleInfo;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names by which classes travel and are stored. A user's class has its own. A class of one of Akkord's libraries keeps the
 * first that it had, wherever it has moved since: so each build finds what an earlier one has stored, and names it alike.
 *
 * <p>A library is a package {@code io.akkord.NAME} in which there is a file {@value #FILE} with lines of four kinds:
 *
 * <ul>
 *   <li>{@code first.Name=present.Name} for a class. Nested classes follow it.
 *   <li>{@code first.name.**=present.name.**} for the classes of a package and its subpackages that have no line of their own.
 *   <li>{@code first.Name#method=present.Name#method} for a static method that has moved to another class.
 *   <li>{@code first.Name#this.method=present.Name#method} for an instance method that has become a static one, whose first parameter
 *       is the receiver.
 * </ul>
 *
 * <p>The module for old data has such a file for what has left the libraries. Safe for use by several threads.
 */
public final class StableNames {

    static final String FILE = "moved.properties";

    private static final String ROOT = "io.akkord.";
    private static final String OLD_DATA = ROOT + "legacy.";
    private static final String OF_PACKAGE = ".**";
    private static final String OF_INSTANCE = "this.";
    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L(io/akkord/[^;]+);");

    private static final ClassValue<String> FIRST = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            return new StableNames(type.getClassLoader()).first(type.getName());
        }
    };

    /** The classes of a library that have moved, by their first name and by their present one. */
    private record Moves(Map<String, String> present, Map<String, String> first) {}

    /** Each search for a file goes through the whole class path, so the results are shared. */
    private static final Map<ClassLoader, Map<String, Optional<Moves>>> BY_LOADER =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final ClassLoader loader;
    private final Map<String, Optional<Moves>> libraries;

    /** Those of the libraries that the loader finds; that of the JDK's classes, null, finds none. */
    public StableNames(@Nullable ClassLoader loader) {
        this.loader = loader == null ? ClassLoader.getSystemClassLoader() : loader;
        this.libraries = BY_LOADER.computeIfAbsent(this.loader, isNew -> new ConcurrentHashMap<>());
    }

    /** The name by which a class travels; of an array, as {@link Class#getName} gives it. */
    public static String of(Class<?> type) {
        return FIRST.get(type);
    }

    /**
     * Whether a class belongs to one of Akkord's libraries. Its operations do in each build what they did in the first: one with
     * other results has another name.
     */
    public static boolean isOfLibrary(Class<?> type) {
        return new StableNames(type.getClassLoader()).isOfLibrary(type.getName());
    }

    /** As above, by any of the names that the class has had. */
    public boolean isOfLibrary(String name) {
        return moves(name).isPresent();
    }

    /** The name that a class has where the loader finds it. */
    public String present(String name) {
        return rename(name, each -> {
            String byClass = moved(moved(each, presentNames(each)), presentNames(OLD_DATA));
            return byClass.equals(each) ? withPackageMoved(each, presentNames(each)) : byClass;
        });
    }

    /** A method as an operation names it; the kind is a constant of {@link MethodHandleInfo}. */
    public record Method(String className, String name, String descriptor, int kind) {
        public static Method of(OperationSpec operation) {
            return new Method(
                    operation.className(), operation.methodName(), operation.signature(), operation.methodKind());
        }
    }

    /** Returns where the loader finds a method that travels by this name. */
    public Method present(Method stored) {
        boolean isStatic = stored.kind() == MethodHandleInfo.REF_invokeStatic;
        String line = stored.className() + "#" + (isStatic ? "" : OF_INSTANCE) + stored.name();
        String[] moved = presentNames(line)
                .map(names -> names.get(line))
                .or(() -> presentNames(OLD_DATA).map(names -> names.get(line)))
                .map(found -> found.split("#"))
                .orElse(null);
        if (moved == null) {
            return new Method(
                    present(stored.className()), stored.name(), presentIn(stored.descriptor()), stored.kind());
        }
        String receiver = isStatic ? "" : "L" + stored.className().replace('.', '/') + ";";
        return new Method(
                moved[0],
                moved[1],
                presentIn("(" + receiver + stored.descriptor().substring(1)),
                MethodHandleInfo.REF_invokeStatic);
    }

    /** Returns the name by which a method travels. */
    public Method first(Method present) {
        String descriptor = firstIn(present.descriptor());
        String[] first = moves(present.className())
                .map(library -> library.first().get(present.className() + "#" + present.name()))
                .map(found -> found.split("#"))
                .orElse(null);
        if (first == null) {
            return new Method(first(present.className()), present.name(), descriptor, present.kind());
        }
        return first[1].startsWith(OF_INSTANCE)
                ? new Method(
                        first[0],
                        first[1].substring(OF_INSTANCE.length()),
                        "(" + descriptor.substring(descriptor.indexOf(';') + 1),
                        MethodHandleInfo.REF_invokeVirtual)
                : new Method(first[0], first[1], descriptor, present.kind());
    }

    private Optional<Map<String, String>> presentNames(String nameInLibrary) {
        return moves(nameInLibrary).map(Moves::present);
    }

    /** The name by which a class travels that the loader finds by this one. */
    public String first(String name) {
        return rename(name, each -> {
            Optional<Map<String, String>> firstNames = moves(each).map(Moves::first);
            String byClass = moved(each, firstNames);
            return byClass.equals(each) ? withPackageMoved(each, firstNames) : byClass;
        });
    }

    /** The descriptor of a method with the present names of its classes. */
    public String presentIn(String descriptor) {
        return replace(descriptor, this::present);
    }

    /** The descriptor of a method with the names by which its classes travel. */
    public String firstIn(String descriptor) {
        return replace(descriptor, this::first);
    }

    private static String replace(String descriptor, UnaryOperator<String> names) {
        return IN_DESCRIPTOR
                .matcher(descriptor)
                .replaceAll(found -> Matcher.quoteReplacement(
                        "L" + names.apply(found.group(1).replace('/', '.')).replace('.', '/') + ";"));
    }

    /** Renames a class, or the element of an array. */
    private static String rename(String name, UnaryOperator<String> names) {
        int element = name.indexOf('L') + 1;
        return name.startsWith("[") && name.endsWith(";")
                ? name.substring(0, element) + names.apply(name.substring(element, name.length() - 1)) + ";"
                : names.apply(name);
    }

    private static String moved(String name, Optional<Map<String, String>> moves) {
        for (int end = name.length(); end > 0 && moves.isPresent(); end = name.lastIndexOf('$', end - 1)) {
            String moved = moves.get().get(name.substring(0, end));
            if (moved != null) {
                return moved + name.substring(end);
            }
        }
        return name;
    }

    private static String withPackageMoved(String name, Optional<Map<String, String>> moves) {
        for (int end = name.lastIndexOf('.'); end > 0 && moves.isPresent(); end = name.lastIndexOf('.', end - 1)) {
            String moved = moves.get().get(name.substring(0, end) + OF_PACKAGE);
            if (moved != null) {
                return moved.replace(OF_PACKAGE, name.substring(end));
            }
        }
        return name;
    }

    /** Those of the library of a class; empty if it is of none. */
    private Optional<Moves> moves(String name) {
        int end = name.startsWith(ROOT) ? name.indexOf('.', ROOT.length()) : -1;
        return end < 0
                ? Optional.empty()
                : libraries.computeIfAbsent(name.substring(0, end), library -> read(loader, library));
    }

    private static Optional<Moves> read(ClassLoader loader, String library) {
        return lines(loader, library).map(lines -> {
            Moves moves = new Moves(new HashMap<>(), new HashMap<>());
            lines.stringPropertyNames().forEach(first -> {
                moves.present().put(first, lines.getProperty(first));
                moves.first().put(lines.getProperty(first), first);
            });
            return moves;
        });
    }

    private static Optional<Properties> lines(ClassLoader loader, String library) {
        try (InputStream file = loader.getResourceAsStream(library.replace('.', '/') + "/" + FILE)) {
            if (file == null) {
                return Optional.empty();
            }
            Properties lines = new Properties();
            lines.load(new InputStreamReader(file, StandardCharsets.UTF_8));
            return Optional.of(lines);
        } catch (IOException e) {
            throw new UncheckedIOException("the names of the library " + library + " cannot be read", e);
        }
    }
}
