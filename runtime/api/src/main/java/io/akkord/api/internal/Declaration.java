package io.akkord.api.internal;

import io.akkord.api.Operation;
import io.akkord.api.Operation0;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Step;
import io.akkord.api.TaskOptions;
import io.akkord.api.Workflow;
import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.api.internal.reference.KotlinAdapters;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stable name that a {@link Workflow} or a {@link Step} annotation gives to a method.
 *
 * <p>An annotation also holds for the methods that override or implement the annotated one.
 */
public record Declaration(boolean isWorkflow, String name) {

    /** Stands for null as the argument of a declared method, since a literal cannot be null. */
    public enum Argument {
        NULL
    }

    /** An operation that has only a declared name. */
    public record Reference(Declaration declaration, int arity) implements Operation0<Object> {

        @Override
        public Object apply() {
            throw new UnsupportedOperationException("only a worker can find the " + declaration);
        }
    }

    private static final int MOST_CHARACTERS = 100;

    /** The operations of Akkord's collections declare nothing, and looking at them would slow down the start of a program. */
    private static final Pattern OWN = Pattern.compile("io\\.akkord\\.(api|array|bag|image|learn|stream|table)\\..*");

    /** By the class of a method reference. It is filled by the first instance, because only an instance tells its method. */
    private static final ClassValue<AtomicReference<@Nullable Optional<Declaration>>> KNOWN = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable Optional<Declaration>> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    public Declaration {
        if (name.isBlank() || name.length() > MOST_CHARACTERS || !UnicodeText.isWellFormed(name)) {
            throw new IllegalArgumentException("the name of a " + (isWorkflow ? "workflow" : "step") + " is \"" + name
                    + "\"; it must have 1 to " + MOST_CHARACTERS + " characters");
        }
    }

    /** Returns the declaration of the method that an operation refers to. */
    @SuppressWarnings("OptionalAssignedToNull") // null means that it is not known yet
    public static Optional<Declaration> of(Operation operation) {
        if (operation instanceof Reference reference) {
            return Optional.of(reference.declaration());
        }
        AtomicReference<@Nullable Optional<Declaration>> known = KNOWN.get(operation.getClass());
        Optional<Declaration> found = known.get();
        if (found == null) {
            found = methodOf(operation).flatMap(Declaration::of);
            known.set(found);
        }
        return found;
    }

    /** Returns the method behind a method reference; empty for every other operation. */
    public static Optional<Method> methodOf(Operation operation) {
        Class<?> type = operation.getClass();
        if (!type.isSynthetic() || OWN.matcher(type.getName()).matches()) {
            return Optional.empty();
        }
        try {
            Method replacement = type.getDeclaredMethod("writeReplace");
            replacement.setAccessible(true);
            if (!(replacement.invoke(operation) instanceof SerializedLambda compiled)) {
                return Optional.empty();
            }
            SerializedLambda lambda = KotlinAdapters.bypass(type, compiled);
            if (lambda.getImplMethodName().startsWith("lambda$")
                    || lambda.getImplClass().startsWith("java/")) {
                return Optional.empty();
            }
            Class<?> owner = Class.forName(lambda.getImplClass().replace('/', '.'), false, type.getClassLoader());
            try {
                return find(owner, lambda.getImplMethodName(), lambda.getImplMethodSignature());
            } catch (LinkageError optionalDependency) {
                requireNoneHidden(
                        owner, lambda.getImplMethodName(), lambda.getImplMethodSignature(), optionalDependency);
                return Optional.empty();
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException | LinkageError notAMethod) {
            return Optional.empty();
        }
    }

    /**
     * Refuses a declared method whose annotation reflection cannot show, because another method of its class or of a
     * supertype names a missing type.
     *
     * @param descriptor the descriptor of the method, or an empty string for any method with this name
     * @param cause what reflection has thrown
     */
    public static void requireNoneHidden(Class<?> type, String method, String descriptor, LinkageError cause) {
        // An overriding method may have another return type.
        String parameters = descriptor.substring(0, descriptor.indexOf(')') + 1);
        boolean isDeclared = ClassBytes.of(type.getClassLoader(), type.getName()).stream()
                .flatMap(file -> ClassFile.of().parse(file).methods().stream())
                .filter(each -> each.methodName().equalsString(method)
                        && each.methodType().stringValue().startsWith(parameters))
                .flatMap(each -> each.findAttribute(Attributes.runtimeVisibleAnnotations()).stream())
                .flatMap(attribute -> attribute.annotations().stream())
                .anyMatch(annotation -> annotation.className().equalsString(Step.class.descriptorString())
                        || annotation.className().equalsString(Workflow.class.descriptorString()));
        if (isDeclared) {
            throw new OperationRefusedException(type.getName() + "." + method
                    + " is a step or a workflow, but Java cannot list the methods of its class (" + cause
                    + "); add the missing class to the class path, or move the methods that name it to another class");
        }
        parentsOf(type).forEach(parent -> requireNoneHidden(parent, method, descriptor, cause));
    }

    /** Returns the method of a class or its supertypes that has this name and descriptor. */
    public static Optional<Method> find(Class<?> owner, String name, String descriptor) {
        return methodsOf(owner)
                .filter(method ->
                        method.getName().equals(name) && descriptorOf(method).equals(descriptor))
                .findFirst();
    }

    public static String descriptorOf(Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .toMethodDescriptorString();
    }

    /** Returns the methods of a class, and then those of its supertypes outside of the JDK. */
    public static Stream<Method> methodsOf(Class<?> type) {
        return Stream.concat(
                Arrays.stream(type.getDeclaredMethods()).filter(method -> !method.isBridge()),
                parentsOf(type).flatMap(Declaration::methodsOf));
    }

    private static Stream<Class<?>> parentsOf(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .filter(parent -> !parent.getName().startsWith("java."));
    }

    public static Optional<Declaration> of(Method method) {
        boolean mayOverride = !Modifier.isStatic(method.getModifiers()) && !Modifier.isPrivate(method.getModifiers());
        Stream<Method> overridden = mayOverride
                ? methodsOf(method.getDeclaringClass())
                        .filter(other -> other.getName().equals(method.getName())
                                && Arrays.equals(other.getParameterTypes(), method.getParameterTypes()))
                : Stream.of(method);
        return overridden.flatMap(each -> annotating(each).stream()).findFirst();
    }

    /** Returns the declaration that stands on this very method. */
    public static Optional<Declaration> annotating(Method method) {
        Workflow workflow = method.getAnnotation(Workflow.class);
        Step step = method.getAnnotation(Step.class);
        if (workflow != null && step != null) {
            throw new IllegalArgumentException(
                    method + " is declared both a workflow and a step; remove one annotation");
        }
        return workflow == null
                ? Optional.ofNullable(step).map(declared -> new Declaration(false, declared.value()))
                : Optional.of(new Declaration(true, workflow.value()));
    }

    /** Returns the options with the mark that this kind of method always has. */
    public TaskOptions mark(TaskOptions options) {
        return isWorkflow ? options.asImpure() : options.asEffect();
    }

    @Override
    public String toString() {
        return (isWorkflow ? "workflow \"" : "step \"") + name + "\"";
    }
}
