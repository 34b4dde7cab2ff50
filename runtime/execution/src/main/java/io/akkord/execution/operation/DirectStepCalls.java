package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.internal.Declaration;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.naming.StableNames;
import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Refuses a pure task whose function calls a step directly, which would let the step be merged or repeated. Users write such
 * lambdas, and compilers generate them for some method references. Only the function's own instructions are searched.
 * Thread-safe.
 */
final class DirectStepCalls {

    private static final List<String> WITHOUT_STEPS = List.of("java.", "kotlin.", "scala.", "io.akkord.api.", "[");

    private static final ClassValue<DirectStepCalls> KNOWN = new ClassValue<>() {
        @Override
        protected DirectStepCalls computeValue(Class<?> type) {
            return new DirectStepCalls(type);
        }
    };

    private final Class<?> type;
    private final List<ClassFile.Call> calls;
    private final Map<String, Optional<Declaration>> stepsByCaller = new ConcurrentHashMap<>();

    private DirectStepCalls(Class<?> type) {
        this.type = type;
        this.calls = calls(Fingerprints.fileOf(type));
    }

    private static List<ClassFile.Call> calls(byte[] file) {
        try {
            return file.length == 0 ? List.of() : ClassFile.of(file).calls();
        } catch (IOException unknownFormat) {
            return List.of();
        }
    }

    /** @param owner the class that holds the code of the operation */
    static void refuse(Operation operation, OperationSpec spec, Class<?> owner) {
        Optional<Declaration> itself = Declaration.of(operation).filter(declared -> !declared.isWorkflow());
        if (itself.isPresent()) {
            throw new OperationRefusedException(
                    "the " + itself.get() + " is the function of a combinator such as reduce"
                            + " or flatMap, which is not an effect; give the step a task of its own with Task.call or map");
        }
        SerializedLambda lambda = LambdaSource.of(operation).describe(operation);
        Optional<Declaration> step = lambda == null
                ? KNOWN.get(owner).stepIn("apply")
                : KNOWN.get(owner)
                        .stepIn(lambda.getImplMethodName() + lambda.getImplMethodSignature())
                        .or(() -> stepInCapturedReferences(lambda));
        if (step.isPresent()) {
            throw new OperationRefusedException("operation " + spec.displayName() + " calls the " + step.get()
                    + " directly, but its task is not an effect and could be merged or run again. Give the step a task of"
                    + " its own, with a method reference and exactly its parameters, or call it in a task that is marked"
                    + " with effect()");
        }
    }

    /** Kotlin wraps a function reference that was kept in a variable in a lambda that captures it. */
    private static Optional<Declaration> stepInCapturedReferences(SerializedLambda lambda) {
        return IntStream.range(0, lambda.getCapturedArgCount())
                .mapToObj(lambda::getCapturedArg)
                .filter(captured -> captured != null && KotlinClasses.isFunctionReference(captured.getClass()))
                .flatMap(reference -> KNOWN.get(reference.getClass()).stepIn("invoke").stream())
                .findFirst();
    }

    /** @param caller the name and descriptor of a method, or only a name, which stands for all its variants */
    private Optional<Declaration> stepIn(String caller) {
        return stepsByCaller.computeIfAbsent(
                caller,
                _ -> calls.stream()
                        .filter(call -> call.caller().equals(caller)
                                || call.caller().startsWith(caller + "(")
                                || call.caller().startsWith(caller + "-"))
                        .flatMap(call -> step(call).stream())
                        .findFirst());
    }

    private Optional<Declaration> step(ClassFile.Call call) {
        if (WITHOUT_STEPS.stream().anyMatch(call.owner()::startsWith)
                || new StableNames(type.getClassLoader()).isOfLibrary(call.owner())) {
            return Optional.empty();
        }
        try {
            Class<?> owner = Class.forName(call.owner(), false, type.getClassLoader());
            String name = KotlinClasses.functionBehind(call.name());
            Stream<Method> called = name.equals(call.name())
                    ? Declaration.find(owner, name, call.descriptor()).stream()
                    : Declaration.methodsOf(owner)
                            .filter(method -> method.getName().equals(name));
            return called.flatMap(method -> Declaration.of(method).stream())
                    .filter(declaration -> !declaration.isWorkflow())
                    .findFirst();
        } catch (ClassNotFoundException | LinkageError onlyOnWorkers) {
            return Optional.empty();
        }
    }
}
