package io.akkord.execution.operation;

import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.instance.ProgramInstances;
import io.akkord.execution.value.ValueCodec;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds workflows and steps by their declared names. It first looks into the class that had the method when its task was made, and
 * searches the class path only if the method is no longer there. Safe for use by several threads.
 */
public final class DeclaredMethods {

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

    /** Returns a class of the loader that declares a workflow or a step. */
    public static Optional<Class<?>> classDeclaring(Declaration wanted, ClassLoader loader) {
        return in(DeclaringClasses.of(loader, any -> true).stream(), wanted, loader)
                .findFirst()
                .map(Method::getDeclaringClass);
    }

    /** Returns the operation that calls the declared method as this node has it. */
    OperationSpec locate(OperationSpec declared) {
        Method method = methodOf(declared);
        declared.declaration()
                .filter(Declaration::isWorkflow)
                .flatMap(workflow -> StepCalls.refusalOf(workflow, method))
                .ifPresent(refusal -> {
                    throw new OperationMissingException(refusal);
                });
        boolean isStatic = Modifier.isStatic(method.getModifiers());
        boolean needsInstance = !isStatic && declared.captured().length == 0 && !hasReceiverFirst(declared);
        return new OperationSpec(
                OperationSpec.Kind.CALL,
                method.getDeclaringClass().getName(),
                method.getName(),
                Declaration.descriptorOf(method),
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
        return new PackedWriter()
                .bytes(InstanceReferences.encode(names.getFirst()))
                .toBytes();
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
        if (named.stream().noneMatch(method -> method.getParameterCount() == parameters)) {
            named = in(classesThatDeclare().stream(), wanted);
        }
        List<Method> fitting = named.stream()
                .filter(method -> method.getParameterCount() == parameters)
                .toList();
        if (fitting.size() == 1) {
            return fitting.getFirst();
        }
        throw new OperationMissingException(
                named.isEmpty()
                        ? "no class that this node has and allows declares the " + wanted
                                + "; deploy its code, or check the name and akkord.allow"
                        : fitting.isEmpty()
                                ? "the " + wanted + " is called with " + parameters
                                        + " arguments, and this node has only " + named
                                        + "; check the arguments, or if the method has changed, keep one with this name and the previous parameters until such tasks have ended"
                                : "the " + wanted + " is declared by several methods: " + fitting
                                        + "; give each a name of its own");
    }

    /** A method that repeats the annotation of the method that it overrides is called through that one. */
    private List<Method> in(Stream<String> classes, Declaration wanted) {
        List<Method> all = in(classes.filter(name -> !name.isEmpty() && allowed.mayLoad(name)), wanted, loader)
                .toList();
        return all.stream()
                .filter(method -> all.stream().noneMatch(other -> overrides(method, other)))
                .toList();
    }

    private static Stream<Method> in(Stream<String> classes, Declaration wanted, ClassLoader loader) {
        return classes.flatMap(name -> methodsOf(name, loader))
                .filter(method ->
                        Declaration.annotating(method).filter(wanted::equals).isPresent())
                .distinct();
    }

    private static boolean overrides(Method method, Method other) {
        return !method.equals(other)
                && !Modifier.isStatic(other.getModifiers())
                && !Modifier.isPrivate(other.getModifiers())
                && other.getDeclaringClass().isAssignableFrom(method.getDeclaringClass())
                && method.getName().equals(other.getName())
                && Arrays.equals(method.getParameterTypes(), other.getParameterTypes());
    }

    /** Whether only one instance could run the declared method of a class, whichever of its supertypes declares it. */
    static boolean hasOnlyInstance(Class<?> type, Declaration wanted, ProgramInstances instances) {
        return Declaration.methodsOf(type)
                .filter(method ->
                        Declaration.annotating(method).filter(wanted::equals).isPresent())
                .allMatch(
                        method -> instances.namesOf(method.getDeclaringClass()).size() == 1);
    }

    private static Stream<Method> methodsOf(String className, ClassLoader loader) {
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
