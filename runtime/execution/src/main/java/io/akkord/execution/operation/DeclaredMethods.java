package io.akkord.execution.operation;

import io.akkord.api.internal.Declaration;
import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.packed.PackedWriter;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds workflows and steps by their declared names. It first looks into the class that had the method when its task was made, and
 * searches the class path only if the method is no longer there. Safe for use by several threads.
 */
final class DeclaredMethods {

    private final AllowList allowed;
    private final ClassLoader loader;
    private final MethodFinder methods;
    private final ValueCodec codec;

    /** The names of the classes that declare anything; null until they are needed. */
    private @Nullable List<String> declaring;

    DeclaredMethods(AllowList allowed, ClassLoader loader, MethodFinder methods, ValueCodec codec) {
        this.allowed = allowed;
        this.loader = loader;
        this.methods = methods;
        this.codec = codec;
    }

    /** Returns the operation that calls the declared method as this node has it. */
    OperationSpec locate(OperationSpec declared) {
        Method method = methodOf(declared);
        boolean isStatic = Modifier.isStatic(method.getModifiers());
        boolean needsInstance = !isStatic && declared.captured().length == 0 && !hasReceiverFirst(declared);
        return new OperationSpec(
                OperationSpec.Kind.CALL,
                method.getDeclaringClass().getName(),
                method.getName(),
                MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .toMethodDescriptorString(),
                isStatic ? MethodHandleInfo.REF_invokeStatic : MethodHandleInfo.REF_invokeVirtual,
                needsInstance ? onlyInstance(declared, method) : isStatic ? new byte[0] : declared.captured(),
                Fingerprints.NONE,
                false,
                new int[0]);
    }

    private static boolean hasReceiverFirst(OperationSpec declared) {
        return declared.signature().startsWith(OperationSpec.RECEIVER_FIRST);
    }

    private byte[] onlyInstance(OperationSpec declared, Method method) {
        List<String> names = codec.instances().namesOf(method.getDeclaringClass());
        if (names.size() != 1) {
            throw new OperationMissingException(
                    "the " + declared.declaration().orElseThrow() + " needs one bean or instance of "
                            + method.getDeclaringClass().getName() + ", and this node has "
                            + (names.isEmpty() ? "none" : names));
        }
        return new PackedWriter().bytes(InstanceReferences.encode(names.get(0))).toBytes();
    }

    private Method methodOf(OperationSpec declared) {
        Declaration wanted = declared.declaration().orElseThrow();
        int parameters = Integer.parseInt(declared.signature().replace(OperationSpec.RECEIVER_FIRST, ""))
                - (hasReceiverFirst(declared) ? 1 : 0);
        if (!declared.className().isEmpty()
                && !allowed.mayLoad(declared.className())
                && classesThatDeclare().isEmpty()) {
            methods.classOf(declared);
        }
        List<Method> named = in(Stream.of(declared.className()), wanted);
        if (named.isEmpty()) {
            named = in(classesThatDeclare().stream(), wanted);
        }
        List<Method> fitting = named.stream()
                .filter(method -> method.getParameterCount() == parameters)
                .toList();
        if (fitting.size() == 1) {
            return fitting.get(0);
        }
        throw new OperationMissingException(
                named.isEmpty()
                        ? "no class that this node has and allows declares the " + wanted
                                + "; deploy its code, or check the name and akkord.allow"
                        : fitting.isEmpty()
                                ? "the " + wanted + " is called with " + parameters
                                        + " arguments, and this node has only " + named
                                        + "; keep a method with this name and the previous parameters until such tasks have ended"
                                : "the " + wanted + " is declared by several methods: " + fitting
                                        + "; give each a name of its own");
    }

    private List<Method> in(Stream<String> classes, Declaration wanted) {
        return classes.filter(name -> !name.isEmpty() && allowed.mayLoad(name))
                .flatMap(this::methodsOf)
                .filter(method ->
                        Declaration.annotating(method).filter(wanted::equals).isPresent())
                .distinct()
                .toList();
    }

    private Stream<Method> methodsOf(String className) {
        try {
            return Declaration.methodsOf(Class.forName(className, false, loader)).toList().stream();
        } catch (ClassNotFoundException | LinkageError gone) {
            return Stream.empty();
        }
    }

    private synchronized List<String> classesThatDeclare() {
        if (declaring == null) {
            declaring = DeclaringClasses.of(loader, allowed::mayLoad);
        }
        return declaring;
    }

    /** Lets a workflow that is started by its name take texts for its other parameters, as the command line sends them. */
    MethodHandle readingTexts(OperationSpec declared, MethodHandle bound) {
        Type[] parameters = methodOf(declared).getGenericParameterTypes();
        MethodHandle reading = bound;
        for (int i = 0; i < parameters.length; i++) {
            Class<?> type = bound.type().parameterType(i);
            if (!type.isAssignableFrom(String.class)) {
                MethodHandle filter = MethodHandles.insertArguments(
                        TextArguments.READ,
                        0,
                        type,
                        parameters[i],
                        "argument " + (i + 1) + " of the "
                                + declared.declaration().orElseThrow());
                reading = MethodHandles.filterArguments(
                        reading, i, filter.asType(MethodType.methodType(type, Object.class)));
            }
        }
        return reading;
    }
}
