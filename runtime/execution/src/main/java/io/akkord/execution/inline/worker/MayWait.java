package io.akkord.execution.inline.worker;

import io.akkord.api.AsCompleted;
import io.akkord.api.Cancellation;
import io.akkord.api.Coordination;
import io.akkord.api.Entity;
import io.akkord.api.FencedLock;
import io.akkord.api.GraphHandle;
import io.akkord.api.OpenGraph;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.SharedEvent;
import io.akkord.api.SharedQueue;
import io.akkord.api.SharedVariable;
import io.akkord.api.TaskFuture;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.naming.StableNames;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Estimates from its bytecode whether an operation waits for a session. It follows calls and lambdas by their names, so it misses
 * reflection and the implementations of an interface that are created elsewhere. Such an operation still works, but it may be replayed.
 */
public final class MayWait {
    /** Bounds the search in large libraries. The nearest methods come first. */
    private static final int MOST_METHODS = 1_000;

    private static final String ALL_METHODS = "";
    private static final List<String> SKIPPED = List.of("java.", "kotlin.", "scala.", "io.akkord.api.", "org.slf4j.");
    private static final List<Class<?>> WAITING = List.of(
            Session.class,
            Saga.class,
            Cancellation.class,
            GraphHandle.class,
            TaskFuture.class,
            OpenGraph.class,
            AsCompleted.class,
            Entity.class,
            Coordination.class,
            FencedLock.class,
            SharedEvent.class,
            SharedQueue.class,
            SharedVariable.class);

    private static final ClassValue<Code> CODE = new ClassValue<>() {
        @Override
        protected Code computeValue(Class<?> type) {
            return new Code(read(type), new ConcurrentHashMap<>());
        }
    };

    private record Code(List<ClassFile> files, Map<String, Boolean> answers) {}

    private record Method(Class<?> owner, String name) {}

    private MayWait() {}

    public static boolean of(OperationSpec operation, ClassLoader loader) {
        if (operation.isDeclared() || operation.className().isEmpty()) {
            return operation.isDeclared();
        }
        StableNames.Method present = new StableNames(loader).present(StableNames.Method.of(operation));
        return load(present.className(), loader)
                .filter(type -> CODE.get(type)
                        .answers()
                        .computeIfAbsent(present.name(), name -> search(new Method(type, name))))
                .isPresent();
    }

    private static boolean search(Method start) {
        Set<Method> seen = new HashSet<>(Set.of(start));
        Queue<Method> open = new ArrayDeque<>(seen);
        for (int left = MOST_METHODS; left > 0 && !open.isEmpty(); left--) {
            Method next = open.remove();
            if (WAITING.stream().anyMatch(type -> type.isAssignableFrom(next.owner()))) {
                return true;
            }
            reachedFrom(next).filter(seen::add).forEach(open::add);
        }
        return false;
    }

    private static Stream<Method> reachedFrom(Method method) {
        Class<?> owner = method.owner();
        List<Class<?>> parents = Stream.<Class<?>>concat(
                        Stream.ofNullable(owner.getSuperclass()), Arrays.stream(owner.getInterfaces()))
                .filter(parent -> parent != Object.class && parent != Record.class)
                .toList();
        // Any method of a new object may be called through one of its supertypes.
        boolean isAll = method.name().equals(ALL_METHODS) || (method.name().equals("<init>") && !parents.isEmpty());
        return CODE.get(owner).files().stream()
                .flatMap(file -> Stream.concat(
                        file.uses(name -> isAll || name.equals(method.name())).stream()
                                .flatMap(use -> called(use, owner).stream()),
                        parents.stream().map(parent -> new Method(parent, method.name()))));
    }

    private static Optional<Method> called(ClassFile.Use use, Class<?> caller) {
        return use.kind() != ClassFile.Kind.CALL || use.owner().startsWith("java.")
                ? Optional.empty()
                : load(use.owner(), caller.getClassLoader()).map(type -> new Method(type, use.name()));
    }

    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError missing) {
            return Optional.empty();
        }
    }

    private static List<ClassFile> read(Class<?> type) {
        if (type.getClassLoader() == null || SKIPPED.stream().anyMatch(type.getName()::startsWith)) {
            return List.of();
        }
        try {
            return List.of(ClassFile.of(type.getClassLoader(), type.getName()));
        } catch (IOException | UnreadableClassError unreadable) {
            return List.of();
        }
    }
}
