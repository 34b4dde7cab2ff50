package io.akkord.execution.value.type;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;

/**
 * Makes objects of a class whose fields are set afterwards: by its constructor without parameters, or, where it has none, as
 * the JDK does for its own deserialization, without any constructor of the class.
 */
public final class Instances {

    private final Class<?> type;
    private final Constructor<?> constructor;

    private Instances(Class<?> type, Constructor<?> constructor) {
        this.type = type;
        this.constructor = constructor;
    }

    public static Instances of(Class<?> type) {
        try {
            Constructor<?> constructor = constructorOf(type);
            constructor.setAccessible(true);
            return new Instances(type, constructor);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new Unencodable(type.getName() + " cannot be encoded, because it cannot be instantiated (" + e
                    + "); make it a record, or give it a constructor without parameters");
        }
    }

    private static Constructor<?> constructorOf(Class<?> type) throws ReflectiveOperationException {
        for (Constructor<?> each : type.getDeclaredConstructors()) {
            if (each.getParameterCount() == 0) {
                return each;
            }
        }
        return allocating(type, Object.class.getConstructor());
    }

    /** A constructor that makes an object of the class, and runs only this constructor of one of its superclasses. */
    public static Constructor<?> allocating(Class<?> type, Constructor<?> inherited)
            throws ReflectiveOperationException {
        // Of the module jdk.unsupported, which the compiler warns about wherever it is named.
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        Method make = factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class);
        Object instance = factory.getMethod("getReflectionFactory").invoke(null);
        return (Constructor<?>) make.invoke(instance, type, inherited);
    }

    public Object next() {
        try {
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new UndecodableException("no object of class " + type.getName() + " can be created: " + e, e);
        }
    }
}
