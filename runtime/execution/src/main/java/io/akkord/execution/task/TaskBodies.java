package io.akkord.execution.task;

import io.akkord.api.internal.OldData;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.code.GraphCode;
import io.akkord.execution.operation.OperationMissingException;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.operation.ResolvedOperation;
import io.akkord.execution.value.OldValues;
import io.akkord.execution.value.ValueCodec;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The bodies of one graph by row of its operation table. An operation is resolved when the first task needs it, so that
 * one which is missing or not allowed fails its own tasks only. Rows are defined by one thread at a time and used by any.
 */
public final class TaskBodies {

    private static final class Row {
        private final OperationSpec spec;
        private volatile @Nullable TaskBody body;

        private Row(OperationSpec spec) {
            this.spec = spec;
        }
    }

    private final GraphCode code;
    private final ValueCodec codec;
    private final IntFunction<Optional<byte[]>> stored;

    /** The operations whose class files could not be read when they were defined. */
    private final Set<OperationSpec> uncompared = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Row[] rows = new Row[0];

    /**
     * An empty table.
     *
     * @param codec decodes literals
     */
    public TaskBodies(OperationResolver resolver, ValueCodec codec) {
        this(GraphCode.installed(resolver, codec), number -> Optional.empty());
    }

    /**
     * An empty table of a graph with these classes.
     *
     * @param stored reads a value of the graph from the checkpoint store
     */
    public TaskBodies(GraphCode code, IntFunction<Optional<byte[]>> stored) {
        this.stored = stored;
        this.code = code;
        this.codec = code.codec();
    }

    public GraphCode code() {
        return code;
    }

    /**
     * Defines rows from {@code first} on; rows that are defined already keep their bodies, unless other code was accepted
     * for them or for one of their steps.
     *
     * @return fingerprints of the code on this node; 0 where there is none or it is not known
     */
    public synchronized long[] define(int first, List<OperationSpec> specs) {
        @Nullable Row[] grown = Arrays.copyOf(rows, Math.max(rows.length, first + specs.size()));
        long[] present = new long[specs.size()];
        BitSet fresh = new BitSet();
        for (int i = 0; i < present.length; i++) {
            OperationSpec spec = specs.get(i);
            Row before = grown[first + i];
            present[i] = presentFingerprint(spec);
            if (before == null
                    || before.spec.fingerprint() != spec.fingerprint()
                    || Arrays.stream(spec.steps()).anyMatch(fresh::get)) {
                grown[first + i] = new Row(spec);
                fresh.set(first + i);
            }
        }
        rows = grown;
        return present;
    }

    private long presentFingerprint(OperationSpec spec) {
        try {
            return code.presentFingerprint(spec);
        } catch (UnreadableClassError _) {
            uncompared.add(spec);
            return 0;
        }
    }

    /** The supervisor does not keep an operation from this worker unless it has learned that the code differs. */
    private void compareLate(OperationSpec spec) {
        if (!uncompared.isEmpty() && uncompared.contains(spec)) {
            long present = code.presentFingerprint(spec);
            if (present != 0 && present != spec.fingerprint()) {
                throw new OperationMissingException(
                        "the code of operation " + spec.displayName()
                                + " has changed since its graph was submitted; restart this worker to be able to accept the change");
            }
        }
    }

    /** The operation of a row; an IllegalArgumentException if the row is not defined. */
    public OperationSpec spec(int row) {
        return row(row).spec;
    }

    /**
     * The body of a row.
     *
     * @throws io.akkord.execution.allow.NotAllowedException if the allow-list does not name the operation
     * @throws OperationMissingException if its code is not on this node
     * @throws io.akkord.execution.value.type.UndecodableException if a captured argument cannot be decoded
     */
    public TaskBody body(int row) {
        Row found = row(row);
        TaskBody body = found.body;
        if (body == null) {
            // The runtime's own operations decode the program's values too.
            code.fetch();
            body = make(found.spec);
            found.body = body;
        }
        return body;
    }

    /** Looks up the handler of a {@code recover} or a clean-up, which the row's body needs only after a failure or a cancellation. */
    public void requireHandler(int row) {
        OperationSpec spec = row(row).spec;
        if (spec.kind() == OperationSpec.Kind.RECOVER || spec.kind() == OperationSpec.Kind.ON_CANCEL) {
            growing(spec);
        }
    }

    private Row row(int row) {
        @Nullable Row[] all = rows;
        Row found = row < 0 || row >= all.length ? null : all[row];
        if (found == null) {
            throw new IllegalArgumentException("the graph has no operation " + row + " on this node");
        }
        return found;
    }

    private TaskBody make(OperationSpec spec) {
        compareLate(spec);
        return switch (spec.kind()) {
            case CALL -> new Bodies.Call(resolve(spec), codec);
            case FOLD -> new Bodies.Fold(requireTwo(resolve(spec)), codec);
            case METHOD -> new MethodBody(() -> new Bodies.Call(resolve(spec), codec), codec);
            case ANSWER -> new AnswerBody(codec);
            case GATHER, EXCHANGE -> new Bodies.Gather(codec);
            case CONSTANT, PART, SETTLE -> new Bodies.Constant(codec);
            case AWAIT -> new AwaitingBody(codec, stored);
            case FUSED -> new Bodies.Fused(steps(spec), codec);
            case GROW -> growing(spec);
            case GROW_FROM_PARTS -> new GrowingBody.FromParts(growing(spec));
            case FIRST, WITHIN -> new ChoiceBodies.First();
            case REUSE -> new ChoiceBodies.Reuse(codec);
            case RECOVER, ON_CANCEL -> new ChoiceBodies.Handling(() -> growing(spec), codec);
        };
    }

    /** A stored graph keeps its meaning, and waits on a worker that does not know it. */
    private ResolvedOperation resolve(OperationSpec spec) {
        if (codec.conventions().storedBy().isEmpty()) {
            return code.resolve(spec);
        }
        try {
            return code.resolve(OldData.require(OldValues.class, "the graph").withStoredMeaning(spec));
        } catch (OldData.MissingException e) {
            throw new OperationMissingException(String.valueOf(e.getMessage()));
        }
    }

    private GrowingBody growing(OperationSpec spec) {
        return new GrowingBody(new Bodies.Call(resolve(spec), codec), codec);
    }

    private FusedStep[] steps(OperationSpec fused) {
        return Arrays.stream(fused.steps()).mapToObj(this::step).toArray(FusedStep[]::new);
    }

    private FusedStep step(int row) {
        OperationSpec spec = row(row).spec;
        compareLate(spec);
        return switch (spec.kind()) {
            case CALL -> new FusedStep(spec.kind(), resolve(spec), codec);
            case FOLD -> new FusedStep(spec.kind(), requireTwo(resolve(spec)), codec);
            default -> new FusedStep(spec.kind(), null, codec);
        };
    }

    private static ResolvedOperation requireTwo(ResolvedOperation operation) {
        if (operation.arity() != 2) {
            throw new IllegalArgumentException(
                    "operation " + operation + " folds and takes " + operation.arity() + " arguments instead of 2");
        }
        return operation;
    }
}
