package io.akkord.execution.operation;

import io.akkord.api.internal.EntityGraph;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.naming.StableNames.Method;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Methods by name. Judged by the allow-list before the class is loaded, and again before it is initialised. */
final class MethodFinder {

    private final AllowList allowed;
    private final ClassLoader loader;
    private final StableNames names;
    private final Map<Method, MethodHandle> found = new ConcurrentHashMap<>();

    MethodFinder(AllowList allowed, ClassLoader loader) {
        this.allowed = allowed;
        this.loader = loader;
        this.names = new StableNames(loader);
    }

    /** The method, for an instance method with the object as first parameter. */
    MethodHandle find(OperationSpec spec) {
        Method name = Method.of(spec);
        MethodHandle known = found.get(name);
        if (known == null) {
            known = look(spec);
            found.put(name, known);
        }
        return known;
    }

    /**
     * Whether it is an operation of an entity, or of a collection such as arrays. These change nothing that they are given, and nothing that they
     * have returned: so chunks of arrays and samples of images pass between them without being copied.
     */
    boolean isOwn(OperationSpec spec) {
        return spec.className().equals(EntityGraph.STORED_NAME)
                || (names.isOfLibrary(spec.className()) && !spec.className().startsWith("io.akkord.api."));
    }

    /** Whether it is an instance method that no subclass can override. */
    boolean isPrivateOrFinal(OperationSpec spec) {
        if (!ReceiverCheck.isInstanceMethod(spec.methodKind())) {
            return false;
        }
        int modifiers = lookupIn(classOf(spec)).revealDirect(find(spec)).getModifiers();
        return Modifier.isPrivate(modifiers) || Modifier.isFinal(modifiers);
    }

    /** The class, loaded but not initialised. */
    Class<?> classOf(OperationSpec spec) {
        if (!allowed.mayLoad(spec.className())) {
            throw allowed.refusal(
                    spec.className(), spec.methodName().isEmpty() ? "apply" : spec.methodName(), spec.signature());
        }
        try {
            return ClassBytes.load(loader, names.present(Method.of(spec)).className());
        } catch (ClassNotFoundException | LinkageError e) {
            throw missing(spec, e);
        }
    }

    private MethodHandle look(OperationSpec spec) {
        Class<?> owner = classOf(spec);
        Method present = names.present(Method.of(spec));
        MethodType type = typeOf(spec, present);
        MethodHandles.Lookup lookup = lookupIn(owner);
        MethodHandle handle;
        MethodHandleInfo info;
        try {
            handle = find(lookup, owner, present, type);
            info = lookup.revealDirect(handle);
        } catch (NoSuchMethodException e) {
            throw new OperationMissingException(
                    "operation " + spec.displayName() + ": class " + spec.className() + " on this node has no method "
                            + spec.methodName() + spec.signature()
                            + (spec.lambda()
                                    ? ". The names of lambdas change when their class is recompiled: use the same"
                                            + " jar on all nodes, or a reference to a named method"
                                    : "; use the same jar on all nodes"),
                    e);
        } catch (IllegalAccessException | LinkageError e) {
            if (MissingClassMessage.isIn(e)) {
                throw missing(spec, e);
            }
            throw new OperationMissingException(
                    "operation " + spec.displayName() + ": " + spec.className() + "." + spec.methodName()
                            + " cannot be called from here: " + e.getMessage(),
                    e);
        }
        if (!allowed.permitsMethod(spec.className(), owner, spec.methodName(), spec.signature(), info.getModifiers())
                && !(allowed.permitsValue(spec.className()) && isWorkerCallable(info, lookup))) {
            throw allowed.refusal(spec.className(), spec.methodName(), spec.signature());
        }
        return handle.asFixedArity();
    }

    private static boolean isWorkerCallable(MethodHandleInfo info, MethodHandles.Lookup lookup) {
        Class<?> outermost = info.getDeclaringClass().getNestHost();
        return (Modifier.isPublic(info.getModifiers()) && outermost.isAnnotationPresent(WorkerCallable.class))
                || info.reflectAs(Executable.class, lookup).isAnnotationPresent(WorkerCallable.class);
    }

    private static MethodHandle find(MethodHandles.Lookup lookup, Class<?> owner, Method method, MethodType type)
            throws NoSuchMethodException, IllegalAccessException {
        return switch (method.kind()) {
            case MethodHandleInfo.REF_invokeStatic -> lookup.findStatic(owner, method.name(), type);
            case MethodHandleInfo.REF_newInvokeSpecial -> lookup.findConstructor(owner, type);
            case MethodHandleInfo.REF_invokeVirtual,
                    MethodHandleInfo.REF_invokeSpecial,
                    MethodHandleInfo.REF_invokeInterface -> lookup.findVirtual(owner, method.name(), type);
            default -> throw new NoSuchMethodException("no method has the kind " + method.kind());
        };
    }

    /** Private methods, such as the bodies of lambdas, need a lookup inside the class. */
    private static MethodHandles.Lookup lookupIn(Class<?> owner) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup());
        } catch (IllegalAccessException e) {
            return MethodHandles.publicLookup();
        }
    }

    private MethodType typeOf(OperationSpec spec, Method present) {
        try {
            return MethodType.fromMethodDescriptorString(present.descriptor(), loader);
        } catch (TypeNotPresentException | LinkageError e) {
            throw missing(spec, e);
        } catch (IllegalArgumentException e) {
            throw new OperationMissingException(
                    "operation " + spec.displayName() + " has no signature that can be used here: \"" + spec.signature()
                            + "\"",
                    e);
        }
    }

    private static OperationMissingException missing(OperationSpec spec, Throwable cause) {
        return new OperationMissingException(
                "operation " + spec.displayName() + " " + MissingClassMessage.describe(spec.className(), cause), cause);
    }
}
