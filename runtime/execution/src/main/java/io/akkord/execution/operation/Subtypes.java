package io.akkord.execution.operation;

import io.akkord.api.internal.reference.ClassBytes;
import java.io.File;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The classes of one package tree by their supertypes. It is read from class files, without loading any, and is immutable. */
final class Subtypes {

    private static final Map<ClassLoader, Map<String, Subtypes>> KNOWN =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<String, List<String>> direct = new HashMap<>();

    /** By an interface, the classes that have lambdas or method references of its type. */
    private final Map<String, Set<String>> creators = new HashMap<>();

    /** By the class and the name of a field of an object type, the other classes that use it. */
    private final Map<String, List<String>> users = new HashMap<>();

    private Subtypes(Class<?> member, String tree) {
        ClassBytes.forEachIn(member, tree, file -> parse(file).ifPresent(this::add));
        String launched = System.getProperty("jdk.launcher.sourcefile");
        if (launched != null) {
            Set<String> seen = new HashSet<>();
            crawl(member.getClassLoader(), tree, member.getName(), seen);
            // Some of the last directories of the path are the package of the main class.
            Path file = Path.of(launched.replaceFirst("\\.java$", "")).toAbsolutePath();
            for (int first = 0; first < file.getNameCount(); first++) {
                String name = file.subpath(first, file.getNameCount()).toString();
                crawl(member.getClassLoader(), tree, name.replace(File.separatorChar, '.'), seen);
            }
        }
    }

    /** The classes of a program that runs from its source files cannot be listed, so they are found by their references. */
    private void crawl(ClassLoader loader, String tree, String name, Set<String> seen) {
        boolean isInTree = tree.isEmpty() ? !name.contains(".") : name.startsWith(tree + ".");
        if (isInTree && !name.startsWith("[") && seen.add(name)) {
            try {
                // The launcher compiles a file when its class is first loaded.
                ClassBytes.load(loader, name);
            } catch (ClassNotFoundException | LinkageError _) {
                return;
            }
            ClassBytes.of(loader, name).flatMap(Subtypes::parse).ifPresent(type -> {
                add(type);
                for (PoolEntry entry : type.constantPool()) {
                    if (entry instanceof ClassEntry other) {
                        crawl(loader, tree, nameOf(other), seen);
                    }
                }
            });
        }
    }

    /**
     * @param member a class of the program, whose loader is searched
     * @param tree a package, which stands for its subpackages too unless it is the unnamed one
     */
    static Subtypes in(Class<?> member, String tree) {
        return KNOWN.computeIfAbsent(member.getClassLoader(), _ -> new ConcurrentHashMap<>())
                .computeIfAbsent(tree, _ -> new Subtypes(member, tree));
    }

    /** Java could not load a malformed file either, so its code cannot run. */
    private static Optional<ClassModel> parse(byte[] file) {
        try {
            return Optional.of(ClassFile.of().parse(file));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private void add(ClassModel type) {
        String name = nameOf(type.thisClass());
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .forEach(parent -> direct.computeIfAbsent(nameOf(parent), _ -> new ArrayList<>())
                        .add(name));
        for (PoolEntry entry : type.constantPool()) {
            switch (entry) {
                case InvokeDynamicEntry site ->
                    creators.computeIfAbsent(site.typeSymbol().returnType().descriptorString(), _ -> new TreeSet<>())
                            .add(name);
                case FieldRefEntry field
                when field.type().length() > 1 && !field.owner().equals(type.thisClass()) ->
                    users.computeIfAbsent(nameOf(field.owner()) + "." + field.name(), _ -> new ArrayList<>())
                            .add(name);
                default -> {}
            }
        }
    }

    /** Returns the names of the classes that have lambdas or method references of an interface. */
    Set<String> creatorsOf(Class<?> type) {
        return creators.getOrDefault(type.descriptorString(), Set.of());
    }

    List<String> usersOf(Field field) {
        return users.getOrDefault(field.getDeclaringClass().getName() + "." + field.getName(), List.of());
    }

    private static String nameOf(ClassEntry type) {
        return type.asInternalName().replace('/', '.');
    }

    /** Returns the names of all direct and indirect subtypes. */
    Set<String> of(String type) {
        Set<String> found = new TreeSet<>();
        collect(type, found);
        return found;
    }

    private void collect(String type, Set<String> found) {
        for (String subtype : direct.getOrDefault(type, List.of())) {
            if (found.add(subtype)) {
                collect(subtype, found);
            }
        }
    }
}
