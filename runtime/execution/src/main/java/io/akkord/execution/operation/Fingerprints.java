package io.akkord.execution.operation;

import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.packed.Sha256;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.bytecode.MethodHashes;
import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.naming.StableNames;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Fingerprints tell whether code has changed since a graph was submitted. That of a class file is the first eight bytes of its
 * SHA-256; a {@link CodeFingerprint} covers one operation only. Classes of the JDK and of Akkord's libraries have none, because
 * their update is not a change of the user's code; nor have classes that were made at run time.
 */
final class Fingerprints {

    /** There is no class file, or it does not matter. */
    static final long NONE = 0;

    /** Of an operation that has captured instances and has no code of the user's. */
    static final long OF_NO_CODE = 2;

    private static final ClassValue<Fingerprints> KNOWN = new ClassValue<>() {
        @Override
        protected Fingerprints computeValue(Class<?> type) {
            return new Fingerprints(classFile(type));
        }
    };

    private final byte[] file;
    private final long ofFile;
    private final Map<String, Long> ofMethods = new HashMap<>();
    private @Nullable MethodHashes methods;

    private Fingerprints(byte[] file) {
        this.file = file;
        long hash = Sha256.prefix(file);
        this.ofFile = file.length == 0 ? NONE : hash == NONE ? 1 : hash;
    }

    private static byte[] classFile(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        if (loader == null
                || loader == ClassLoader.getPlatformClassLoader()
                || type.isHidden()
                || StableNames.isOfLibrary(type)) {
            return new byte[0];
        }
        try (InputStream file = type.getResourceAsStream("/" + ClassFile.fileOf(type.getName()))) {
            return file == null ? new byte[0] : file.readAllBytes();
        } catch (IOException e) {
            return new byte[0];
        }
    }

    /** Whether the compiler has made the name of a method. */
    static boolean isLambda(String method) {
        return method.startsWith("lambda$") || method.contains("$anonfun$") || KotlinClasses.isLambda(method);
    }

    /** Of the class file. */
    static long of(Class<?> type) {
        return KNOWN.get(type).ofFile;
    }

    /** Of the code that an operation names in its class. */
    static long ofCode(Class<?> type, OperationSpec spec) {
        return KNOWN.get(type).ofCode(spec.methodName(), descriptor(type, spec));
    }

    private static String descriptor(Class<?> type, OperationSpec spec) {
        return new StableNames(type.getClassLoader()).presentIn(spec.signature());
    }

    /** What the operation's fingerprint would be with this class: of its file or of its code, as the operation has it. */
    static long present(Class<?> type, OperationSpec spec) {
        return isOfFile(type, spec) ? of(type) : ofCode(type, renamed(type, spec));
    }

    private static boolean isOfFile(Class<?> type, OperationSpec spec) {
        return of(type) == spec.fingerprint() || of(type) == NONE || !CodeFingerprint.is(spec.fingerprint());
    }

    /** A lambda under the name of the one in this class that has its instructions, if there is one. */
    static OperationSpec renamed(Class<?> type, OperationSpec spec) {
        if (!spec.lambda()
                || isOfFile(type, spec)
                || CodeFingerprint.haveSameInstructions(spec.fingerprint(), ofCode(type, spec))) {
            return spec;
        }
        return KNOWN.get(type)
                .lambdaWith(spec.fingerprint(), descriptor(type, spec))
                .map(spec::withMethodName)
                .orElse(spec);
    }

    private synchronized Optional<String> lambdaWith(long fingerprint, String descriptor) {
        return methods().stream()
                .flatMap(all -> all.lambdas(descriptor))
                .filter(name -> CodeFingerprint.haveSameInstructions(fingerprint, ofCode(name, descriptor)))
                .findFirst();
    }

    /** @param method empty for an object that is a function */
    private synchronized long ofCode(String method, String descriptor) {
        return ofMethods.computeIfAbsent(method + descriptor, isNew -> methods()
                .map(all -> method.isEmpty()
                        ? CodeFingerprint.of(all.all(), 0)
                        : CodeFingerprint.of(all.own(method, descriptor), all.reached(method, descriptor)))
                .orElse(ofFile));
    }

    /** Empty if there is no file, or it has constants of a kind that is not known. */
    private Optional<MethodHashes> methods() {
        if (methods == null && ofFile != NONE) {
            try {
                methods = new MethodHashes(file, Fingerprints::isLambda);
            } catch (IOException unknown) {
                return Optional.empty();
            }
        }
        return Optional.ofNullable(methods);
    }
}
