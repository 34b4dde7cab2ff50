package io.akkord.execution.value.bean;

import io.akkord.api.Blob;
import io.akkord.execution.kotlin.KotlinClasses;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import java.util.stream.BaseStream;

/** Which classes cannot travel whatever their fields, why, and what to pass instead. */
public final class RefusedClasses {

    private record Advice(Class<?> type, String text) {}

    private static final List<Advice> ADVICE = List.of(
            new Advice(
                    AutoCloseable.class,
                    "pass what is needed to open it (a host name, a path) and open it inside the operation"),
            new Advice(Blob.class, "it is serialized as raw bytes, not as fields"),
            new Advice(Thread.class, "start it inside the operation"),
            new Advice(Executor.class, "create it inside the operation"),
            new Advice(Future.class, "pass the task, not its future"),
            new Advice(Lock.class, "tasks share nothing; combine their results instead"),
            new Advice(BaseStream.class, "pass a List of its elements"),
            new Advice(Iterator.class, "pass a List of its elements"),
            new Advice(
                    IdentityHashMap.class,
                    "it compares keys by identity, which serialization does not preserve; pass a HashMap"),
            new Advice(Collection.class, "pass a List"));

    private RefusedClasses() {}

    /** Whether the class belongs to the JDK, so that its fields are its own business. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    /** Why values of the class are refused; empty if Jackson may try. */
    public static Optional<String> reason(Class<?> type) {
        if (type.isHidden() || type.isSynthetic() || Proxy.isProxyClass(type)) {
            return refusal(
                    type,
                    KotlinClasses.advice(type)
                            .orElse("pass a record that implements the same interface instead of a lambda"));
        }
        if (type.isAnonymousClass()) {
            return refusal(type, KotlinClasses.advice(type).orElse("it is an anonymous class; pass a record instead"));
        }
        boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
        if (type.isLocalClass() || (isInner && !isJdk(type))) {
            return refusal(type, "it is an inner class, which references its enclosing object; make it a record");
        }
        for (Advice advice : ADVICE) {
            if (advice.type().isAssignableFrom(type)) {
                return refusal(type, advice.text());
            }
        }
        return isJdk(type)
                ? refusal(type, "pass a record of the values that the operation needs, or register a TypeCodec for it")
                : Optional.empty();
    }

    /** Why the fields of a class cannot be reached. */
    public static String closed(Class<?> type) {
        return type.getName() + " cannot be encoded: its module does not open package " + type.getPackageName()
                + " to io.akkord.execution; add \"opens " + type.getPackageName() + ";\" to its module-info";
    }

    private static Optional<String> refusal(Class<?> type, String advice) {
        return Optional.of(type.getName() + " cannot be encoded; " + advice);
    }
}
