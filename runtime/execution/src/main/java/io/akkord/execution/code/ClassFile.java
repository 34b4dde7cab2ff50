package io.akkord.execution.code;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a class file names, and which of its methods uses what (JVM specification, chapter 4). For classes that Java has loaded. */
final class ClassFile {

    /** A field or method that an instruction or a lambda refers to. */
    record Use(Kind kind, String owner, String name) {}

    enum Kind {
        READ,
        WRITE,
        CALL
    }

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
    private final List<Map.Entry<String, byte[]>> bodies = new ArrayList<>();
    private final List<int[]> bootstrapArguments = new ArrayList<>();

    private ClassFile(byte[] bytes) throws IOException {
        this.bytes = bytes;
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        in.skipNBytes(8); // magic, version
        pool = new Object[in.readUnsignedShort()];
        for (int i = 1; i < pool.length; i += pool[i] instanceof Long ? 2 : 1) {
            pool[i] = constant(in);
        }
        in.skipNBytes(6); // flags, class, superclass
        in.skipNBytes(2L * in.readUnsignedShort()); // interfaces
        readMembers(in);
        readMembers(in);
        readAttributes(in, "");
    }

    static ClassFile of(ClassLoader loader, String name) throws IOException {
        try (InputStream in = loader.getResourceAsStream(fileOf(name))) {
            if (in == null) {
                throw new IOException(
                        "Java does not give the class file of " + name + "; compile the program with javac");
            }
            return new ClassFile(in.readAllBytes());
        }
    }

    static String fileOf(String name) {
        return name.replace('.', '/') + ".class";
    }

    byte[] bytes() {
        return bytes;
    }

    /** Every text that may be the name of a class. */
    List<String> names() {
        return Stream.of(pool)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .flatMap(text -> Stream.concat(
                        Stream.of(text), IN_DESCRIPTOR.matcher(text).results().map(found -> found.group(1))))
                .map(name -> name.replace('/', '.'))
                .toList();
    }

    /** What the methods with some names use. */
    List<Use> uses(Predicate<String> methods) {
        List<Use> uses = new ArrayList<>();
        bodies.stream()
                .filter(body -> methods.test(body.getKey()))
                .forEach(body -> Instructions.forEachMember(
                        body.getValue(), (constant, writes) -> addUse(constant, writes, uses)));
        return uses;
    }

    private void addUse(int constant, boolean writes, List<Use> uses) {
        if (pool[constant] instanceof Link link) {
            switch (link.tag()) {
                case FIELD -> uses.add(use(writes ? Kind.WRITE : Kind.READ, link));
                case METHOD, INTERFACE_METHOD -> uses.add(use(Kind.CALL, link));
                case HANDLE -> addUse(link.second(), false, uses);
                case CALL_SITE -> IntStream.of(bootstrapArguments.get(link.first()))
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
            in.skipNBytes(2); // descriptor
            readAttributes(in, name);
        }
    }

    private void readAttributes(DataInputStream in, String member) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            Object name = pool[in.readUnsignedShort()];
            ByteBuffer content = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            if (name.equals("Code")) {
                byte[] code = new byte[content.position(4).getInt()];
                content.get(code);
                bodies.add(Map.entry(member, code));
            } else if (name.equals("BootstrapMethods")) {
                for (int sites = content.getChar(); sites > 0; sites--) {
                    content.getChar(); // the bootstrap method, which is the JDK's
                    int[] arguments = new int[content.getChar()];
                    Arrays.setAll(arguments, i -> content.getChar());
                    bootstrapArguments.add(arguments);
                }
            }
        }
    }
}
