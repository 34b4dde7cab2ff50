package io.akkord.execution.bytecode;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a class file names, and which of its methods uses what (JVM specification, chapter 4). For classes that Java has loaded. */
public final class ClassFile {

    /** A field or method that an instruction or a lambda refers to. */
    public record Use(Kind kind, String owner, String name) {}

    public enum Kind {
        READ,
        WRITE,
        CALL
    }

    /** @param handlers its exception table: start, end, handler and the constant of the caught class, for each entry */
    record Method(String name, String descriptor, byte[] code, int[] handlers) {}

    /** An entry of the constant pool that refers to others. */
    private record Link(int tag, int first, int second) {}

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

    private final byte[] bytes;
    private final Object[] pool;
    private final List<Method> methods = new ArrayList<>();

    /** Of each bootstrap method its own constant, and then those of its arguments. */
    private final List<int[]> bootstraps = new ArrayList<>();

    private final String ownName;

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
        readAttributes(in, "", "");
    }

    public static ClassFile of(ClassLoader loader, String name) throws IOException {
        try (InputStream in = loader.getResourceAsStream(fileOf(name))) {
            if (in == null) {
                throw new IOException(
                        "Java does not provide the class file of " + name + "; compile the program with javac");
            }
            return new ClassFile(in.readAllBytes());
        }
    }

    public static String fileOf(String name) {
        return name.replace('.', '/') + ".class";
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

    List<Method> methods() {
        return methods;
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
                    case FIELD, METHOD, INTERFACE_METHOD -> memberText(link, own);
                    case HANDLE -> link.first() + text(link.second(), own);
                    case NAME_AND_TYPE -> text(link.first(), own) + text(link.second(), own);
                    case DYNAMIC, CALL_SITE -> IntStream.of(bootstraps.get(link.first()))
                                    .mapToObj(each -> text(each, own))
                                    .collect(Collectors.joining(","))
                            + text(link.second(), own);
                    default -> text(link.first(), own);
                } + ")";
    }

    private String memberText(Link member, OwnMembers own) {
        String owner = nameOf(member.first());
        String name = nameOf(member.second());
        String descriptor = (String) pool[((Link) pool[member.second()]).second()];
        if (owner.equals(ownName) && member.tag() == FIELD) {
            own.field();
        } else if (owner.equals(ownName)) {
            name = own.method(name, descriptor);
        }
        return owner + "." + name + descriptor;
    }

    private void addUse(int constant, boolean writes, List<Use> uses) {
        if (pool[constant] instanceof Link link) {
            switch (link.tag()) {
                case FIELD -> uses.add(use(writes ? Kind.WRITE : Kind.READ, link));
                case METHOD, INTERFACE_METHOD -> uses.add(use(Kind.CALL, link));
                case HANDLE -> addUse(link.second(), false, uses);
                case CALL_SITE -> IntStream.of(bootstraps.get(link.first()))
                        .skip(1)
                        .forEach(each -> addUse(each, false, uses));
                default -> {}
            }
        }
    }

    private Use use(Kind kind, Link member) {
        return new Use(kind, nameOf(member.first()).replace('/', '.'), nameOf(member.second()));
    }

    private String nameOf(int constant) {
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
            case FIELD, METHOD, INTERFACE_METHOD, NAME_AND_TYPE, DYNAMIC, CALL_SITE -> new Link(
                    tag, in.readUnsignedShort(), in.readUnsignedShort());
            default -> throw new IOException(
                    "a class has a constant of the unknown kind " + tag + "; compile the program with javac");
        };
    }

    private void readMembers(DataInputStream in) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipNBytes(2); // flags
            String name = (String) pool[in.readUnsignedShort()];
            readAttributes(in, name, (String) pool[in.readUnsignedShort()]);
        }
    }

    private void readAttributes(DataInputStream in, String member, String descriptor) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            Object name = pool[in.readUnsignedShort()];
            ByteBuffer content = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            if (name.equals("Code")) {
                byte[] code = new byte[content.position(4).getInt()];
                content.get(code);
                int[] handlers = new int[4 * content.getChar()];
                Arrays.setAll(handlers, i -> content.getChar());
                methods.add(new Method(member, descriptor, code, handlers));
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
}
