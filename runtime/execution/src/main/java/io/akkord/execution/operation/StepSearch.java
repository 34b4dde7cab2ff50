package io.akkord.execution.operation;

import io.akkord.api.Operation;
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

    /** @param inline the names of the inline functions that the class declares */
    private record Code(List<ClassFile.Call> calls, Set<String> inline, Map<String, Optional<Found>> results) {}

    private static final List<String> WITHOUT_STEPS = List.of("java.", "kotlin.", "scala.", "io.akkord.api.", "[");

    /** Unrelated projects share some domains, whose root packages therefore have three names. */
    private static final Pattern ROOT_PACKAGE = Pattern.compile(
            "(?:(?:io|com)\\.git(?:hub|lab)|org\\.apache|io\\.akkord|com|org|net|edu|gov|dev|[a-z]{2})\\.[^.]+");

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
        StableNames names = new StableNames(start.type().getClassLoader());
        Set<Site> seen = new HashSet<>(Set.of(start));
        Queue<Site> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            Site caller = open.remove();
            for (ClassFile.Call call : code.apply(caller.type()).calls()) {
                if (!call.isIn(caller.method())
                        || WITHOUT_STEPS.stream().anyMatch(call.owner()::startsWith)
                        || names.isOfLibrary(call.owner())
                        || createsOperation(call, caller.type())) {
                    continue;
                }
                Class<?> owner = load(call.owner(), caller.type()).orElse(null);
                if (owner == null) {
                    continue;
                }
                List<Method> called = resolve(owner, call);
                Optional<Declaration> declared = called.stream()
                        .flatMap(method -> stepOf(method).stream())
                        .findFirst();
                if (declared.isPresent()) {
                    return Optional.of(new Found(declared.get(), caller, call.isInlined()));
                }
                Site next = new Site(
                        called.isEmpty() ? owner : called.getFirst().getDeclaringClass(),
                        call.name() + call.descriptor());
                if (!call.isInlined() && rootOf(next.type()).equals(rootOf(start.type())) && seen.add(next)) {
                    open.add(next);
                }
            }
        }
        return Optional.empty();
    }

    /** An operation gets a task of its own, which is checked when it is submitted. */
    private static boolean createsOperation(ClassFile.Call call, Class<?> caller) {
        return !call.serializableAs().isEmpty()
                && load(call.serializableAs(), caller)
                        .map(Operation.class::isAssignableFrom)
                        .orElse(true);
    }

    private static Optional<Class<?>> load(String name, Class<?> caller) {
        try {
            return Optional.of(ClassBytes.load(caller.getClassLoader(), name));
        } catch (ClassNotFoundException | LinkageError onlyOnWorkers) {
            return Optional.empty();
        }
    }

    /**
     * Returns several methods if only the name of the function is known. There are none for a constructor, and for a class
     * whose methods name a type that is missing.
     */
    private static List<Method> resolve(Class<?> owner, ClassFile.Call call) {
        String name = KotlinClasses.functionBehind(call.name());
        try {
            if (name.equals(call.name()) && !call.isInlined()) {
                return Declaration.find(owner, name, call.descriptor()).stream().toList();
            }
            return Declaration.methodsOf(owner)
                    .filter(method -> method.getName().equals(name))
                    .filter(method -> !call.isInlined() || isInline(method))
                    .toList();
        } catch (LinkageError optionalDependency) {
            Declaration.requireNoneHidden(owner, name, optionalDependency);
            return List.of();
        }
    }

    private static Optional<Declaration> stepOf(Method method) {
        try {
            return Declaration.of(method).filter(declaration -> !declaration.isWorkflow());
        } catch (LinkageError optionalDependencyOfASupertype) {
            Declaration.requireNoneHidden(method.getDeclaringClass(), method.getName(), optionalDependencyOfASupertype);
            return Optional.empty();
        }
    }

    private static boolean isInline(Method method) {
        return KNOWN.get(method.getDeclaringClass()).inline().contains(method.getName());
    }

    /** A package that does not begin with a domain has the empty root. */
    private static String rootOf(Class<?> type) {
        Matcher root = ROOT_PACKAGE.matcher(type.getPackageName());
        return root.lookingAt() ? root.group() : "";
    }

    private static Code read(Class<?> type) {
        byte[] file = ClassBytes.of(type.getClassLoader(), type.getName()).orElse(null);
        if (file == null) {
            return new Code(List.of(), Set.of(), new ConcurrentHashMap<>());
        }
        InlinedFunctions inlined = InlinedFunctions.in(type, file);
        return new Code(
                Stream.concat(calls(file).stream(), inlined.calls().stream()).toList(),
                inlined.declared(),
                new ConcurrentHashMap<>());
    }

    private static List<ClassFile.Call> calls(byte[] file) {
        try {
            return ClassFile.of(file).calls();
        } catch (IOException unknownFormat) {
            return List.of();
        }
    }
}
