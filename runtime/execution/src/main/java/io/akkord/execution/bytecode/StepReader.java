package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.ClassFile.CallSite;
import io.akkord.execution.bytecode.ClassFile.Member;
import io.akkord.execution.bytecode.Step.Compute;
import io.akkord.execution.bytecode.Step.Constant;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.NopInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Turns the instructions of a method into steps. The text of a {@link Step.Compute} is hashed, and begins with the opcode. */
final class StepReader {

    private final Instructions instructions;

    private StepReader(Instructions instructions) {
        this.instructions = instructions;
    }

    /** @throws UnusualCodeException if the method has a subroutine */
    static Steps read(ClassFile.Method method) {
        StepReader reader = new StepReader(new Instructions(method.code()));
        return new Steps(
                reader.instructions.all().stream().map(reader::step).toList(),
                method.code().exceptionHandlers().stream().map(reader::handler).toList());
    }

    private Steps.Handler handler(ExceptionCatch entry) {
        return new Steps.Handler(
                instructions.at(entry.tryStart()),
                instructions.at(entry.tryEnd()),
                instructions.at(entry.handler()),
                entry.catchType().map(ClassEntry::asInternalName).orElse("java/lang/Throwable"));
    }

    private Step step(Instruction instruction) {
        String opcode = String.valueOf(instruction.opcode().bytecode());
        return switch (instruction) {
            case NopInstruction _ -> Step.Shuffle.NOTHING;
            case ConstantInstruction constant -> constant(constant);
            case LoadInstruction load ->
                new Step.Load(load.slot(), load.typeKind().slotSize());
            case StoreInstruction store ->
                new Step.Store(store.slot(), store.typeKind().slotSize());
            case IncrementInstruction increment -> new Step.Increment(increment.slot(), increment.constant());
            case ArrayLoadInstruction load ->
                new Compute(opcode, 2, load.typeKind().slotSize(), true);
            case ArrayStoreInstruction store ->
                new Compute(opcode, 2 + store.typeKind().slotSize(), 0, true);
            case StackInstruction stack -> shuffle(stack.opcode());
            case OperatorInstruction operator -> operator(operator, opcode);
            case ConvertInstruction convert ->
                new Compute(
                        opcode, convert.fromType().slotSize(), convert.toType().slotSize(), false);
            case BranchInstruction branch -> branch(branch.opcode(), instructions.at(branch.target()));
            case TableSwitchInstruction table -> cases(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> cases(lookup.cases(), lookup.defaultTarget());
            case ReturnInstruction exit -> new Step.Exit(false, exit.typeKind().slotSize());
            case ThrowInstruction _ -> new Step.Exit(true, 1);
            case FieldInstruction field -> field(field);
            case InvokeInstruction call -> call(call);
            case InvokeDynamicInstruction site -> dynamic(CallSite.of(site));
            case NewObjectInstruction creation ->
                Steps.creation(creation.className().asInternalName());
            case NewPrimitiveArrayInstruction array ->
                new Compute(opcode + " " + array.typeKind().newarrayCode(), 1, 1, true);
            case NewReferenceArrayInstruction array ->
                new Compute(opcode + " " + array.componentType().asInternalName(), 1, 1, true);
            case NewMultiArrayInstruction array ->
                new Compute(opcode + " " + array.arrayType().asInternalName(), array.dimensions(), 1, true);
            case TypeCheckInstruction check ->
                new Compute(opcode + " " + check.type().asInternalName(), 1, 1, true);
            case MonitorInstruction _ -> new Compute(opcode, 1, 0, true);
            default -> throw new UnusualCodeException();
        };
    }

    private static Step constant(ConstantInstruction constant) {
        int words = constant.typeKind().slotSize();
        if (constant instanceof LoadConstantInstruction load) {
            return ClassFile.literal(load.constantEntry())
                    .<Step>map(value -> new Constant(value, words))
                    .orElseGet(() -> new Step.Resolve(load.constantEntry(), words));
        }
        return new Constant(ClassFile.literal(constant.constantValue()).orElse(Constant.Special.NULL), words);
    }

    private static Step shuffle(Opcode opcode) {
        return switch (opcode) {
            case POP -> new Step.Shuffle(1, List.of());
            case POP2 -> new Step.Shuffle(2, List.of());
            case DUP -> new Step.Shuffle(1, List.of(0, 0));
            case DUP_X1 -> new Step.Shuffle(2, List.of(1, 0, 1));
            case DUP_X2 -> new Step.Shuffle(3, List.of(2, 0, 1, 2));
            case DUP2 -> new Step.Shuffle(2, List.of(0, 1, 0, 1));
            case DUP2_X1 -> new Step.Shuffle(3, List.of(1, 2, 0, 1, 2));
            case DUP2_X2 -> new Step.Shuffle(4, List.of(2, 3, 0, 1, 2, 3));
            case SWAP -> new Step.Shuffle(2, List.of(1, 0));
            default -> throw new UnusualCodeException();
        };
    }

    private static Step operator(OperatorInstruction operator, String text) {
        int words = operator.typeKind().slotSize();
        return switch (operator.opcode()) {
            case ARRAYLENGTH -> new Compute(text, 1, 1, true);
            case INEG, LNEG, FNEG, DNEG -> new Compute(text, words, words, false);
            case ISHL, LSHL, ISHR, LSHR, IUSHR, LUSHR -> new Compute(text, words + 1, words, false);
            case LCMP, FCMPL, FCMPG, DCMPL, DCMPG -> new Compute(text, 2 * words, 1, false);
            case IDIV, LDIV, IREM, LREM -> new Compute(text, 2 * words, words, true);
            default -> new Compute(text, 2 * words, words, false);
        };
    }

    private static Step branch(Opcode opcode, int target) {
        List<Constant> against = switch (opcode) {
            case IFEQ, IFNE, IFLT, IFGE, IFGT, IFLE -> List.of(Constant.ZERO);
            case IFNULL, IFNONNULL -> List.of(Constant.NULL);
            default -> List.of();
        };
        return switch (opcode) {
            case IFEQ, IF_ICMPEQ, IF_ACMPEQ, IFNULL -> new Step.Branch("==", against, false, target);
            case IFNE, IF_ICMPNE, IF_ACMPNE, IFNONNULL -> new Step.Branch("==", against, true, target);
            case IFLT, IF_ICMPLT -> new Step.Branch("<", against, false, target);
            case IFGE, IF_ICMPGE -> new Step.Branch("<", against, true, target);
            case IFGT, IF_ICMPGT -> new Step.Branch(">", against, false, target);
            case IFLE, IF_ICMPLE -> new Step.Branch(">", against, true, target);
            default -> new Step.Jump(target);
        };
    }

    private Step cases(List<SwitchCase> all, Label otherwise) {
        SortedMap<String, Integer> cases = new TreeMap<>();
        all.forEach(each -> cases.put(String.valueOf(each.caseValue()), instructions.at(each.target())));
        return new Step.Switch(cases, instructions.at(otherwise));
    }

    private static Step field(FieldInstruction access) {
        Member field = Member.of(access.field());
        int words = Descriptors.words(field.descriptor());
        return switch (access.opcode()) {
            case GETSTATIC -> new Step.Access("get", field, 0, words);
            case GETFIELD -> new Step.Access("get", field, 1, words);
            case PUTSTATIC -> new Step.Access("put", field, words, 0);
            default -> new Step.Access("put", field, 1 + words, 0);
        };
    }

    private static Step call(InvokeInstruction call) {
        Member method = Member.of(call.method());
        int pops = Descriptors.argumentWords(method.descriptor());
        int pushes = Descriptors.resultWords(method.descriptor());
        return switch (call.opcode()) {
            case INVOKESTATIC -> new Step.Access("static", method, pops, pushes);
            case INVOKESPECIAL -> new Step.Access("special", method, 1 + pops, pushes);
            default -> new Step.Access("virtual", method, 1 + pops, pushes);
        };
    }

    private static Step dynamic(CallSite site) {
        return new Step.Dynamic(
                site, Descriptors.argumentWords(site.descriptor()), Descriptors.resultWords(site.descriptor()));
    }
}
