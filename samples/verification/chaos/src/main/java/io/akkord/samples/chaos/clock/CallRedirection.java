package io.akkord.samples.chaos.clock;

import java.lang.classfile.Attributes;
import java.lang.classfile.BootstrapMethodEntry;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets a class call static methods of another class in place of those of the same name and type that it calls. */
final class CallRedirection {

    /** A method by the internal name of its class and its own name. */
    record Method(String owner, String name) {}

    /** The stack maps stay valid and are copied, because computing them would load classes. */
    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private final Set<Method> methods;
    private final ClassDesc owner;

    /**
     * @param methods that are called no more
     * @param owner of those that are called instead, such as {@code a/b/C}
     */
    CallRedirection(Set<Method> methods, String owner) {
        this.methods = methods;
        this.owner = ClassDesc.ofInternalName(owner);
    }

    /** Returns the class with its calls and method references redirected, or null if it has none. */
    byte @Nullable [] apply(byte[] original) {
        ClassModel model = FILES.parse(original);
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof MethodRefEntry method && isRedirected(method)) {
                return FILES.transformClass(model, ClassTransform.transformingMethods(this::redirect));
            }
        }
        return null;
    }

    private boolean isRedirected(MemberRefEntry method) {
        return methods.contains(
                new Method(method.owner().asInternalName(), method.name().stringValue()));
    }

    private void redirect(MethodBuilder method, MethodElement element) {
        if (element instanceof CodeModel code) {
            method.withCode(out -> {
                code.forEach(each -> out.with(redirect(each, out.constantPool())));
                code.findAttribute(Attributes.stackMapTable())
                        .ifPresent(frames -> out.with(StackMapTableAttribute.of(frames.entries())));
            });
        } else {
            method.with(element);
        }
    }

    private CodeElement redirect(CodeElement element, ConstantPoolBuilder pool) {
        if (element instanceof InvokeInstruction call && isRedirected(call.method())) {
            return InvokeInstruction.of(call.opcode(), redirect(call.method(), pool));
        } else if (element instanceof InvokeDynamicInstruction site) {
            BootstrapMethodEntry bootstrap = site.invokedynamic().bootstrap();
            List<LoadableConstantEntry> arguments = new ArrayList<>(bootstrap.arguments());
            arguments.replaceAll(each -> each instanceof MethodHandleEntry handle && isRedirected(handle.reference())
                    ? pool.methodHandleEntry(handle.kind(), redirect(handle.reference(), pool))
                    : each);
            return InvokeDynamicInstruction.of(pool.invokeDynamicEntry(
                    pool.bsmEntry(bootstrap.bootstrapMethod(), arguments),
                    site.invokedynamic().nameAndType()));
        }
        return element;
    }

    private MethodRefEntry redirect(MemberRefEntry method, ConstantPoolBuilder pool) {
        return pool.methodRefEntry(pool.classEntry(owner), method.nameAndType());
    }
}
