package io.akkord.execution.bytecode;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction.JsrInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;

/** The instructions of a method, numbered from 0. */
final class Instructions {

    private final CodeAttribute code;
    private final List<Instruction> all = new ArrayList<>();

    /** The offset of each instruction, and then the length of the code. */
    private final int[] offsets;

    Instructions(CodeAttribute code) {
        this.code = code;
        for (CodeElement element : code) {
            if (element instanceof Instruction instruction) {
                all.add(instruction);
            }
        }
        this.offsets = new int[all.size() + 1];
        for (int i = 0; i < all.size(); i++) {
            offsets[i + 1] = offsets[i] + all.get(i).sizeInBytes();
        }
    }

    List<Instruction> all() {
        return all;
    }

    /** The number of the instruction that a label marks. */
    int at(Label label) {
        return Arrays.binarySearch(offsets, code.labelToBci(label));
    }

    /**
     * A method as text that stays the same when other parts of its class change. These move its constants, and thereby the
     * lengths of its instructions, so constants are spelled out and jumps count instructions.
     */
    static String text(ClassFile.Method method, Function<PoolEntry, String> constants) {
        return method.descriptor() + new Instructions(method.code()).text(constants);
    }

    private String text(Function<PoolEntry, String> constants) {
        StringBuilder text = new StringBuilder();
        byte[] bytes = code.codeArray();
        for (int i = 0; i < all.size(); i++) {
            text.append('\n')
                    .append(text(all.get(i), HexFormat.of().formatHex(bytes, offsets[i], offsets[i + 1]), constants));
        }
        for (ExceptionCatch handler : code.exceptionHandlers()) {
            text.append(" " + at(handler.tryStart()) + " " + at(handler.tryEnd()) + " " + at(handler.handler()) + " ")
                    .append(handler.catchType().map(constants).orElse("null"));
        }
        return text.toString();
    }

    private String text(Instruction instruction, String hex, Function<PoolEntry, String> constants) {
        int opcode = instruction.opcode().bytecode();
        // Any further operands follow the three bytes of the opcode and the constant's index.
        Function<PoolEntry, String> using = constant -> opcode + " " + constants.apply(constant) + hex.substring(6);
        return switch (instruction) {
            case LoadConstantInstruction load -> "ldc " + constants.apply(load.constantEntry());
            case FieldInstruction field -> using.apply(field.field());
            case InvokeInstruction call -> using.apply(call.method());
            case InvokeDynamicInstruction site -> using.apply(site.invokedynamic());
            case NewObjectInstruction creation -> using.apply(creation.className());
            case NewReferenceArrayInstruction creation -> using.apply(creation.componentType());
            case NewMultiArrayInstruction creation -> using.apply(creation.arrayType());
            case TypeCheckInstruction check -> using.apply(check.type());
            case BranchInstruction branch -> opcode + " " + at(branch.target());
            case JsrInstruction subroutine -> opcode + " " + at(subroutine.target());
            case TableSwitchInstruction table -> text(table);
            case LookupSwitchInstruction lookup -> text(lookup);
            default -> hex;
        };
    }

    private String text(TableSwitchInstruction table) {
        Label[] targets = new Label[table.highValue() - table.lowValue() + 1];
        Arrays.fill(targets, table.defaultTarget());
        table.cases().forEach(each -> targets[each.caseValue() - table.lowValue()] = each.target());
        StringBuilder text = new StringBuilder(
                "table " + at(table.defaultTarget()) + " " + table.lowValue() + " " + table.highValue());
        Arrays.stream(targets).forEach(target -> text.append(' ').append(at(target)));
        return text.toString();
    }

    private String text(LookupSwitchInstruction lookup) {
        StringBuilder text = new StringBuilder(
                "lookup " + at(lookup.defaultTarget()) + " " + lookup.cases().size());
        lookup.cases().forEach(each -> text.append(" " + each.caseValue() + " " + at(each.target())));
        return text.toString();
    }
}
