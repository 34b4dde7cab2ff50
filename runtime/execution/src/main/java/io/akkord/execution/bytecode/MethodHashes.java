package io.akkord.execution.bytecode;

import io.akkord.core.packed.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hashes of the methods of one class. They do not depend on line numbers, on the constant pool, on unrelated methods, or on the
 * names that the compiler has given to lambdas: a lambda counts as a part of the method that contains it.
 */
public final class MethodHashes {

    private static final String INITIALIZER = "<clinit>()V";

    /** @param calls the named methods of the class that it calls, with the static initializer if it uses a field */
    private record Hashed(long hash, Set<String> calls) {}

    private final ClassFile file;
    private final Predicate<String> isLambda;
    private final Map<String, ClassFile.Method> methods = new TreeMap<>();
    private final Map<String, Hashed> hashed = new HashMap<>();

    /** @param isLambda whether a method's name was made by the compiler */
    public MethodHashes(byte[] classFile, Predicate<String> isLambda) throws IOException {
        this.file = new ClassFile(classFile);
        this.isLambda = isLambda;
        file.methods().forEach(method -> methods.put(method.name() + method.descriptor(), method));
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

    /** The names of the lambdas that have this descriptor. */
    public Stream<String> lambdas(String descriptor) {
        return methods.values().stream()
                .filter(method ->
                        isLambda.test(method.name()) && method.descriptor().equals(descriptor))
                .map(ClassFile.Method::name);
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
            found = new Hashed(hash(Instructions.text(body, constant -> file.text(constant, calls))), calls.named);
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
