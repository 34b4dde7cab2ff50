package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Task;
import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.OldData;
import io.akkord.api.internal.Snapshot;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.StaticValue;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.OldValues;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.Notices;
import java.lang.invoke.SerializedLambda;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Names the user's functions. A static, constructor or unbound instance method reference goes by class, method and
 * signature; a lambda likewise, by the name that the compiler gave its body; what they captured is encoded with them. A
 * record or enum constant that implements an operation goes by its class and value. Anonymous classes, and lambdas or
 * references bound to ordinary objects, are refused with advice. A captured {@linkplain ProgramInstances instance} goes by its name.
 *
 * <p>Safe for use by several threads.
 */
public final class OperationEncoder implements ValueEncoder {

    /** Where the tasks run. In other processes, the static fields that are no settings count too, and those of declared operations. */
    private enum Workers {
        OF_PROGRAM,
        WITH_UPLOADS,
        CHILD_PROCESSES
    }

    /** Stands for the name that the compiler has given to a lambda, which changes when another one is added. */
    private static final String ANY_LAMBDA = "lambda$";

    private final ValueCodec codec;
    private final ProgramCode program;

    private final Workers workers;

    /** The classes in the values that were encoded. */
    private final ValueClasses valueClasses;

    /** By the class of an operation, because the shell's code and variables are read anew for each graph. */
    private final Map<Class<?>, OperationSpec> ofShell = new ConcurrentHashMap<>(0);

    public OperationEncoder(ValueCodec codec) {
        this(codec, ProgramCode.NONE);
    }

    /** @param program code that the cluster has already, and that goes with the graph */
    public OperationEncoder(ValueCodec codec, ProgramCode program) {
        this(codec, program, null, Workers.OF_PROGRAM);
    }

    private OperationEncoder(ValueCodec codec, ProgramCode program, @Nullable ValueEncoder outer, Workers workers) {
        ValueEncoder names = outer == null ? this : outer;
        this.valueClasses = new ValueClasses();
        this.codec = codec.naming(new ValueCodec.FunctionNames() {
            @Override
            public byte[] of(Operation present, @Nullable Snapshot snapshot, boolean impure) {
                Operation function = snapshot == null ? present : (Operation) restore(snapshot, present);
                return nameInValue(function, names.operation(function, Task.Kind.CALL), impure);
            }

            @Override
            public void note(Class<?> type) {
                valueClasses.add(type);
            }
        });
        this.program = program;
        this.workers = workers;
    }

    /** The bytes of a value are part of a named graph's content, so they must not depend on unrelated edits. */
    private byte[] nameInValue(Operation function, OperationSpec named, boolean impure) {
        OperationSpec spec = named.isDeclared()
                ? withCode(function, withClassFingerprint(function, LambdaSource.of(function), named.kind()))
                : named;
        if (!impure) {
            refuseSteps(function, spec, StepCalls.Use.COLLECTION);
        }
        if (conventions().checksOwnClassOnly()) {
            return LibraryCodec.nameOf(spec.withFingerprint(classFingerprint(function, spec)));
        }
        boolean isFoundByInstructions = spec.lambda() && spec.isVersioned() && !ClassFile.isOfShell(spec.className());
        return LibraryCodec.nameOf(isFoundByInstructions ? spec.withMethodName(ANY_LAMBDA) : spec);
    }

    /** The fingerprint of the class file that holds the code of an encoded operation; 0 if the operation has none. */
    public static long classFingerprint(Operation operation, OperationSpec spec) {
        return spec.fingerprint() == Fingerprints.NONE ? Fingerprints.NONE : fingerprint(operation, spec.className());
    }

    /** For an encoder that wraps this one, and is to see the functions inside of values too. */
    public OperationEncoder within(ValueEncoder outer) {
        return new OperationEncoder(codec, program, outer, Workers.WITH_UPLOADS);
    }

    /** For workers that have the program's classes, but have not run its main method. */
    public OperationEncoder forChildProcesses() {
        return new OperationEncoder(codec, program, null, Workers.CHILD_PROCESSES);
    }

    @Override
    public long valueCode() {
        return valueClasses.fingerprint();
    }

    @Override
    public boolean marksMerged(OperationSpec operation) {
        return operation.fingerprint() != Fingerprints.NONE;
    }

    @Override
    public ProgramCode program() {
        return program;
    }

    @Override
    public Conventions conventions() {
        return codec.conventions();
    }

    /** The recorded calls of an earlier release have the values that their tasks had at the submission. */
    @Override
    public Object restore(Snapshot snapshot, Object present) {
        return conventions().storedBy().isPresent() ? present : Snapshots.restore(snapshot, present, codec);
    }

    @Override
    public OperationSpec operation(Operation operation, Task.Kind kind) {
        OperationSpec.Kind row = switch (kind) {
            case CALL -> OperationSpec.Kind.CALL;
            case FOLD -> OperationSpec.Kind.FOLD;
            case GROW -> OperationSpec.Kind.GROW;
            case METHOD -> OperationSpec.Kind.METHOD;
            case ANSWER -> OperationSpec.Kind.ANSWER;
            case GATHER, LITERAL, PART, AWAIT -> throw new IllegalArgumentException(kind + " has no operation");
        };
        if (operation instanceof Declaration.Reference reference) {
            return byName(reference);
        }
        LambdaSource source = LambdaSource.of(operation);
        OperationSpec spec = withClassFingerprint(operation, source, row);
        Declaration declaration =
                kind == Task.Kind.CALL ? Declaration.of(operation).orElse(null) : null;
        if (declaration != null && declaration.isWorkflow()) {
            Declaration.methodOf(operation)
                    .flatMap(method -> StepCalls.refusalOf(declaration, method))
                    .ifPresent(refusal -> {
                        throw new OperationRefusedException(refusal);
                    });
        }
        if (declaration != null) {
            OperationSpec declared = declared(declaration, operation, spec);
            return workers != Workers.OF_PROGRAM
                            && hasCode(spec)
                            && !conventions().checksOwnClassOnly()
                    ? declared.withStatics(reach(operation, spec, true)
                            .map(this::staticsOfDeclared)
                            .orElse(List.of()))
                    : declared;
        }
        if (kind == Task.Kind.CALL
                && !spec.lambda()
                && !InstanceReferences.in(spec).isEmpty()) {
            requireUndeclared(source.describe(operation), spec);
        }
        return withCode(operation, spec);
    }

    private static boolean hasCode(OperationSpec spec) {
        return spec.fingerprint() != Fingerprints.NONE && spec.fingerprint() != Fingerprints.OF_NO_CODE;
    }

    /** Replaces the fingerprint of the class file with that of the operation, and adds its static fields. */
    private OperationSpec withCode(Operation operation, OperationSpec spec) {
        if (!hasCode(spec)) {
            return spec;
        }
        if (conventions().checksOwnClassOnly()) {
            return spec.withFingerprint(LambdaSource.of(operation)
                    .codeFingerprint(() -> classOf(operation, spec.className())
                            .map(type -> Fingerprints.ofCode(type, spec, Fingerprints.Form.PORTABLE))
                            .orElse(spec.fingerprint())));
        }
        if (ClassFile.isOfShell(spec.className())) {
            OperationSpec first =
                    ofShell.computeIfAbsent(operation.getClass(), _ -> withReach(spec, reach(operation, spec, false)));
            return spec.withFingerprint(first.fingerprint()).withStatics(first.statics());
        }
        return withReach(spec, LambdaSource.of(operation).reach(() -> reach(operation, spec, false)));
    }

    private OperationSpec withReach(OperationSpec spec, Optional<Reach.Result> reach) {
        if (reach.isEmpty()) {
            return spec;
        }
        OperationSpec versioned = spec.withFingerprint(reach.get().fingerprint());
        return reach.get().statics().isEmpty() ? versioned : versioned.withStatics(staticsOf(reach.get()));
    }

    private static Optional<Reach.Result> reach(Operation operation, OperationSpec spec, boolean entersDeclared) {
        return classOf(operation, spec.className()).map(type -> Fingerprints.reach(type, spec, entersDeclared));
    }

    private List<StaticValue> staticsOf(Reach.Result reach) {
        return reach.statics().stream()
                .flatMap(field -> field.submit(workers != Workers.OF_PROGRAM).stream())
                .toList();
    }

    /** They hold only for this version of the code, because a deployment may change them. */
    private List<StaticValue> staticsOfDeclared(Reach.Result reach) {
        return staticsOf(reach).stream()
                .map(value -> new StaticValue(
                        reach.versioned(value.field()), value.checksum(), workers == Workers.CHILD_PROCESSES))
                .toList();
    }

    @Override
    public Task<?> asStored(Task<?> task) {
        return codec.conventions().storedBy().isEmpty()
                ? task
                : OldData.require(OldValues.class, "the graph").asSubmitted(task);
    }

    @Override
    public void requireNoStepCall(Operation operation, OperationSpec spec) {
        refuseSteps(operation, spec, StepCalls.Use.TASK);
    }

    private static void refuseSteps(Operation operation, OperationSpec spec, StepCalls.Use use) {
        if (spec.fingerprint() != Fingerprints.NONE || ClassFile.isOfShell(spec.className())) {
            classOf(operation, spec.className()).ifPresent(owner -> StepCalls.refuse(operation, spec, owner, use));
        }
    }

    /** A reference through an interface does not show the annotation of the implementation, so the task would not be an effect. */
    private void requireUndeclared(@Nullable SerializedLambda lambda, OperationSpec spec) {
        if (lambda == null || !ReceiverCheck.hasReceiver(lambda)) {
            return;
        }
        Class<?> target = codec.instances().target(lambda.getCapturedArg(0)).getClass();
        Declaration.find(target, lambda.getImplMethodName(), lambda.getImplMethodSignature())
                .flatMap(Declaration::of)
                .ifPresent(hidden -> {
                    throw new OperationRefusedException("operation " + spec.displayName() + " is declared as the "
                            + hidden + " only in " + target.getName() + ", but it is called through "
                            + spec.className() + "; put the annotation on the method of that type");
                });
    }

    private OperationSpec byName(Declaration.Reference reference) {

        return OperationSpec.declared(reference.declaration(), "", String.valueOf(reference.arity()), new byte[0]);
    }

    /** The only instance of its class is found by that class later, because the name of a bean usually changes with its class. */
    private OperationSpec declared(Declaration declaration, Operation operation, OperationSpec plain) {
        boolean isOnlyInstance = !InstanceReferences.in(plain).isEmpty()
                && classOf(operation, plain.className())
                        .filter(type -> DeclaredMethods.hasOnlyInstance(type, declaration, codec.instances()))
                        .isPresent();
        boolean isUnbound = ReceiverCheck.isInstanceMethod(plain.methodKind()) && plain.captured().length == 0;
        String signature = (isUnbound ? OperationSpec.RECEIVER_FIRST : "")
                + OperationShape.of(operation, declaration.toString()).ordinal();
        return OperationSpec.declared(
                declaration, plain.className(), signature, isOnlyInstance ? new byte[0] : plain.captured());
    }

    private OperationSpec withClassFingerprint(Operation operation, LambdaSource source, OperationSpec.Kind row) {
        OperationSpec known = source.known(row);
        if (known != null) {
            return known;
        }
        SerializedLambda lambda = source.describe(operation);
        if (lambda == null) {
            return ofObject(operation, row);
        }
        OperationSpec spec = ofLambda(operation, lambda, source.names(), row);
        if (spec.captured().length == 0) {
            source.know(spec);
        }
        return spec;
    }

    @Override
    public byte[] value(Object value, Supplier<String> path) {
        return codec.encode(
                value == Declaration.Argument.NULL ? null : value,
                () -> path.get() + " (" + value.getClass().getSimpleName() + ")");
    }

    private OperationSpec ofLambda(
            Operation operation, SerializedLambda lambda, StableNames names, OperationSpec.Kind kind) {
        String className = lambda.getImplClass().replace('/', '.');
        String method = lambda.getImplMethodName();
        boolean named = !Fingerprints.isLambda(method);
        String shown = "operation " + className + "." + method;
        ReceiverCheck.requireFree(lambda, codec.instances(), shown, named);
        if (CapturedVariables.areAssigned(operation.getClass(), lambda)) {
            refuseAssignment(operation, shown);
        }
        byte[] captured = Captured.encode(codec, lambda, shown);
        StableNames.Method first = names.first(
                new StableNames.Method(className, method, lambda.getImplMethodSignature(), lambda.getImplMethodKind()));
        OperationSpec spec = new OperationSpec(
                kind,
                first.className(),
                first.name(),
                first.descriptor(),
                first.kind(),
                captured,
                fingerprint(operation, className),
                !named,
                new int[0]);
        // Workers check the instances of an operation only if it has a fingerprint, which a method of the JDK has not.
        return spec.fingerprint() == Fingerprints.NONE
                        && !InstanceReferences.in(spec).isEmpty()
                ? spec.withFingerprint(Fingerprints.OF_NO_CODE)
                : spec;
    }

    /** A graph with lenient values only gets a warning, because it may have recorded such an operation. */
    private void refuseAssignment(Operation operation, String shown) {
        String text = shown + " assigns to a captured var, but a task changes only its own copy; return the new value"
                + " instead, or declare the variable inside the lambda";
        if (!codec.conventions().hasLenientValues()) {
            throw new OperationRefusedException(text);
        }
        Notices.once(operation.getClass(), shown, () -> "The " + text + ".");
    }

    private static long fingerprint(Operation operation, String className) {
        return classOf(operation, className).map(Fingerprints::of).orElse(Fingerprints.NONE);
    }

    private static Optional<Class<?>> classOf(Operation operation, String className) {
        try {
            return Optional.of(
                    Class.forName(className, false, operation.getClass().getClassLoader()));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    private OperationSpec ofObject(Operation operation, OperationSpec.Kind kind) {
        Class<?> type = operation instanceof Enum<?> constant ? constant.getDeclaringClass() : operation.getClass();
        String shown = "operation " + type.getName();
        if (!type.isRecord() && !type.isEnum() && !KotlinClasses.isValue(type)) {
            throw new OperationRefusedException(shown + " is "
                    + (type.isAnonymousClass() ? "an anonymous class" : "an object of an ordinary class")
                    + " and cannot be serialized; make it " + KotlinClasses.valueKindFor(type) + " that implements "
                    + interfaceOf(operation, shown)
                    + ", or pass a reference to a static method");
        }
        return new OperationSpec(
                kind,
                StableNames.of(type),
                "",
                OperationShape.of(operation, shown).descriptor(),
                0,
                codec.encode(operation, shown),
                Fingerprints.of(type),
                false,
                new int[0]);
    }

    private static String interfaceOf(Operation operation, String shown) {
        return OperationShape.of(operation, shown).type().getSimpleName();
    }
}
