package io.akkord.execution.operation;

import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.core.graph.CapturedValues;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.packed.Sha256;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.bytecode.Descriptors;
import io.akkord.execution.bytecode.MethodHashes;
import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.naming.StableNames;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** An operator has to repeat this to choose a successor that may swap captured values. */
    private static final String UNKNOWN_ORDER = "+captures-may-be-swapped";

    private static final Pattern JAVAC_NAME = Pattern.compile("(lambda\\$.+\\$\\p{XDigit}+\\$)\\d+");

    /** How the instructions of a {@link CodeFingerprint} are hashed. */
    enum Form {
        EXACT,
        PORTABLE;

        static Form of(OperationSpec spec) {
            return CodeFingerprint.isPortable(spec.fingerprint()) ? PORTABLE : EXACT;
        }

        long fingerprint(long own, long reached) {
            return this == EXACT ? CodeFingerprint.of(own, reached) : CodeFingerprint.portable(own, reached);
        }
    }

    private static final ClassValue<Fingerprints> KNOWN = new ClassValue<>() {
        @Override
        protected Fingerprints computeValue(Class<?> type) {
            return new Fingerprints(type);
        }
    };

    private final Class<?> type;
    private final byte[] file;
    private final long ofFile;
    private final Map<String, Long> ofMethods = new HashMap<>();
    private final Map<String, Reach.Result> reaches = new ConcurrentHashMap<>();
    private final Map<Form, MethodHashes> methods = new EnumMap<>(Form.class);

    private Fingerprints(Class<?> type) {
        this.type = type;
        this.file = classFile(type);
        long hash = Sha256.prefix(file);
        this.ofFile = file.length == 0 ? NONE : hash == NONE ? 1 : hash;
    }

    @SuppressWarnings("ReferenceEquality")
    private static byte[] classFile(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        if (loader == null
                || loader == ClassLoader.getPlatformClassLoader()
                || type.isHidden()
                || StableNames.isOfLibrary(type)) {
            return new byte[0];
        }
        return read(type, type.getName());
    }

    /** The file of a class that the given one sees; empty if there is none. */
    private static byte[] read(Class<?> type, String name) {
        return ClassBytes.of(type.getClassLoader(), name).orElse(new byte[0]);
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
    static long ofCode(Class<?> type, OperationSpec spec, Form form) {
        return KNOWN.get(type).ofCode(spec.methodName(), descriptor(type, spec), form);
    }

    private static String descriptor(Class<?> type, OperationSpec spec) {
        return new StableNames(type.getClassLoader()).presentIn(spec.signature());
    }

    /**
     * What an operation can reach in its program.
     *
     * @param entersDeclared as for {@link Reach#of}
     */
    static Reach.Result reach(Class<?> type, OperationSpec spec, boolean entersDeclared) {
        return reach(
                type, spec.methodName().isEmpty() ? "" : spec.methodName() + descriptor(type, spec), entersDeclared);
    }

    static Reach.Result reach(Class<?> type, String method, boolean entersDeclared) {
        return ClassFile.isOfShell(type.getName())
                ? Reach.of(type, method, entersDeclared)
                : KNOWN.get(type)
                        .reaches
                        .computeIfAbsent(entersDeclared + method, _ -> Reach.of(type, method, entersDeclared));
    }

    /** Of the code that an operation names, as far as its fingerprint goes. */
    private static long like(Class<?> type, OperationSpec spec, Form form) {
        return spec.isVersioned() ? reach(type, spec, false).fingerprint() : ofCode(type, spec, form);
    }

    /** What the operation's fingerprint would be with this class, in the form that the operation has. */
    static long present(Class<?> type, OperationSpec spec) {
        if (isRedefinable(spec)) {
            return spec.fingerprint();
        }
        return isOfFile(type, spec) ? of(type) : like(type, renamed(type, spec), Form.of(spec));
    }

    /** A task of jshell runs with the shell's present code, or with that which was sent. Its fingerprint only tells submissions apart. */
    private static boolean isRedefinable(OperationSpec spec) {
        return spec.isVersioned() && ClassFile.isOfShell(spec.className());
    }

    private static boolean isOfFile(Class<?> type, OperationSpec spec) {
        return of(type) == spec.fingerprint() || of(type) == NONE || !CodeFingerprint.is(spec.fingerprint());
    }

    /** A lambda under the name of the one in this class that has its instructions, if there is one. */
    static OperationSpec renamed(Class<?> type, OperationSpec spec) {
        if (!spec.lambda() || isRedefinable(spec) || isOfFile(type, spec) || hasInstructions(type, spec)) {
            return spec;
        }
        return lambdasLike(type, spec)
                .map(lambda -> spec.withMethodName(lambda.name()))
                .filter(other -> hasInstructions(type, other))
                .findFirst()
                .orElse(spec);
    }

    private static boolean hasInstructions(Class<?> type, OperationSpec spec) {
        return CodeFingerprint.haveSameInstructions(spec.fingerprint(), ofCode(type, spec, Form.of(spec)));
    }

    /** Whether this class has the operation's lambda, although methods that the lambda calls may have changed. */
    private static boolean hasLambda(Class<?> type, OperationSpec spec) {
        return isOfFile(type, spec) ? of(type) == spec.fingerprint() : hasInstructions(type, renamed(type, spec));
    }

    /** The portable fingerprint of a lambda that was stored in any form, or the stored one if this class lacks the lambda. */
    static long portable(Class<?> type, OperationSpec spec) {
        return hasLambda(type, spec) ? ofCode(type, renamed(type, spec), Form.PORTABLE) : spec.fingerprint();
    }

    /** The lambdas that could take the place of one which this class lacks. */
    static List<LambdaCandidate> candidates(Class<?> type, OperationSpec spec) {
        return hasLambda(type, spec)
                ? List.of()
                : lambdasLike(type, spec)
                        .map(lambda -> new LambdaCandidate(
                                lambda.source() + (maySwap(spec, lambda) ? UNKNOWN_ORDER : ""),
                                like(type, spec.withMethodName(lambda.name()), Form.PORTABLE)))
                        .toList();
    }

    /**
     * Whether a successor could get captured values of one type in another order. The name that javac gives to a serializable lambda
     * has a hash of the captured variables' names in their order, so an equal hash rules that out.
     */
    private static boolean maySwap(OperationSpec spec, MethodHashes.Lambda successor) {
        List<String> captured = Descriptors.arguments(spec.signature()).stream()
                .limit(Math.max(0, CapturedValues.of(spec).size() - (successor.isStatic() ? 0 : 1)))
                .toList();
        Matcher name = JAVAC_NAME.matcher(spec.methodName());
        return Set.copyOf(captured).size() < captured.size()
                && !(name.matches() && successor.name().startsWith(name.group(1)));
    }

    /** Those that can be called with what the operation has captured. */
    private static Stream<MethodHashes.Lambda> lambdasLike(Class<?> type, OperationSpec spec) {
        return KNOWN.get(type).lambdas(descriptor(type, spec)).stream()
                .filter(lambda -> lambda.isStatic() != ReceiverCheck.isInstanceMethod(spec.methodKind()));
    }

    private synchronized List<MethodHashes.Lambda> lambdas(String descriptor) {
        return methods(Form.PORTABLE).stream()
                .flatMap(all -> all.lambdas(descriptor))
                .toList();
    }

    /** @param method empty for an object that is a function */
    private synchronized long ofCode(String method, String descriptor, Form form) {
        return ofMethods.computeIfAbsent(
                form.ordinal() + method + descriptor,
                isNew -> methods(form)
                        .map(all -> method.isEmpty()
                                ? form.fingerprint(all.all(), 0)
                                : form.fingerprint(all.own(method, descriptor), all.reached(method, descriptor)))
                        .orElse(ofFile));
    }

    /** Empty if there is no file, or it has constants of a kind that is not known. */
    private Optional<MethodHashes> methods(Form form) {
        if (!methods.containsKey(form) && ofFile != NONE) {
            try {
                methods.put(
                        form,
                        form == Form.EXACT
                                ? MethodHashes.exact(file, Fingerprints::isLambda)
                                : MethodHashes.portable(file, Fingerprints::isLambda, name -> read(type, name)));
            } catch (IOException unknown) {
                return Optional.empty();
            }
        }
        return Optional.ofNullable(methods.get(form));
    }
}
