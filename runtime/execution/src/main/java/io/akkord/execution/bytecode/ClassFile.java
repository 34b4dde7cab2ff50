package io.akkord.execution.bytecode;

import io.akkord.api.internal.reference.ClassBytes;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.BootstrapMethodEntry;
import java.lang.classfile.ClassFile.DebugElementsOption;
import java.lang.classfile.ClassFile.LineNumbersOption;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.LineNumberInfo;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.ConstantValueEntry;
import java.lang.classfile.constantpool.DynamicConstantPoolEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodTypeEntry;
import java.lang.classfile.constantpool.NameAndTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What a class file names, and which of its methods uses what. For classes that Java has loaded. Thread-safe. */
public final class ClassFile {

    /** A field or method that an instruction or a lambda refers to. */
    public record Use(Kind kind, String owner, String name) {}

    /**
     * An instruction that invokes a method.
     *
     * @param caller the name and descriptor of the method that contains the instruction
     * @param serializableAs the interface of the serializable lambda or method reference that the instruction creates instead
     *     of invoking the method; otherwise empty
     */
    public record Call(String caller, String owner, String name, String descriptor, String serializableAs) {

        /** Whether the compiler has replaced the call with the body of the function, whose descriptor is then not known. */
        public boolean isInlined() {
            return descriptor.isEmpty();
        }

        /** @param method a name and descriptor, or only a name, to which Kotlin may have appended a hash */
        public boolean isIn(String method) {
            return isMethod(caller, method);
        }
    }

    /** An instruction of the method {@code caller} that reads a field. */
    public record Read(String caller, String owner, String name) {

        /** As {@link Call#isIn}. */
        public boolean isIn(String method) {
            return isMethod(caller, method);
        }
    }

    public enum Kind {
        READ,
        WRITE,
        CALL
    }

    /** A method that has code. It is read lazily, so it is for one thread. */
    record Method(int flags, String name, String descriptor, CodeAttribute code) {

        String signature() {
            return name + descriptor;
        }

        /** Its first source line, or 0 if the file has no line numbers. */
        int line() {
            return code.findAttributes(Attributes.lineNumberTable()).stream()
                    .flatMap(table -> table.lineNumbers().stream())
                    .mapToInt(LineNumberInfo::lineNumber)
                    .findFirst()
                    .orElse(0);
        }
    }

    /** A field or a method, with the internal name of its class. */
    record Member(String owner, String name, String descriptor) {
        static Member of(MemberRefEntry member) {
            return new Member(
                    member.owner().asInternalName(),
                    member.name().stringValue(),
                    member.type().stringValue());
        }

        boolean is(String otherOwner, String otherName) {
            return owner.equals(otherOwner) && name.equals(otherName);
        }

        Call calledBy(String caller, String serializableAs) {
            return new Call(caller, owner.replace('/', '.'), name, descriptor, serializableAs);
        }
    }

    /** What an {@code invokedynamic} refers to. */
    record CallSite(Member bootstrap, List<LoadableConstantEntry> arguments, String name, String descriptor) {

        static CallSite of(InvokeDynamicInstruction instruction) {
            BootstrapMethodEntry bootstrap = instruction.invokedynamic().bootstrap();
            return new CallSite(
                    Member.of(bootstrap.bootstrapMethod().reference()),
                    bootstrap.arguments(),
                    instruction.name().stringValue(),
                    instruction.type().stringValue());
        }

        /** The call that stands for a lambda or a method reference; empty for any other call site. */
        Optional<Call> asCall(String caller) {
            if (!bootstrap.owner().equals("java/lang/invoke/LambdaMetafactory")) {
                return Optional.empty();
            }
            String type = descriptor.substring(descriptor.indexOf(')') + 2, descriptor.length() - 1);
            return Optional.of(Member.of(((MethodHandleEntry) arguments.get(1)).reference())
                    .calledBy(caller, bootstrap.name().equals("altMetafactory") ? type.replace('/', '.') : ""));
        }
    }

    public static final String SHELL_PREFIX = "REPL.$JShell$";

    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^;<()\\[:]+)[;<]");

    private static final java.lang.classfile.ClassFile PARSER =
            java.lang.classfile.ClassFile.of(DebugElementsOption.DROP_DEBUG, LineNumbersOption.DROP_LINE_NUMBERS);

    private final byte[] bytes;
    private final String ownName;

    ClassFile(byte[] bytes) throws IOException {
        this.bytes = bytes;
        try {
            this.ownName = parse().thisClass().asInternalName();
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "a class file is malformed (" + e.getMessage() + "); compile the program with javac", e);
        }
    }

    /** A model is lazy and not thread-safe, so each query has its own. */
    ClassModel parse() {
        return PARSER.parse(bytes);
    }

    public static ClassFile of(ClassLoader loader, String name) throws IOException {
        return new ClassFile(ClassBytes.of(loader, name)
                .orElseThrow(() -> new IOException(
                        "Java does not provide the class file of " + name + "; compile the program with javac")));
    }

    public static ClassFile of(byte[] bytes) throws IOException {
        return new ClassFile(bytes);
    }

    private static boolean isMethod(String caller, String method) {
        return caller.startsWith(method)
                && (caller.length() == method.length() || "(-".indexOf(caller.charAt(method.length())) >= 0);
    }

    public static String fileOf(String name) {
        return name.replace('.', '/') + ".class";
    }

    /** Whether jshell has compiled the class with this name from a snippet. */
    public static boolean isOfShell(String name) {
        return name.startsWith(SHELL_PREFIX);
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Every text that may be the name of a class. */
    public List<String> names() {
        return StreamSupport.stream(parse().constantPool().spliterator(), false)
                .filter(Utf8Entry.class::isInstance)
                .map(entry -> ((Utf8Entry) entry).stringValue())
                .flatMap(text -> Stream.concat(
                        Stream.of(text), IN_DESCRIPTOR.matcher(text).results().map(found -> found.group(1))))
                .map(name -> name.replace('/', '.'))
                .toList();
    }

    /** What the methods with some names use. */
    public List<Use> uses(Predicate<String> names) {
        return methods().stream()
                .filter(method -> names.test(method.name()))
                .flatMap(method -> method.code().elementStream())
                .flatMap(ClassFile::usesOf)
                .toList();
    }

    private static Stream<Use> usesOf(CodeElement element) {
        return switch (element) {
            case FieldInstruction field -> Stream.of(use(field.field(), writes(field)));
            case InvokeInstruction call -> Stream.of(use(call.method(), false));
            case InvokeDynamicInstruction site ->
                CallSite.of(site).arguments().stream()
                        .filter(MethodHandleEntry.class::isInstance)
                        .map(handle -> use(((MethodHandleEntry) handle).reference(), false));
            default -> Stream.empty();
        };
    }

    private static Use use(MemberRefEntry member, boolean writes) {
        Kind kind = writes ? Kind.WRITE : member instanceof FieldRefEntry ? Kind.READ : Kind.CALL;
        return new Use(
                kind,
                member.owner().asInternalName().replace('/', '.'),
                member.name().stringValue());
    }

    private static boolean writes(FieldInstruction field) {
        return field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
    }

    /** The invocations in all methods. A lambda or a method reference counts as one. */
    public List<Call> calls() {
        return find(ClassFile::callOf);
    }

    private static Optional<Call> callOf(String caller, CodeElement element) {
        return switch (element) {
            case InvokeInstruction call -> Optional.of(Member.of(call.method()).calledBy(caller, ""));
            case InvokeDynamicInstruction site -> CallSite.of(site).asCall(caller);
            default -> Optional.empty();
        };
    }

    /** The instructions of all methods that read a field which holds an object. */
    public List<Read> reads() {
        return find((caller, element) -> element instanceof FieldInstruction field
                        && !writes(field)
                        && field.type().charAt(0) == 'L'
                ? Optional.of(new Read(
                        caller,
                        field.owner().asInternalName().replace('/', '.'),
                        field.name().stringValue()))
                : Optional.empty());
    }

    /** The lambdas, method references and constructor calls whose results this class assigns directly to a field. */
    public List<Call> valuesOf(String field) {
        List<Call> values = new ArrayList<>();
        for (Method method : methods()) {
            Optional<Call> created = Optional.empty();
            for (CodeElement element : method.code()) {
                if (element instanceof FieldInstruction access) {
                    if (writes(access) && Member.of(access.field()).is(ownName, field)) {
                        created.ifPresent(values::add);
                    }
                    created = Optional.empty();
                } else if (element instanceof InvokeInstruction || element instanceof InvokeDynamicInstruction) {
                    created = callOf(method.signature(), element)
                            .filter(call -> element instanceof InvokeDynamicInstruction
                                    || call.name().equals("<init>"));
                }
            }
        }
        return values;
    }

    /** The lambdas and method references of an interface in all methods. */
    public List<Call> functionsOf(Class<?> type) {
        return find((caller, element) -> element instanceof InvokeDynamicInstruction site
                        && site.type().stringValue().endsWith(")" + type.descriptorString())
                ? callOf(caller, site)
                : Optional.empty());
    }

    /** @param finder gets the name and descriptor of each method with each of its instructions */
    private <T> List<T> find(BiFunction<String, CodeElement, Optional<T>> finder) {
        List<T> found = new ArrayList<>();
        for (Method method : methods()) {
            String caller = method.signature();
            method.code().forEach(element -> finder.apply(caller, element).ifPresent(found::add));
        }
        return found;
    }

    List<Method> methods() {
        List<Method> methods = new ArrayList<>();
        for (MethodModel method : parse().methods()) {
            method.findAttribute(Attributes.code())
                    .ifPresent(code -> methods.add(new Method(
                            method.flags().flagsMask(),
                            method.methodName().stringValue(),
                            method.methodType().stringValue(),
                            code)));
        }
        return methods;
    }

    String ownName() {
        return ownName;
    }

    /** The name of the source file; empty if the compiler has left it out. */
    String sourceFile() {
        return parse().findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue())
                .orElse("");
    }

    /** The constants of an enum in the order of their ordinals. */
    public List<String> enumConstants() {
        return parse().fields().stream()
                .filter(field -> field.flags().has(AccessFlag.ENUM))
                .map(field -> field.fieldName().stringValue())
                .toList();
    }

    /** A string, or the bits of a number as an {@code Integer} or a {@code Long}; empty for any other constant. */
    static Optional<Object> literal(ConstantDesc constant) {
        return switch (constant) {
            case Float number -> Optional.of(Float.floatToRawIntBits(number));
            case Double number -> Optional.of(Double.doubleToRawLongBits(number));
            case String _, Integer _, Long _ -> Optional.of(constant);
            default -> Optional.empty();
        };
    }

    static Optional<Object> literal(LoadableConstantEntry constant) {
        return constant instanceof ConstantValueEntry value ? literal(value.constantValue()) : Optional.empty();
    }

    /** Is told of the members of this class that a constant refers to. */
    interface OwnMembers {
        /** Gives the text that stands for the name of a method. */
        String method(String name, String descriptor);

        void field();
    }

    /** A constant as text, which does not depend on its place in the pool. */
    String text(PoolEntry constant, OwnMembers own) {
        return switch (constant) {
            case Utf8Entry text -> text.length() + ":" + text.stringValue();
            case StringEntry string -> tagged(constant, text(string.utf8(), own));
            case ConstantValueEntry number -> literal(number).orElseThrow().toString();
            case ClassEntry type -> tagged(constant, text(type.name(), own));
            case MethodTypeEntry type -> tagged(constant, text(type.descriptor(), own));
            case MemberRefEntry member -> tagged(constant, text(Member.of(member), own));
            case MethodHandleEntry handle -> tagged(constant, handle.kind() + text(handle.reference(), own));
            case NameAndTypeEntry pair -> tagged(constant, text(pair.name(), own) + text(pair.type(), own));
            case DynamicConstantPoolEntry dynamic ->
                tagged(constant, text(dynamic.bootstrap(), own) + text(dynamic.nameAndType(), own));
            default -> throw new IllegalArgumentException("no instruction can refer to " + constant);
        };
    }

    private static String tagged(PoolEntry constant, String content) {
        return constant.tag() + "(" + content + ")";
    }

    private String text(BootstrapMethodEntry bootstrap, OwnMembers own) {
        return Stream.concat(Stream.of(bootstrap.bootstrapMethod()), bootstrap.arguments().stream())
                .map(each -> text(each, own))
                .collect(Collectors.joining(","));
    }

    String text(Member member, OwnMembers own) {
        String name = member.name();
        if (member.owner().equals(ownName) && member.descriptor().startsWith("(")) {
            name = own.method(name, member.descriptor());
        } else if (member.owner().equals(ownName)) {
            own.field();
        }
        return member.owner() + "." + name + member.descriptor();
    }
}
