package io.akkord.api.internal.reference;

import io.akkord.api.OperationRefusedException;
import io.akkord.api.Step;
import io.akkord.api.Workflow;
import java.lang.classfile.ClassFile;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Kotlin 2.5 compiles a function reference to a private adapter that calls the function, where Java and earlier versions
 * of Kotlin name the function itself. The adapter hides the function's name, its annotations and its receiver.
 */
public final class KotlinAdapters {

    private record Target(int kind, String owner, String name, String descriptor) {}

    /** The target of each adapter that the class of a function stands for. */
    private static final ClassValue<Map<String, Optional<Target>>> TARGETS = new ClassValue<>() {
        @Override
        protected Map<String, Optional<Target>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private KotlinAdapters() {}

    /**
     * Returns the description of a reference to the function that an adapter calls. Any other description is returned
     * unchanged.
     *
     * @param function the class of the object that is described
     */
    public static SerializedLambda bypass(Class<?> function, SerializedLambda lambda) {
        String method = lambda.getImplMethodName();
        if (lambda.getImplMethodKind() != MethodHandleInfo.REF_invokeStatic
                || !method.contains("$")
                || method.startsWith("lambda$")) {
            return lambda;
        }
        return TARGETS.get(function)
                .computeIfAbsent(method, _ -> find(function.getNestHost(), lambda))
                .map(target -> new SerializedLambda(
                        function.getNestHost(),
                        lambda.getFunctionalInterfaceClass(),
                        lambda.getFunctionalInterfaceMethodName(),
                        lambda.getFunctionalInterfaceMethodSignature(),
                        target.kind(),
                        target.owner(),
                        target.name(),
                        target.descriptor(),
                        lambda.getInstantiatedMethodType(),
                        IntStream.range(0, lambda.getCapturedArgCount())
                                .mapToObj(lambda::getCapturedArg)
                                .toArray()))
                .orElse(lambda);
    }

    private static Optional<Target> find(Class<?> host, SerializedLambda lambda) {
        if (Stream.of(host.getDeclaredAnnotations())
                .noneMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"))) {
            return Optional.empty();
        }
        return ClassBytes.of(host.getClassLoader(), lambda.getImplClass()).stream()
                .flatMap(file -> ClassFile.of().parse(file).methods().stream())
                .filter(method -> method.methodName().equalsString(lambda.getImplMethodName())
                        && method.methodType().equalsString(lambda.getImplMethodSignature()))
                .findFirst()
                .flatMap(adapter -> replacement(adapter, host, lambda.getCapturedArgCount()))
                .map(KotlinAdapters::target);
    }

    /** @throws OperationRefusedException if the adapter must be kept although it hides a step or a workflow */
    private static Optional<InvokeInstruction> replacement(MethodModel adapter, Class<?> host, int captured) {
        Optional<InvokeInstruction> found = onlyCall(adapter).filter(call -> canReplace(adapter, call, host, captured));
        if (found.isEmpty()) {
            for (var element : adapter.code().orElseThrow()) {
                if (element instanceof InvokeInstruction call
                        && isNamedAfter(adapter, call)
                        && isDeclared(call, host)) {
                    throw new OperationRefusedException("Kotlin adapts the reference to the step or workflow "
                            + functionOf(call) + " and thereby hides its annotation; pass every parameter as an"
                            + " argument of its declared type, and avoid varargs, type parameters, value classes and"
                            + " @JvmStatic in an object");
                }
            }
        }
        return found;
    }

    private static String functionOf(InvokeInstruction call) {
        return withoutDefaults(call.name().stringValue());
    }

    /** Returns the function to which a generated method supplies default arguments, or else the method itself. */
    public static String withoutDefaults(String method) {
        return method.replaceFirst("\\$default$", "");
    }

    private static boolean isNamedAfter(MethodModel adapter, InvokeInstruction call) {
        return adapter.methodName()
                .stringValue()
                .matches(".+\\$" + Pattern.quote(functionOf(call)) + "(__proxy)?(\\$\\d+)?");
    }

    /** Returns the call of a method that does nothing but check its parameters for null and pass them on in order. */
    private static Optional<InvokeInstruction> onlyCall(MethodModel adapter) {
        List<Instruction> code = adapter.code().stream()
                .flatMap(body -> body.elementStream())
                .filter(Instruction.class::isInstance)
                .map(Instruction.class::cast)
                .toList();
        int at = 0;
        while (at + 2 < code.size()
                && code.get(at + 2) instanceof InvokeInstruction check
                && check.name().equalsString("checkNotNullParameter")) {
            at += 3;
        }
        int slot = 0;
        for (int left = adapter.methodTypeSymbol().parameterCount(); left > 0; left--) {
            if (at == code.size() || !(code.get(at++) instanceof LoadInstruction load) || load.slot() != slot) {
                return Optional.empty();
            }
            slot += load.typeKind().slotSize();
        }
        return at < code.size()
                        && code.get(at) instanceof InvokeInstruction call
                        && code.subList(at + 1, code.size()).stream().allMatch(KotlinAdapters::onlyReturns)
                ? Optional.of(call)
                : Optional.empty();
    }

    private static boolean onlyReturns(Instruction instruction) {
        return instruction instanceof ReturnInstruction
                || (instruction instanceof FieldInstruction field
                        && field.owner().name().equalsString("kotlin/Unit"));
    }

    /**
     * An adapter usually has the name of its function, unlike a local function that happens to call only one other. A step or
     * workflow is also accepted under another name, as an internal function has one, and if the adapter supplies {@code Unit}
     * as its result. It cannot take captured arguments other than its receiver.
     */
    private static boolean canReplace(MethodModel adapter, InvokeInstruction call, Class<?> host, int captured) {
        MethodTypeDesc called = call.typeSymbol();
        List<ClassDesc> parameters = adapter.methodTypeSymbol().parameterList();
        int receivers = call.opcode() == Opcode.INVOKESTATIC ? 0 : 1;
        if (parameters.size() < receivers
                || !parameters.subList(receivers, parameters.size()).equals(called.parameterList())) {
            return false;
        }
        boolean hasSameResult =
                called.returnType().equals(adapter.methodTypeSymbol().returnType());
        return isDeclared(call, host)
                ? captured <= receivers && (hasSameResult || called.returnType().equals(ConstantDescs.CD_void))
                : hasSameResult && isNamedAfter(adapter, call);
    }

    private static boolean isDeclared(InvokeInstruction call, Class<?> host) {
        try {
            Class<?> owner =
                    Class.forName(call.owner().asInternalName().replace('/', '.'), false, host.getClassLoader());
            return Stream.concat(Stream.of(owner.getDeclaredMethods()), Stream.of(owner.getMethods()))
                    .filter(method -> functionOf(call).equals(method.getName()))
                    .anyMatch(method ->
                            method.isAnnotationPresent(Step.class) || method.isAnnotationPresent(Workflow.class));
        } catch (ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }

    private static Target target(InvokeInstruction call) {
        int kind = switch (call.opcode()) {
            case INVOKESTATIC -> MethodHandleInfo.REF_invokeStatic;
            case INVOKEINTERFACE -> MethodHandleInfo.REF_invokeInterface;
            case INVOKESPECIAL -> MethodHandleInfo.REF_invokeSpecial;
            default -> MethodHandleInfo.REF_invokeVirtual;
        };
        return new Target(
                kind,
                call.owner().asInternalName(),
                call.name().stringValue(),
                call.type().stringValue());
    }
}
