package io.akkord.execution.operation;

import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.kotlin.InlinedFunctions;
import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.naming.StableNames;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches bytecode for a step that a method calls, either itself or through other methods of its program. The program consists
 * of the classes in one root package, such as {@code com.example}, so that the search does not read whole libraries. It follows
 * the methods that the instructions name, and not those that override them. Thread-safe.
 */
final class StepSearch {

    /** A step and the method that contains its call. */
    record Found(Declaration step, Site caller, boolean isInlined) {}

    /** @param method the name and descriptor of a method, or only a name, which stands for all its variants */
    record Site(Class<?> type, String method) {

        String shown() {
            return type.getName() + "." + method.split("\\(", 2)[0];
        }
    }

    private record Code(List<ClassFile.Call> calls, Map<String, Optional<Found>> results) {}

    private static final List<String> WITHOUT_STEPS = List.of("java.", "kotlin.", "scala.", "io.akkord.api.", "[");

    /** Unrelated projects share some domains, whose root packages therefore have three names. */
    private static final Pattern ROOT_PACKAGE =
            Pattern.compile("(?:(?:io|com)\\.git(?:hub|lab)|org\\.apache|io\\.akkord|[^.]+)\\.[^.]+");

    private static final ClassValue<Code> KNOWN = new ClassValue<>() {
        @Override
        protected Code computeValue(Class<?> type) {
            return read(type);
        }
    };

    private StepSearch() {}

    static Optional<Found> from(Site start) {
        if (ClassFile.isOfShell(start.type().getName())) {
            // The shell redefines its classes in place.
            Map<Class<?>, Code> current = new HashMap<>();
            return search(start, type -> current.computeIfAbsent(type, StepSearch::read));
        }
        return KNOWN.get(start.type()).results().computeIfAbsent(start.method(), _ -> search(start, KNOWN::get));
    }

    private static Optional<Found> search(Site start, Function<Class<?>, Code> code) {
        String root = rootOf(start.type());
        StableNames names = new StableNames(start.type().getClassLoader());
        Set<Site> seen = new HashSet<>(Set.of(start));
        Queue<Site> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            Site caller = open.remove();
            for (ClassFile.Call call : code.apply(caller.type()).calls()) {
                if (!call.isIn(caller.method())
                        || WITHOUT_STEPS.stream().anyMatch(call.owner()::startsWith)
                        || names.isOfLibrary(call.owner())) {
                    continue;
                }
                try {
                    Class<?> owner =
                            Class.forName(call.owner(), false, caller.type().getClassLoader());
                    List<Method> called = resolve(owner, call);
                    Optional<Declaration> declared = called.stream()
                            .flatMap(method -> Declaration.of(method).stream())
                            .filter(declaration -> !declaration.isWorkflow())
                            .findFirst();
                    if (declared.isPresent()) {
                        return Optional.of(new Found(declared.get(), caller, call.isInlined()));
                    }
                    Site next = new Site(
                            called.isEmpty() ? owner : called.getFirst().getDeclaringClass(),
                            call.name() + call.descriptor());
                    if (!call.isInlined() && rootOf(next.type()).equals(root) && seen.add(next)) {
                        open.add(next);
                    }
                } catch (ClassNotFoundException | LinkageError _) {
                    // The class, or one that it names, exists only on workers.
                }
            }
        }
        return Optional.empty();
    }

    /** Returns several methods if only the name of the function is known, and none for a constructor. */
    private static List<Method> resolve(Class<?> owner, ClassFile.Call call) {
        String name = KotlinClasses.functionBehind(call.name());
        if (name.equals(call.name()) && !call.isInlined()) {
            return Declaration.find(owner, name, call.descriptor()).stream().toList();
        }
        return Declaration.methodsOf(owner)
                .filter(method -> method.getName().equals(name))
                .toList();
    }

    /** All packages with fewer than two names have the same root. */
    private static String rootOf(Class<?> type) {
        Matcher root = ROOT_PACKAGE.matcher(type.getPackageName());
        return root.lookingAt() ? root.group() : "";
    }

    private static Code read(Class<?> type) {
        return new Code(
                ClassBytes.of(type.getClassLoader(), type.getName())
                        .map(file -> calls(type, file))
                        .orElse(List.of()),
                new ConcurrentHashMap<>());
    }

    private static List<ClassFile.Call> calls(Class<?> type, byte[] file) {
        try {
            return Stream.concat(ClassFile.of(file).calls().stream(), InlinedFunctions.in(type, file).stream())
                    .toList();
        } catch (IOException unknownFormat) {
            return List.of();
        }
    }
}
