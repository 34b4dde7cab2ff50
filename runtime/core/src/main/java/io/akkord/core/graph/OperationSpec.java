package io.akkord.core.graph;

import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.Declaration;
import java.lang.invoke.MethodHandleInfo;
import java.util.List;
import java.util.Optional;

/**
 * An operation as it travels: by name. One row of the graph's operation table; tasks refer to it by number.
 *
 * @param kind how the inputs reach it
 * @param className binary name of the class that holds the method, or of the record that is the function
 * @param methodName name of the method; empty for a record and where there is no function of the user's
 * @param signature descriptor of the method, such as {@code (IJ)Lexample/Matrix;}
 * @param methodKind kind of method handle as in {@code java.lang.invoke.MethodHandleInfo}; 0 for a record
 * @param captured captured arguments, or the record itself, as encoded values; empty if none
 * @param fingerprint a {@link CodeFingerprint}, or the hash of the class file that holds the code; 0 if there is none
 * @param lambda whether the name was made by the compiler, so that it may change on recompilation
 * @param steps for {@link Kind#FUSED}: the operations (table numbers) run one after the other, each on the result of
 *     the one before
 * @param program in the first row of a graph, the code that was sent with it; else {@link ProgramCode#NONE}
 * @param statics the static fields that a worker compares before it runs the operation
 */
public record OperationSpec(
        Kind kind,
        String className,
        String methodName,
        String signature,
        int methodKind,
        byte[] captured,
        long fingerprint,
        boolean lambda,
        int[] steps,
        ProgramCode program,
        List<StaticValue> statics) {

    /** A row that says nothing of its program. */
    public OperationSpec(
            Kind kind,
            String className,
            String methodName,
            String signature,
            int methodKind,
            byte[] captured,
            long fingerprint,
            boolean lambda,
            int[] steps) {
        this(
                kind,
                className,
                methodName,
                signature,
                methodKind,
                captured,
                fingerprint,
                lambda,
                steps,
                ProgramCode.NONE,
                List.of());
    }

    /** How inputs reach the operation. Journals hold the position of a constant: new ones go to the end. */
    public enum Kind {
        /** Each input is one argument. */
        CALL,
        /** A function of two arguments is applied from left to right over all inputs. */
        FOLD,
        /** The inputs become one list. */
        GATHER,
        /** Several operations run one after the other, each on the result of the one before. */
        FUSED,
        /** The result is the task's only literal, at position 0; there are no inputs. */
        CONSTANT,
        /** As {@link #CALL}, but what it returns are tasks, one of which stands for the result: see {@code growth}. */
        GROW,
        /** The result is the only input, which names a part. */
        PART,
        /** It is dispatched when something has happened that its first literal names: see {@link AwaitedCodec}. */
        AWAIT,
        /** As {@link #CALL}, and the result has three parts: the first argument afterwards, what was returned, and what was thrown. */
        METHOD,
        /** Gives or throws the last two parts of a {@link #METHOD}, which are its inputs. */
        ANSWER,
        /** It gets its number when one of its inputs is chosen, and that is its only input and its result then. */
        FIRST,
        /** As {@link #FIRST}, but it fails if its second input, a timer, is chosen. */
        WITHIN,
        /** As {@link #GROW}. Its input stands for its result, unless that fails: the operation is then called with the exception. */
        RECOVER,
        /** As {@link #GROW}. Its input stands for its result, unless that is cancelled: the operation is then called. */
        ON_CANCEL,
        /**
         * A barrier behind its inputs, the producers, whose results it does not read. An input that names a part of it stands for that part of
         * each producer.
         */
        EXCHANGE,
        /** As {@link #GROW}, but each input names a part. The returned tasks refer to the whole results. */
        GROW_FROM_PARTS,
        /** A choice that has the result or the failure of its only input, which is a task of an earlier call. */
        REUSE,
        /** A choice without inputs that is made when the steps of a saga have stopped. Its literal names those that had started. */
        SETTLE;

        /** Whether tasks of this kind return tasks. */
        public boolean grows() {
            return this == GROW || this == GROW_FROM_PARTS || this == RECOVER || this == ON_CANCEL;
        }

        /** Whether all that a task of this kind reads are results of tasks, to which it can refer later. */
        public boolean refersToInputs() {
            return grows() || chooses();
        }

        /** Whether a task of this kind waits for a recorded choice, instead of for all of its inputs. */
        public boolean chooses() {
            return this == FIRST
                    || this == WITHIN
                    || this == RECOVER
                    || this == ON_CANCEL
                    || this == REUSE
                    || this == SETTLE;
        }
    }

    public static final String RECEIVER_FIRST = "this,";

    /** No method of a class has a slash in its name. */
    private static final String WORKFLOW = "workflow/";

    private static final String STEP = "step/";

    /** The operation of tasks that gather. */
    public static final OperationSpec GATHERING = ofRuntime(Kind.GATHER, new int[0]);

    /** The operation of tasks that stand for an exchange. */
    public static final OperationSpec EXCHANGING = ofRuntime(Kind.EXCHANGE, new int[0]);

    /** The operation of tasks whose result is given. */
    public static final OperationSpec GIVEN = ofRuntime(Kind.CONSTANT, new int[0]);

    /** The operation of parts that are tasks. */
    public static final OperationSpec TAKING_PART = ofRuntime(Kind.PART, new int[0]);

    /** The operation of tasks that wait for such a thing. */
    public static OperationSpec awaiting(Awaited awaited) {
        return new OperationSpec(Kind.AWAIT, "", AwaitedCodec.noun(awaited), "", 0, new byte[0], 0L, false, new int[0]);
    }

    /**
     * An operation that goes by its declared name. Its code may change freely, so all such operations have one fingerprint.
     *
     * @param className where the method was when the task was made; it only saves a search, and may be empty
     * @param signature the number of arguments, behind {@link #RECEIVER_FIRST} if the first one is the method's object
     */
    public static OperationSpec declared(Declaration declaration, String className, String signature, byte[] captured) {
        String name = (declaration.isWorkflow() ? WORKFLOW : STEP) + declaration.name();
        return new OperationSpec(
                Kind.CALL,
                className,
                name,
                signature,
                MethodHandleInfo.REF_invokeVirtual,
                captured,
                CodeFingerprint.portable(0, 0),
                false,
                new int[0]);
    }

    public Optional<Declaration> declaration() {
        return isDeclared()
                ? Optional.of(
                        new Declaration(isWorkflow(), methodName.substring((isWorkflow() ? WORKFLOW : STEP).length())))
                : Optional.empty();
    }

    public boolean isDeclared() {
        return isWorkflow() || isStep();
    }

    public boolean isWorkflow() {
        return methodName.startsWith(WORKFLOW);
    }

    public boolean isStep() {
        return methodName.startsWith(STEP);
    }

    /** The class as far as it belongs to the operation's identity. */
    public String identifyingClass() {
        return isDeclared() ? "" : className;
    }

    /** The operation of a choice that calls no function. */
    public static OperationSpec choosing(Kind kind) {
        return ofRuntime(kind, new int[0]);
    }

    public OperationSpec withKind(Kind other) {
        return new OperationSpec(
                other,
                className,
                methodName,
                signature,
                methodKind,
                captured,
                fingerprint,
                lambda,
                steps,
                program,
                statics);
    }

    /** Operations of the table, run one after the other. */
    public static OperationSpec fused(int[] steps) {
        return ofRuntime(Kind.FUSED, steps);
    }

    /** The same operation with code that its user has accepted in place of what was submitted. */
    public OperationSpec withFingerprint(long accepted) {
        return new OperationSpec(
                kind,
                className,
                methodName,
                signature,
                methodKind,
                captured,
                accepted,
                lambda,
                steps,
                program,
                statics);
    }

    /** The same lambda under the name that it has in another build of its class. */
    public OperationSpec withMethodName(String name) {
        return new OperationSpec(
                kind, className, name, signature, methodKind, captured, fingerprint, lambda, steps, program, statics);
    }

    public OperationSpec withProgram(ProgramCode code) {
        return new OperationSpec(
                kind,
                className,
                methodName,
                signature,
                methodKind,
                captured,
                fingerprint,
                lambda,
                steps,
                code,
                statics);
    }

    public OperationSpec withStatics(List<StaticValue> values) {
        return new OperationSpec(
                kind,
                className,
                methodName,
                signature,
                methodKind,
                captured,
                fingerprint,
                lambda,
                steps,
                program,
                values);
    }

    /** The values of static fields that belong to the work which the operation stands for. */
    public List<StaticValue> settings() {
        return statics.stream().filter(StaticValue::isSetting).toList();
    }

    /** Whether a name is bound to this version of the operation's code, which is not so for a declared one. */
    public boolean isVersioned() {
        return CodeFingerprint.coversProgram(fingerprint);
    }

    /** Whether the runtime or one of Akkord's libraries has this operation. */
    public boolean isOfAkkord() {
        return belongsToLibrary() || (className.isEmpty() && !isDeclared());
    }

    boolean namesProgram() {
        return !program.equals(ProgramCode.NONE);
    }

    private static OperationSpec ofRuntime(Kind kind, int[] steps) {
        return new OperationSpec(kind, "", "", "", 0, new byte[0], 0L, false, steps);
    }

    /** {@code SimpleClass.method}, as people read it in keys, errors and the journal. */
    public String displayName() {
        if (isDeclared()) {
            return declaration().orElseThrow().name();
        }
        return switch (kind) {
            case GATHER -> "gather";
            case FUSED -> "fused";
            case PART -> "part";
            case EXCHANGE -> "exchange";
            case FIRST -> "first";
            case WITHIN -> "within";
            case REUSE -> "reuse";
            case SETTLE -> "saga";
            case CONSTANT -> methodName.isEmpty() ? "constant" : methodName;
            case AWAIT -> methodName;
            default -> {
                String simple =
                        className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
                yield methodName.isEmpty() ? simple : simple + "." + methodName;
            }
        };
    }

    /** Whether this is an operation of Akkord's own libraries, whose class files are not checked for changes. */
    public boolean belongsToLibrary() {
        return fingerprint == 0 && className.startsWith("io.akkord.");
    }

    boolean isOfQuery() {
        return belongsToLibrary() && className.startsWith("io.akkord.table.");
    }
}
