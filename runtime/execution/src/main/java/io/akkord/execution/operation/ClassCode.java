package io.akkord.execution.operation;

import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.kotlin.InlinedFunctions;
import io.akkord.execution.kotlin.KotlinClasses;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The calls and the reads of fields in a class, and the classes and methods that they name. What is missing on this machine counts
 * as absent, because it may exist only on the workers.
 *
 * @param inline the names of the inline functions that the class declares
 */
record ClassCode(Optional<ClassFile> file, List<ClassFile.Call> calls, List<ClassFile.Read> reads, Set<String> inline) {

    private static final ClassValue<ClassCode> KNOWN = new ClassValue<>() {
        @Override
        protected ClassCode computeValue(Class<?> type) {
            return read(type);
        }
    };

    /** Reads each class once. */
    static ClassCode of(Class<?> type) {
        return KNOWN.get(type);
    }

    static Optional<Class<?>> load(String name, Class<?> caller) {
        try {
            return Optional.of(ClassBytes.load(caller.getClassLoader(), name));
        } catch (ClassNotFoundException | LinkageError | SecurityException onlyOnWorkers) {
            return Optional.empty();
        }
    }

    /**
     * Returns several methods if only the name of the function is known. There are none for a constructor, and for a class
     * whose methods name a type that is missing.
     */
    static List<Method> resolve(Class<?> owner, ClassFile.Call call) {
        String name = KotlinClasses.functionBehind(call.name());
        boolean isExact = name.equals(call.name()) && !call.isInlined();
        try {
            if (isExact) {
                return Declaration.find(owner, name, call.descriptor()).stream().toList();
            }
            return Declaration.methodsOf(owner)
                    .filter(method -> method.getName().equals(name))
                    .filter(method -> !call.isInlined() || isInline(method))
                    .toList();
        } catch (LinkageError optionalDependency) {
            Declaration.requireNoneHidden(owner, name, isExact ? call.descriptor() : "", optionalDependency);
            return List.of();
        }
    }

    static Optional<Declaration> stepOf(Method method) {
        try {
            return Declaration.of(method).filter(declaration -> !declaration.isWorkflow());
        } catch (LinkageError optionalDependencyOfASupertype) {
            Declaration.requireNoneHidden(
                    method.getDeclaringClass(),
                    method.getName(),
                    Declaration.descriptorOf(method),
                    optionalDependencyOfASupertype);
            return Optional.empty();
        }
    }

    private static boolean isInline(Method method) {
        return of(method.getDeclaringClass()).inline().contains(method.getName());
    }

    static ClassCode read(Class<?> type) {
        byte[] bytes = ClassBytes.of(type.getClassLoader(), type.getName()).orElse(null);
        if (bytes == null) {
            return new ClassCode(Optional.empty(), List.of(), List.of(), Set.of());
        }
        Optional<ClassFile> file = parse(bytes);
        InlinedFunctions inlined = InlinedFunctions.in(bytes);
        return new ClassCode(
                file,
                Stream.concat(file.stream().flatMap(each -> each.calls().stream()), inlined.calls().stream())
                        .toList(),
                file.map(ClassFile::reads).orElse(List.of()),
                inlined.declared());
    }

    private static Optional<ClassFile> parse(byte[] bytes) {
        try {
            return Optional.of(ClassFile.of(bytes));
        } catch (IOException unknownFormat) {
            return Optional.empty();
        }
    }
}
