package io.akkord.execution.bytecode;

import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Removes the assignments of unused fields from a static initializer. An assignment stays if it branches or uses the
 * program's code, because it may then affect another field.
 */
public final class StaticInitializer implements CodeTransform {

    public static final String METHOD = "<clinit>()V";

    private static final Pattern IMMUTABLE =
            Pattern.compile(".|Ljava/(lang/String|nio/file/Path|math/\\w+|time/\\w+);");

    private final String owner;
    private final boolean isEnum;
    private final Predicate<String> isUsed;
    private final Predicate<String> isOfProgram;
    private final List<CodeElement> statement = new ArrayList<>();

    /** False behind an assignment that is a part of an expression. */
    private boolean beginsWithEmptyStack = true;

    private StaticInitializer(ClassModel type, Predicate<String> isUsed, Predicate<String> isOfProgram) {
        this.owner = type.thisClass().asInternalName();
        this.isEnum = type.flags().has(AccessFlag.ENUM);
        this.isUsed = isUsed;
        this.isOfProgram = isOfProgram;
    }

    /**
     * Returns the class file with the shorter initializer. It can be hashed, but not loaded.
     *
     * @param isUsed takes the name of a field
     * @param isOfProgram takes the binary name of a class
     */
    public static byte[] slice(ClassFile file, Predicate<String> isUsed, Predicate<String> isOfProgram) {
        ClassModel type = file.parse();
        return java.lang.classfile.ClassFile.of(StackMapsOption.DROP_STACK_MAPS)
                .transformClass(
                        type,
                        ClassTransform.transformingMethodBodies(
                                method -> method.methodName().equalsString("<clinit>"),
                                new StaticInitializer(type, isUsed, isOfProgram)));
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof FieldInstruction field && field.opcode() == Opcode.PUTSTATIC) {
            boolean isWhole = !statement.isEmpty()
                    && !(statement.getLast() instanceof Instruction last
                            && (last.opcode() == Opcode.DUP || last.opcode() == Opcode.DUP2));
            String name = field.name().stringValue();
            boolean isDropped = isWhole
                    && beginsWithEmptyStack
                    && field.owner().asInternalName().equals(owner)
                    && ((isEnum && name.endsWith("$VALUES"))
                            || name.equals("$assertionsDisabled")
                            || (!isUsed.test(name) && statement.stream().allMatch(this::onlyComputes)));
            statement.add(element);
            if (isDropped) {
                statement.clear();
            }
            atEnd(code);
            beginsWithEmptyStack = isWhole;
        } else if (element instanceof Instruction || element instanceof LabelTarget) {
            statement.add(element);
        } else {
            code.with(element);
        }
    }

    @Override
    public void atEnd(CodeBuilder code) {
        statement.forEach(code::with);
        statement.clear();
    }

    private boolean onlyComputes(CodeElement element) {
        return switch (element) {
            case FieldInstruction field ->
                field.opcode() == Opcode.GETSTATIC
                        && (IMMUTABLE.matcher(field.type().stringValue()).matches()
                                || !isOfProgram.test(
                                        field.owner().asInternalName().replace('/', '.')));
            case InvokeInstruction call
            when call.name().equalsString("<init>")
                    && isEnum
                    && call.owner().asInternalName().startsWith(owner) -> true;
            case InvokeInstruction call ->
                (call.name().equalsString("<init>")
                                || !call.type().stringValue().endsWith(")V"))
                        && !isOfProgram.test(call.owner().asInternalName().replace('/', '.'));
            case ConstantInstruction _,
                    ConvertInstruction _,
                    OperatorInstruction _,
                    TypeCheckInstruction _,
                    InvokeDynamicInstruction _,
                    NewObjectInstruction _,
                    NewPrimitiveArrayInstruction _,
                    NewReferenceArrayInstruction _,
                    ArrayStoreInstruction _ -> true;
            case Instruction other -> other.opcode() == Opcode.DUP;
            default -> false;
        };
    }
}
