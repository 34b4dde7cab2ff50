package io.akkord.execution.code;

import io.akkord.execution.bytecode.ClassFile;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Packs what {@code java Program.java} has compiled into memory. Its loader gives class files but does not list them, so they are
 * found from some that are known, by the names in their constant pools.
 */
final class SourceClasses {

    private SourceClasses() {}

    static boolean isOf(@Nullable ClassLoader loader) {
        return loader != null && loader.getClass().getName().startsWith("com.sun.tools.javac.launcher.");
    }

    static Optional<CodeFile> pack(ClassLoader loader, Set<String> known) throws IOException {
        PackedJar jar = new PackedJar("the classes of the source file");
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(known);
        while (!open.isEmpty()) {
            String name = open.pop();
            if (seen.add(name) && defines(loader, name)) {
                ClassFile file = ClassFile.of(loader, name);
                jar.add(ClassFile.fileOf(name), file.bytes());
                open.addAll(file.names());
            }
        }
        return jar.finish();
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean defines(ClassLoader loader, String name) {
        try {
            return name.codePoints().allMatch(each -> each == '.' || Character.isJavaIdentifierPart(each))
                    && Class.forName(name, false, loader).getClassLoader() == loader;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }
}
