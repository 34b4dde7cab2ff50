package io.akkord.execution.bytecode;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.regex.Pattern;

/** Follows an object on the operand stack to the instruction that takes it, to tell whether that only looks at it. */
final class Queries {

    private static final Pattern READING = Pattern.compile(
            "get(OrDefault|First|Last|Property)?|contains.*|size|isEmpty|(i|lastI)ndexOf|(s|parallelS)tream|forEach|iterator"
                    + "|keySet|values|entrySet|(floor|ceiling|higher|lower|first|last)(Key|Entry)?|toArray|toString|clone"
                    + "|copyOf(Range)?|binarySearch|(int|long|double)Value");

    /** How many values an instruction takes from the stack and puts on it. */
    private record Effect(int taken, int given) {}

    private static final Effect UNKNOWN = new Effect(Integer.MAX_VALUE, 0);

    private Queries() {}

    /** Whether the value that the instruction at an index loads from a field is certain to stay as it is. */
    static boolean isOnlyQueried(List<CodeElement> code, int index, FieldInstruction field) {
        int dimensions = field.type().stringValue().lastIndexOf('[') + 1;
        int above = 0;
        for (int next = index + 1; next < code.size(); next++) {
            if (!(code.get(next) instanceof Instruction instruction)) {
                continue;
            }
            Effect effect = effectOf(instruction);
            if (effect.taken() <= above) {
                above += effect.given() - effect.taken();
            } else if (instruction instanceof ArrayLoadInstruction && dimensions > 1) {
                // The row is followed in place of its matrix.
                dimensions--;
                above = 0;
            } else {
                return switch (instruction) {
                    case ArrayLoadInstruction _, OperatorInstruction _, FieldInstruction _ ->
                        instruction.opcode() != Opcode.PUTFIELD && instruction.opcode() != Opcode.PUTSTATIC;
                    case BranchInstruction _ ->
                        above == 0
                                && (instruction.opcode() == Opcode.IFNULL || instruction.opcode() == Opcode.IFNONNULL);
                    case InvokeInstruction call ->
                        call.owner().asInternalName().startsWith("java/util/")
                                && READING.matcher(call.name().stringValue()).matches();
                    // A loop over an array keeps it in a variable.
                    case StoreInstruction _ ->
                        above == 0
                                && dimensions > 0
                                && code.stream()
                                        .dropWhile(element -> element != instruction)
                                        .filter(Instruction.class::isInstance)
                                        .skip(2)
                                        .limit(1)
                                        .anyMatch(element -> ((Instruction) element).opcode() == Opcode.ARRAYLENGTH)
                                && code.stream().noneMatch(ArrayStoreInstruction.class::isInstance);
                    default -> false;
                };
            }
        }
        return false;
    }

    private static Effect effectOf(Instruction instruction) {
        return switch (instruction) {
            case ConstantInstruction _, LoadInstruction _, NewObjectInstruction _ -> new Effect(0, 1);
            case IncrementInstruction _ -> new Effect(0, 0);
            case ConvertInstruction _, TypeCheckInstruction _ -> new Effect(1, 1);
            case ArrayLoadInstruction _ -> new Effect(2, 1);
            case InvokeInstruction call -> effectOf(call.typeSymbol(), call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
            case InvokeDynamicInstruction call -> effectOf(call.typeSymbol(), 0);
            default ->
                switch (instruction.opcode()) {
                    case GETSTATIC -> new Effect(0, 1);
                    case DUP -> new Effect(1, 2);
                    case GETFIELD, ARRAYLENGTH, INEG, LNEG, FNEG, DNEG -> new Effect(1, 1);
                    default -> instruction instanceof OperatorInstruction ? new Effect(2, 1) : UNKNOWN;
                };
        };
    }

    private static Effect effectOf(MethodTypeDesc method, int receivers) {
        return new Effect(
                method.parameterCount() + receivers, method.returnType().equals(ConstantDescs.CD_void) ? 0 : 1);
    }
}
