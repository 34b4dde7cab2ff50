package io.akkord.execution.operation;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Arrays;

/**
 * The methods of a compact source file are instance methods of an implicit class. If that class has no fields, all its objects are
 * alike. Such a receiver is therefore stored as null, which no receiver can be, and the worker makes its own.
 */
final class CompactClasses {

    private CompactClasses() {}

    /** The class file has no mark for it, but the implicit class always has this shape. */
    static boolean mayBe(Class<?> type) {
        return type.getPackageName().isEmpty()
                && type.getModifiers() == Modifier.FINAL
                && type.getSuperclass() == Object.class
                && type.getEnclosingClass() == null
                && Arrays.stream(type.getDeclaredConstructors()).allMatch(each -> each.getParameterCount() == 0);
    }

    static boolean hasFields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields()).anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /** Whether the function is a method of such a class without fields, and is bound to one of its objects. */
    static boolean needsNoReceiver(SerializedLambda lambda) {
        Object receiver = ReceiverCheck.hasReceiver(lambda) ? lambda.getCapturedArg(0) : null;
        return receiver != null
                && receiver.getClass().getName().equals(lambda.getImplClass())
                && mayBe(receiver.getClass())
                && !hasFields(receiver.getClass());
    }

    /** @throws OperationMissingException if the class has changed, so that a new object would not be like the submitted one */
    static Object newReceiver(Class<?> type) {
        if (!mayBe(type) || hasFields(type)) {
            throw new OperationMissingException("the class " + type.getName() + " was that of a compact source file"
                    + " without fields when the graph was submitted, and is not on this node; make its fields static");
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new OperationMissingException("no object of the class " + type.getName() + " can be made: " + e, e);
        }
    }
}
