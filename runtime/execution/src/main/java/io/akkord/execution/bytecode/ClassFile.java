package io.akkord.execution.bytecode;

import io.akkord.api.internal.reference.ClassBytes;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a class file names, and which of its methods uses what (JVM specification, chapter 4). For classes that Java has loaded. */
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

    /**
     * A method that has code.
     *
     * @param handlers its exception table: start, end, handler and the constant of the caught class, for each entry
     * @param line its first source line, or 0 if the file has no line numbers
     */
    record Method(int flags, String name, String descriptor, int locals, byte[] code, int[] handlers, int line) {}

    /** A field or a method, with the internal name of its class. */
    record Member(String owner, String name, String descriptor) {
        boolean is(String otherOwner, String otherName) {
            return owner.equals(otherOwner) && name.equals(otherName);
        }

        Call calledBy(String caller, String serializableAs) {
            return new Call(caller, owner.replace('/', '.'), name, descriptor, serializableAs);
        }
    }

    /** What an {@code invokedynamic} refers to. The arguments are constants of the pool. */
    record CallSite(Member bootstrap, int[] arguments, String name, String descriptor) {}

    /** An entry of the constant pool that refers to others. */
    private record Link(int tag, int first, int second) {}

    public static final String SHELL_PREFIX = "REPL.$JShell$";

    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^;<()\\[:]+)[;<]");

    private static final int TEXT = 1;
    private static final int INTEGER = 3;
    private static final int FLOAT = 4;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;
    private static final int HANDLE = 15;
    private static final int METHOD_TYPE = 16;
    private static final int DYNAMIC = 17;
    private static final int CALL_SITE = 18;

    private static final int ENUM_FLAG = 0x4000;

    private final byte[] bytes;
    private final Object[] pool;
    private final List<Method> methods = new ArrayList<>();

    /** Of each bootstrap method its own constant, and then those of its arguments. */
    private final List<int[]> bootstraps = new ArrayList<>();

    private final List<String> enumConstants = new ArrayList<>();
    private final String ownName;
    private String sourceFile = "";

    ClassFile(byte[] bytes) throws IOException {
        this.bytes = bytes;
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        in.skipNBytes(8); // magic, version
        pool = new Object[in.readUnsignedShort()];
        for (int i = 1; i < pool.length; i += pool[i] instanceof Long ? 2 : 1) {
            pool[i] = constant(in);
        }
        in.skipNBytes(2); // flags
        ownName = nameOf(in.readUnsignedShort());
        in.skipNBytes(2); // superclass
        in.skipNBytes(2L * in.readUnsignedShort()); // interfaces
        readMembers(in);
        readMembers(in);
        readAttributes(in, 0, "", "");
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
        return Stream.of(pool)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .flatMap(text -> Stream.concat(
                        Stream.of(text), IN_DESCRIPTOR.matcher(text).results().map(found -> found.group(1))))
                .map(name -> name.replace('/', '.'))
                .toList();
    }

    /** What the methods with some names use. */
    public List<Use> uses(Predicate<String> names) {
        List<Use> uses = new ArrayList<>();
        methods.stream()
                .filter(method -> names.test(method.name()))
                .forEach(method -> Instructions.forEachMember(
                        method.code(), (constant, writes) -> addUse(constant, writes, uses)));
        return uses;
    }

    /** The invocations in all methods. A lambda or a method reference counts as one. */
    public List<Call> calls() {
        List<Call> calls = new ArrayList<>();
        for (Method method : methods) {
            String caller = method.name() + method.descriptor();
            Instructions.forEachMember(method.code(), (constant, _) -> {
                switch (((Link) pool[constant]).tag()) {
                    case FIELD -> {}
                    case CALL_SITE -> call(caller, callSite(constant)).ifPresent(calls::add);
                    default -> calls.add(member(constant).calledBy(caller, ""));
                }
            });
        }
        return calls;
    }

    /** The instructions of all methods that read a field which holds an object. */
    public List<Read> reads() {
        List<Read> reads = new ArrayList<>();
        for (Method method : methods) {
            Instructions.forEachMember(method.code(), (constant, writes) -> {
                if (!writes && ((Link) pool[constant]).tag() == FIELD) {
                    Member field = member(constant);
                    if (field.descriptor().startsWith("L")) {
                        reads.add(new Read(
                                method.name() + method.descriptor(),
                                field.owner().replace('/', '.'),
                                field.name()));
                    }
                }
            });
        }
        return reads;
    }

    /** The lambdas, method references and constructor calls whose results this class assigns directly to a field. */
    public List<Call> valuesOf(String field) {
        List<Call> values = new ArrayList<>();
        for (Method method : methods) {
            List<Integer> constants = new ArrayList<>();
            Instructions.forEachMember(method.code(), (constant, writes) -> {
                if (writes && !constants.isEmpty() && member(constant).is(ownName, field)) {
                    creation(method.name() + method.descriptor(), constants.getLast())
                            .ifPresent(values::add);
                }
                constants.add(constant);
            });
        }
        return values;
    }

    /** The lambdas and method references of an interface in all methods. */
    public List<Call> functionsOf(Class<?> type) {
        List<Call> functions = new ArrayList<>();
        for (Method method : methods) {
            Instructions.forEachMember(method.code(), (constant, _) -> {
                if (((Link) pool[constant]).tag() == CALL_SITE
                        && callSite(constant).descriptor().endsWith(")" + type.descriptorString())) {
                    call(method.name() + method.descriptor(), callSite(constant))
                            .ifPresent(functions::add);
                }
            });
        }
        return functions;
    }

    private Optional<Call> creation(String caller, int constant) {
        return ((Link) pool[constant]).tag() == CALL_SITE
                ? call(caller, callSite(constant))
                : Optional.of(member(constant).calledBy(caller, ""))
                        .filter(call -> call.name().equals("<init>"));
    }

    /** The call that stands for a lambda or a method reference; empty for any other call site. */
    Optional<Call> call(String caller, CallSite site) {
        if (!site.bootstrap().owner().equals("java/lang/invoke/LambdaMetafactory")) {
            return Optional.empty();
        }
        String type = site.descriptor()
                .substring(site.descriptor().indexOf(')') + 2, site.descriptor().length() - 1);
        return Optional.of(member(((Link) pool[site.arguments()[1]]).second())
                .calledBy(caller, site.bootstrap().name().equals("altMetafactory") ? type.replace('/', '.') : ""));
    }

    List<Method> methods() {
        return methods;
    }

    String ownName() {
        return ownName;
    }

    /** The name of the source file; empty if the compiler has left it out. */
    String sourceFile() {
        return sourceFile;
    }

    /** The constants of an enum in the order of their ordinals. */
    List<String> enumConstants() {
        return enumConstants;
    }

    Member member(int constant) {
        Link member = (Link) pool[constant];
        return new Member(nameOf(member.first()), nameOf(member.second()), descriptorOf(member.second()));
    }

    CallSite callSite(int constant) {
        Link site = (Link) pool[constant];
        int[] bootstrap = bootstraps.get(site.first());
        return new CallSite(
                member(((Link) pool[bootstrap[0]]).second()),
                Arrays.copyOfRange(bootstrap, 1, bootstrap.length),
                nameOf(site.second()),
                descriptorOf(site.second()));
    }

    /** A string, or the bits of a number as an {@code Integer} or a {@code Long}; empty for any other constant. */
    Optional<Object> literal(int constant) {
        if (pool[constant] instanceof Link link) {
            return link.tag() == STRING ? Optional.of(pool[link.first()]) : Optional.empty();
        }
        return Optional.of(pool[constant]);
    }

    /** Is told of the members of this class that a constant refers to. */
    interface OwnMembers {

        /** Gives the text that stands for the name of a method. */
        String method(String name, String descriptor);

        void field();
    }

    /** A constant as text, which does not depend on its place in the pool. */
    String text(int constant, OwnMembers own) {
        if (!(pool[constant] instanceof Link link)) {
            return pool[constant] instanceof String text ? text.length() + ":" + text : String.valueOf(pool[constant]);
        }
        return link.tag() + "("
                + switch (link.tag()) {
                    case FIELD, METHOD, INTERFACE_METHOD -> text(member(constant), own);
                    case HANDLE -> link.first() + text(link.second(), own);
                    case NAME_AND_TYPE -> text(link.first(), own) + text(link.second(), own);
                    case DYNAMIC, CALL_SITE ->
                        IntStream.of(bootstraps.get(link.first()))
                                        .mapToObj(each -> text(each, own))
                                        .collect(Collectors.joining(","))
                                + text(link.second(), own);
                    default -> text(link.first(), own);
                }
                + ")";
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

    private void addUse(int constant, boolean writes, List<Use> uses) {
        if (pool[constant] instanceof Link link) {
            switch (link.tag()) {
                case FIELD -> uses.add(use(writes ? Kind.WRITE : Kind.READ, link));
                case METHOD, INTERFACE_METHOD -> uses.add(use(Kind.CALL, link));
                case HANDLE -> addUse(link.second(), false, uses);
                case CALL_SITE ->
                    IntStream.of(bootstraps.get(link.first())).skip(1).forEach(each -> addUse(each, false, uses));
                default -> {}
            }
        }
    }

    private Use use(Kind kind, Link member) {
        return new Use(kind, nameOf(member.first()).replace('/', '.'), nameOf(member.second()));
    }

    private String descriptorOf(int nameAndType) {
        return (String) pool[((Link) pool[nameAndType]).second()];
    }

    String nameOf(int constant) {
        return (String) pool[((Link) pool[constant]).first()];
    }

    private static Object constant(DataInputStream in) throws IOException {
        int tag = in.readUnsignedByte();
        return switch (tag) {
            case TEXT -> in.readUTF();
            case INTEGER, FLOAT -> in.readInt();
            case LONG, DOUBLE -> in.readLong();
            case CLASS, STRING, METHOD_TYPE -> new Link(tag, in.readUnsignedShort(), 0);
            case HANDLE -> new Link(tag, in.readUnsignedByte(), in.readUnsignedShort());
            case FIELD, METHOD, INTERFACE_METHOD, NAME_AND_TYPE, DYNAMIC, CALL_SITE ->
                new Link(tag, in.readUnsignedShort(), in.readUnsignedShort());
            default ->
                throw new IOException(
                        "a class has a constant of the unknown kind " + tag + "; compile the program with javac");
        };
    }

    private void readMembers(DataInputStream in) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int flags = in.readUnsignedShort();
            String name = (String) pool[in.readUnsignedShort()];
            if ((flags & ENUM_FLAG) != 0) {
                enumConstants.add(name);
            }
            readAttributes(in, flags, name, (String) pool[in.readUnsignedShort()]);
        }
    }

    private void readAttributes(DataInputStream in, int flags, String member, String descriptor) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            Object name = pool[in.readUnsignedShort()];
            ByteBuffer content = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            if (name.equals("Code")) {
                int locals = content.position(2).getChar();
                byte[] code = new byte[content.getInt()];
                content.get(code);
                int[] handlers = new int[4 * content.getChar()];
                Arrays.setAll(handlers, i -> content.getChar());
                methods.add(new Method(flags, member, descriptor, locals, code, handlers, firstLine(content)));
            } else if (name.equals("SourceFile")) {
                sourceFile = (String) pool[content.getChar()];
            } else if (name.equals("BootstrapMethods")) {
                for (int sites = content.getChar(); sites > 0; sites--) {
                    int method = content.getChar();
                    int[] constants = new int[1 + content.getChar()];
                    Arrays.setAll(constants, i -> i == 0 ? method : content.getChar());
                    bootstraps.add(constants);
                }
            }
        }
    }

    private int firstLine(ByteBuffer attributes) {
        for (int left = attributes.getChar(); left > 0; left--) {
            Object name = pool[attributes.getChar()];
            int end = attributes.getInt() + attributes.position();
            if (name.equals("LineNumberTable") && attributes.getChar() > 0) {
                return attributes.getChar(attributes.position() + 2);
            }
            attributes.position(end);
        }
        return 0;
    }
}
