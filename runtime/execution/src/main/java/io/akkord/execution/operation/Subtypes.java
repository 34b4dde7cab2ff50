package io.akkord.execution.operation;

import io.akkord.api.internal.reference.ClassBytes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private Subtypes(Class<?> member, String tree) {
        ClassBytes.forEachIn(member, tree, this::add);
    }

    /**
     * @param member a class of the program, whose loader is searched
     * @param tree a package, which stands for its subpackages too unless it is the unnamed one
     */
    static Subtypes in(Class<?> member, String tree) {
        return KNOWN.computeIfAbsent(member.getClassLoader(), _ -> new ConcurrentHashMap<>())
                .computeIfAbsent(tree, _ -> new Subtypes(member, tree));
    }

    private void add(byte[] file) {
        try {
            ClassModel type = ClassFile.of().parse(file);
            Stream.concat(type.superclass().stream(), type.interfaces().stream())
                    .forEach(parent -> direct.computeIfAbsent(nameOf(parent), _ -> new ArrayList<>())
                            .add(nameOf(type.thisClass())));
        } catch (IllegalArgumentException _) {
            // Java could not load this file either, so its code cannot run.
        }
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
