package io.akkord.execution.operation;

import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.bytecode.MethodHashes;
import io.akkord.execution.bytecode.References;
import io.akkord.execution.bytecode.StaticInitializer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The methods of one class of a program, each with its hash and with what it refers to. Safe for use by several threads. */
final class ClassMethods {

    private static final ClassValue<Optional<ClassMethods>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<ClassMethods> computeValue(Class<?> type) {
            return read(type);
        }
    };

    private final Class<?> type;
    private final ClassFile file;
    private final References references;
    private final MethodHashes hashes;
    private final Map<Set<String>, ClassMethods> slices = new HashMap<>();

    private ClassMethods(Class<?> type, byte[] bytes) throws IOException {
        this.type = type;
        this.file = ClassFile.of(bytes);
        this.references = new References(file);
        this.hashes = MethodHashes.portable(
                bytes,
                Fingerprints::isLambda,
                name -> ClassBytes.of(type.getClassLoader(), name).orElse(new byte[0]));
    }

    /** Empty for a class that was made at run time. A class of jshell is read anew, because the shell redefines it in place. */
    static Optional<ClassMethods> of(Class<?> type) {
        return ClassFile.isOfShell(type.getName()) ? read(type) : KNOWN.get(type);
    }

    private static Optional<ClassMethods> read(Class<?> type) {
        return ClassBytes.of(type.getClassLoader(), type.getName()).flatMap(bytes -> parse(type, bytes));
    }

    private static Optional<ClassMethods> parse(Class<?> type, byte[] bytes) {
        try {
            return Optional.of(new ClassMethods(type, bytes));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    Set<String> names() {
        return references.methods();
    }

    Set<String> componentTypes() {
        return references.componentTypes();
    }

    String canonicalConstructor() {
        return references.canonicalConstructor();
    }

    Set<String> staticFields() {
        return references.staticFields();
    }

    List<String> enumConstants() {
        return file.enumConstants();
    }

    /** @param method a name and a descriptor */
    synchronized Optional<References.OfMethod> references(String method) {
        return references.of(method);
    }

    synchronized long hash(String method) {
        int descriptor = method.indexOf('(');
        return hashes.own(method.substring(0, descriptor), method.substring(descriptor));
    }

    /** Returns the class with only that part of its static initializer on which these fields may depend. */
    synchronized ClassMethods initializing(Set<String> fields, Predicate<String> isOfProgram) {
        return slices.computeIfAbsent(
                Set.copyOf(fields),
                used -> parse(type, StaticInitializer.slice(file, used::contains, isOfProgram))
                        .orElse(this));
    }
}
