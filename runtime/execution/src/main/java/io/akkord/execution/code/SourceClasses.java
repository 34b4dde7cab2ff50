package io.akkord.execution.code;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Packs what {@code java Program.java} has compiled into memory. Its loader gives class files but does not list them, so they are
 * found from some that are known, by the names in their constant pools (JVM specification, 4.4).
 */
final class SourceClasses {

    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^;<()\\[:]+)[;<]");

    private SourceClasses() {}

    static boolean isOf(@Nullable ClassLoader loader) {
        return loader != null && loader.getClass().getName().startsWith("com.sun.tools.javac.launcher.");
    }

    static Optional<CodeFile> pack(ClassLoader loader, Set<String> known) throws IOException {
        PackedJar jar = new PackedJar("the classes of the source file");
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(known);
        while (!open.isEmpty()) {
            String name = open.pop().replace('/', '.');
            if (seen.add(name) && defines(loader, name)) {
                String file = name.replace('.', '/') + ".class";
                try (InputStream in = loader.getResourceAsStream(file)) {
                    if (in == null) {
                        throw new IOException(
                                "Java does not give the class file of " + name + "; compile the program with javac");
                    }
                    byte[] bytes = in.readAllBytes();
                    jar.add(file, bytes);
                    open.addAll(namesIn(bytes));
                }
            }
        }
        return jar.finish();
    }

    private static boolean defines(ClassLoader loader, String name) {
        try {
            return name.codePoints().allMatch(each -> each == '.' || Character.isJavaIdentifierPart(each))
                    && Class.forName(name, false, loader).getClassLoader() == loader;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** Every text that may be the name of a class. */
    private static List<String> namesIn(byte[] classFile) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
        in.skipNBytes(8);
        List<String> names = new ArrayList<>();
        for (int left = in.readUnsignedShort() - 1; left > 0; left--) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> {
                    String text = in.readUTF();
                    names.add(text);
                    IN_DESCRIPTOR.matcher(text).results().forEach(found -> names.add(found.group(1)));
                }
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> {
                    in.skipNBytes(8);
                    left--;
                }
                default -> throw new IOException(
                        "a class has a constant of the unknown kind " + tag + "; compile the program with javac");
            }
        }
        return names;
    }
}
