package io.akkord.execution.bytecode;

import io.akkord.core.packed.Sha256;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hashes of the methods of one class. They do not depend on line numbers, on the constant pool, on unrelated methods, or on the
 * names that the compiler has given to lambdas: a lambda counts as a part of the method that contains it. Journals hold these
 * hashes, so those of a given class file must never change.
 */
public final class MethodHashes {

    private static final String INITIALIZER = "<clinit>()V";

    /** @param calls the named methods of the class that it calls, with the static initializer if it uses a field */
    private record Hashed(long hash, Set<String> calls) {}

    private final ClassFile file;
    private final Predicate<String> isLambda;
    private final Form form;
    private final Map<String, ClassFile.Method> methods = new TreeMap<>();
    private final Map<String, Hashed> hashed = new HashMap<>();

    /** Turns a method into the text that is hashed. */
    private interface Form {
        String text(ClassFile.Method method, ClassFile.OwnMembers own);
    }

    /**
     * A lambda of the class.
     *
     * @param source its file and first line, or its generated name if the class was compiled without line numbers
     */
    public record Lambda(String name, boolean isStatic, String source) {}

    private MethodHashes(ClassFile file, Predicate<String> isLambda, Form form) {
        this.file = file;
        this.isLambda = isLambda;
        this.form = form;
        file.methods().forEach(method -> methods.put(method.signature(), method));
    }

    /**
     * Hashes the instructions exactly as the compiler has chosen them.
     *
     * @param isLambda whether a method's name was made by the compiler
     */
    public static MethodHashes exact(byte[] classFile, Predicate<String> isLambda) throws IOException {
        ClassFile file = new ClassFile(classFile);
        return new MethodHashes(
                file, isLambda, (method, own) -> Instructions.text(method, constant -> file.text(constant, own)));
    }

    /**
     * Hashes the {@linkplain NormalForm normal form} of the methods, on which compilers mostly agree.
     *
     * @param classFiles gives the other class files of the same source file by their internal names, or no bytes
     */
    public static MethodHashes portable(
            byte[] classFile, Predicate<String> isLambda, Function<String, byte[]> classFiles) throws IOException {
        ClassFile file = new ClassFile(classFile);
        return new MethodHashes(file, isLambda, new NormalForm(file, classFiles)::text);
    }

    /** Of a method's own instructions; 0 if it has none here. */
    public long own(String name, String descriptor) {
        return hashed(name + descriptor).hash();
    }

    /** Of the named methods of the class that a method reaches. */
    public long reached(String name, String descriptor) {
        Set<String> reached = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(hashed(name + descriptor).calls());
        while (!open.isEmpty()) {
            String next = open.remove();
            if (reached.add(next)) {
                open.addAll(hashed(next).calls());
            }
        }
        return hashOf(reached.stream());
    }

    /** Of all methods that the programmer has named. */
    public long all() {
        return hashOf(methods.entrySet().stream()
                .filter(each -> !isLambda.test(each.getValue().name())
                        && !each.getValue().name().startsWith("$"))
                .map(Map.Entry::getKey));
    }

    /** The lambdas that have this descriptor, in the order of their source lines. */
    public Stream<Lambda> lambdas(String descriptor) {
        String source = file.sourceFile();
        return methods.values().stream()
                .filter(method ->
                        isLambda.test(method.name()) && method.descriptor().equals(descriptor))
                .sorted(Comparator.comparingInt(ClassFile.Method::line))
                .map(method -> new Lambda(
                        method.name(),
                        Modifier.isStatic(method.flags()),
                        method.line() == 0 || source.isEmpty() ? method.name() : source + ":" + method.line()));
    }

    private long hashOf(Stream<String> some) {
        return hash(some.map(method -> method + hashed(method).hash()).collect(Collectors.joining("\n")));
    }

    private Hashed hashed(String method) {
        Hashed known = hashed.get(method);
        if (known != null) {
            return known;
        }
        Hashed found = new Hashed(0, Set.of());
        // A lambda that refers to itself finds this.
        hashed.put(method, found);
        ClassFile.Method body = methods.get(method);
        if (body != null) {
            Calls calls = new Calls();
            found = new Hashed(hash(form.text(body, calls)), calls.named);
            hashed.put(method, found);
        }
        return found;
    }

    /** Constants may hold lone surrogates, which UTF-8 would lose. */
    private static long hash(String text) {
        ByteBuffer chars = ByteBuffer.allocate(2 * text.length());
        chars.asCharBuffer().put(text);
        return Sha256.prefix(chars.array());
    }

    private final class Calls implements ClassFile.OwnMembers {

        final Set<String> named = new HashSet<>();

        @Override
        public String method(String name, String descriptor) {
            if (!isLambda.test(name)) {
                named.add(name + descriptor);
                return name;
            }
            Hashed lambda = hashed(name + descriptor);
            named.addAll(lambda.calls());
            return "lambda " + lambda.hash();
        }

        @Override
        public void field() {
            named.add(INITIALIZER);
        }
    }
}
