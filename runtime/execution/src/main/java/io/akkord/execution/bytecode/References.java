package io.akkord.execution.bytecode;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The methods, fields and types that each method of a class refers to. It reads a method when that is first asked for. One thread at a time. */
public final class References {

    private static final Pattern TYPE = Pattern.compile("L([^;<()\\[:]+)[;<]");

    public enum Kind {
        /** A call whose target does not depend on the receiver. */
        CALL,
        VIRTUAL_CALL,
        READ_STATIC,
        /** A read of a static field that leaves the object in it as it is. */
        QUERY_STATIC,
        WRITE_STATIC,
        READ_FIELD,
        WRITE_FIELD,
        CLASS_LITERAL
    }

    /**
     * @param owner a binary name
     * @param isOperation whether it is a serializable method reference or lambda instead of a call
     */
    public record Reference(Kind kind, String owner, String name, String descriptor, boolean isOperation) {}

    /**
     * @param types the binary names of the classes whose objects the method may handle
     * @param isOfRecord whether it is a record's generated {@code equals}, {@code hashCode}, {@code toString} or constructor
     */
    public record OfMethod(int flags, List<Reference> members, Set<String> types, boolean isOfRecord) {}

    private final Map<String, MethodModel> methods = new HashMap<>();
    private final Map<String, OfMethod> known = new HashMap<>();
    private final Set<String> componentTypes = new HashSet<>();
    private final Set<String> staticFields = new HashSet<>();
    private final String canonicalConstructor;

    public References(ClassFile file) {
        ClassModel model = file.parse();
        this.canonicalConstructor = model.findAttribute(Attributes.record())
                .map(all -> all.components().stream()
                        .map(component -> component.descriptor().stringValue())
                        .collect(Collectors.joining("", "<init>(", ")V")))
                .orElse("");
        model.fields().stream()
                .filter(field -> field.flags().has(AccessFlag.STATIC))
                .forEach(field -> staticFields.add(field.fieldName().stringValue()));
        model.methods()
                .forEach(method -> methods.put(
                        method.methodName().stringValue() + method.methodType().stringValue(), method));
        model.findAttribute(Attributes.record())
                .ifPresent(all -> all.components()
                        .forEach(component -> addTypes(
                                component
                                        .findAttribute(Attributes.signature())
                                        .map(generic -> generic.signature())
                                        .orElse(component.descriptor())
                                        .stringValue(),
                                componentTypes)));
    }

    /** The names of all methods, each with its descriptor. */
    public Set<String> methods() {
        return methods.keySet();
    }

    public Set<String> staticFields() {
        return staticFields;
    }

    /** Empty if the class is no record. */
    public String canonicalConstructor() {
        return canonicalConstructor;
    }

    /** The binary names of the classes in a record's components. */
    public Set<String> componentTypes() {
        return componentTypes;
    }

    public Optional<OfMethod> of(String method) {
        return Optional.ofNullable(methods.get(method))
                .map(model -> known.computeIfAbsent(method, _ -> read(model, method.equals(canonicalConstructor))));
    }

    private static OfMethod read(MethodModel method, boolean isCanonical) {
        List<Reference> members = new ArrayList<>();
        Set<String> types = new HashSet<>();
        addTypes(
                method.findAttribute(Attributes.signature())
                        .map(generic -> generic.signature())
                        .orElse(method.methodType())
                        .stringValue(),
                types);
        List<CodeElement> code = method.code().map(CodeModel::elementList).orElse(List.of());
        // The generated one calls its superclass, assigns each field with three instructions, and returns.
        boolean isOfRecord = isCanonical
                && code.stream().filter(Instruction.class::isInstance).count()
                        == 3L * method.methodTypeSymbol().parameterCount() + 3;
        CodeElement last = null;
        for (int index = 0; index < code.size(); index++) {
            CodeElement element = code.get(index);
            switch (element) {
                case FieldInstruction field -> members.add(reference(kindOf(field, code, index), field.field(), false));
                case InvokeInstruction call ->
                    members.add(reference(
                            call.opcode() == Opcode.INVOKESTATIC || call.opcode() == Opcode.INVOKESPECIAL
                                    ? Kind.CALL
                                    : Kind.VIRTUAL_CALL,
                            call.method(),
                            false));
                case InvokeDynamicInstruction dynamic -> {
                    ClassFile.CallSite site = ClassFile.CallSite.of(dynamic);
                    isOfRecord |= site.bootstrap().owner().equals("java/lang/runtime/ObjectMethods");
                    if (site.bootstrap().owner().equals("java/lang/invoke/LambdaMetafactory")) {
                        MethodHandleEntry body =
                                (MethodHandleEntry) site.arguments().get(1);
                        boolean isVirtual = body.kind() == MethodHandleInfo.REF_invokeVirtual
                                || body.kind() == MethodHandleInfo.REF_invokeInterface;
                        members.add(reference(
                                isVirtual ? Kind.VIRTUAL_CALL : Kind.CALL,
                                body.reference(),
                                site.bootstrap().name().equals("altMetafactory")));
                    }
                }
                case TypeCheckInstruction cast
                when cast.opcode() == Opcode.CHECKCAST ->
                    addTypes(cast.type().asSymbol().descriptorString(), types);
                case ConstantInstruction.LoadConstantInstruction load
                when load.constantEntry() instanceof ClassEntry type ->
                    members.add(new Reference(
                            Kind.CLASS_LITERAL,
                            type.asInternalName().replace('/', '.'),
                            "",
                            type.asSymbol().descriptorString(),
                            false));
                case TableSwitchInstruction _, LookupSwitchInstruction _ -> {
                    // The hash of a switch has the names of its cases in place of their numbers.
                    if (!members.isEmpty()
                            && members.getLast().name().equals("ordinal")
                            && (last instanceof InvokeInstruction || last instanceof ArrayLoadInstruction)) {
                        members.removeLast();
                    }
                }
                default -> {}
            }
            last = element;
        }
        members.removeIf(member -> EnumSwitches.isTable(member.name()));
        members.forEach(member -> addTypes(member.descriptor(), types));
        return new OfMethod(method.flags().flagsMask(), List.copyOf(members), Set.copyOf(types), isOfRecord);
    }

    private static Kind kindOf(FieldInstruction field, List<CodeElement> code, int index) {
        return switch (field.opcode()) {
            case GETSTATIC -> Queries.isOnlyQueried(code, index, field) ? Kind.QUERY_STATIC : Kind.READ_STATIC;
            case PUTSTATIC -> Kind.WRITE_STATIC;
            case PUTFIELD -> Kind.WRITE_FIELD;
            default -> Kind.READ_FIELD;
        };
    }

    private static Reference reference(Kind kind, MemberRefEntry member, boolean isOperation) {
        return new Reference(
                kind,
                member.owner().asInternalName().replace('/', '.'),
                member.name().stringValue(),
                member.type().stringValue(),
                isOperation);
    }

    private static void addTypes(String descriptor, Set<String> types) {
        TYPE.matcher(descriptor)
                .results()
                .forEach(found -> types.add(found.group(1).replace('/', '.')));
    }
}
