package io.akkord.execution.code;

import io.akkord.core.graph.Provenance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the classes of a program are.
 *
 * @param loader sees all of them
 * @param fromSource names of some that were compiled into memory, which lead to the others
 */
public record ProgramOrigin(ClassLoader loader, Set<String> fromSource) {

    /** Whether a class is one that workers may lack. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isUsers(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader != null
                && loader != ClassLoader.getPlatformClassLoader()
                && !ProvidedClasses.isClass(type.getName());
    }

    /** The caller if it is the user's, and classes from source or a shell that have called it in this thread: the main one leads to all. */
    public static List<Class<?>> callers(Class<?> caller) {
        Set<Class<?>> all = new LinkedHashSet<>(List.of(caller));
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).forEach(frame -> {
            if (SourceClasses.isOf(frame.getDeclaringClass().getClassLoader()) || ShellCode.has(frame.getClassName())) {
                all.add(frame.getDeclaringClass());
            }
        });
        return all.stream().filter(ProgramOrigin::isUsers).toList();
    }

    /** This account, and the class whose main method has led here; in another thread, the caller. */
    public static Provenance provenance(Class<?> caller) {
        String program = StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getMethodName().equals("main"))
                        .map(StackWalker.StackFrame::getClassName)
                        .findFirst())
                .orElseGet(caller::getName);
        return new Provenance(System.getProperty("user.name", ""), program);
    }

    /**
     * The program of a graph.
     *
     * @param operations the user's classes that gave its operations
     * @param callers the user's classes that opened the session; not both are empty
     * @throws IOException if no loader sees all operations
     */
    public static ProgramOrigin of(Collection<Class<?>> operations, List<Class<?>> callers) throws IOException {
        List<Class<?>> all = new ArrayList<>(operations);
        all.addAll(callers);
        Class<?> lowest = all.getFirst();
        for (Class<?> type : all) {
            if (sees(type, lowest)) {
                lowest = type;
            } else if (!sees(lowest, type) && operations.contains(type)) {
                throw new IOException(type.getNestHost().getName() + " and "
                        + lowest.getNestHost().getName()
                        + " come from class loaders that cannot see each other; give each a graph of its own");
            }
        }
        return new ProgramOrigin(
                lowest.getClassLoader(),
                all.stream()
                        .filter(type -> SourceClasses.isOf(type.getClassLoader()))
                        .map(type -> type.getNestHost().getName())
                        .collect(Collectors.toUnmodifiableSet()));
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean sees(Class<?> type, Class<?> other) {
        return Stream.iterate(type.getClassLoader(), Objects::nonNull, ClassLoader::getParent)
                .anyMatch(loader -> loader == other.getClassLoader());
    }
}
