package io.akkord.core.graph.compiler;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Choice;
import io.akkord.api.internal.ExchangeInputs;
import io.akkord.api.internal.ExchangeProducers;
import io.akkord.api.internal.Snapshot;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.OperationSpec;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Turns visited tasks into drafts by resolving their arguments. Literals become arguments in place. One that has a key,
 * is an output, or is large becomes a task, so that a large value which many tasks use travels once; {@link
 * LiteralInlining} takes it back if only one does. Parts are arguments in place too, and tasks only where something
 * needs a number for them.
 */
final class TaskDrafter implements TaskWalk.Visitor {

    /** Bytes above which a literal becomes a task, unless only one task uses it: ten times what a task costs itself. */
    static final int LARGE_LITERAL = 1024;

    private final TaskRegistry registry;
    private final OperationTable operations;
    private final ValueEncoder encoder;
    private final DraftInterner interner;
    private final Set<Task<?>> largeLiterals = Collections.newSetFromMap(new IdentityHashMap<>(1));
    /** Literals without a key that are tasks; in another compilation they may have other values. */
    private final Set<Task<?>> given = Collections.newSetFromMap(new IdentityHashMap<>(1));

    private final DraftArguments arguments = new DraftArguments();

    TaskDrafter(TaskRegistry registry, OperationTable operations, ValueEncoder encoder, DraftInterner interner) {

        this.registry = registry;
        this.operations = operations;
        this.encoder = encoder;
        this.interner = interner;
    }

    @Override
    public boolean isDone(Task<?> task) {
        return isPlainPart(task) ? isDone(whole(task)) : isAnonymousLiteral(task) || registry.find(task) >= 0;
    }

    @Override
    public List<Task<?>> inputsOf(Task<?> task) {
        return task.inputs() instanceof ExchangeInputs exchange ? exchange.compact() : task.inputs();
    }

    @Override
    public void finish(Task<?> task) {

        if (task.kind() == Task.Kind.LITERAL) {
            draftGiven(task, encode(task, () -> "literal \"" + task.key().orElse("") + "\""));
            return;
        }
        if (task.kind() == Task.Kind.PART) {
            if (!isPlainPart(task)) {
                draftPart(task);
            }
            return;
        }
        Task<?> stored = encoder.asStored(task);
        int operation = operations.rowOf(stored);
        List<Task<?>> inputs = inputsOf(stored);
        boolean isExchange = inputs instanceof ExchangeProducers;
        boolean readsExchange = task.inputs() instanceof ExchangeInputs;
        arguments.clear();
        if (isExchange || readsExchange) {
            arguments.markAsOfExchange();
        }
        if (task.kind() == Task.Kind.AWAIT) {
            arguments.addLiteral(
                    AwaitedCodec.encode(ApiAccess.INSTANCE.awaited(task).orElseThrow()));
        }
        for (int position = 0; position < inputs.size(); position++) {
            if (isExchange
                    || (readsExchange && isAnonymousLiteral(inputs.get(position)))
                    || (ApiAccess.INSTANCE.choice(task).isPresent()
                            && (position == 0 || ApiAccess.INSTANCE.choice(task).get() != Choice.RECOVER))) {
                arguments.addTask(asTask(inputs.get(position)));
            } else {
                addArgument(inputs.get(position), operation, position);
            }
        }
        if (task.kind() == Task.Kind.METHOD && !inputs.isEmpty()) {
            requireOwnObject(task);
        }
        interner.draft(task, operation, arguments);
    }

    /** Another graph would make all calls of the object again, on an object of its own. */
    private void requireOwnObject(Task<?> call) {
        if (registry.number(arguments.get(0)) < 0) {
            throw new GraphRejectedException("the call " + call.key().orElse("")
                    + " belongs to a stateful object of another graph; submit the task that reads it"
                    + " to that graph, or await the answer and pass the value");
        }
    }

    /** Makes a task of a literal or a part that is asked for as a result. */
    void finishOutput(String name, Task<?> task) {
        if (isPlainPart(task)) {
            draftPart(task);
        } else if (isAnonymousLiteral(task) && findValue(task) >= 0) {
            registry.remember(task, findValue(task));
        } else if (isAnonymousLiteral(task) && !given.contains(task)) {
            draftGiven(task, encode(task, () -> "output \"" + name + "\""));
        }
    }

    private static boolean isAnonymousLiteral(Task<?> task) {
        return task.kind() == Task.Kind.LITERAL && task.key().isEmpty();
    }

    private static boolean isPlainPart(Task<?> task) {
        return task.kind() == Task.Kind.PART
                && task.key().isEmpty()
                && task.options().equals(TaskOptions.DEFAULT);
    }

    private static Task<?> whole(Task<?> part) {
        return part.inputs().getFirst();
    }

    private int draftPart(Task<?> part) {
        DraftArguments only = new DraftArguments();
        addPart(part, only);
        return interner.draft(part, operations.rowOf(part), only);
    }

    private void addPart(Task<?> part, DraftArguments to) {
        to.addPart(asTask(whole(part)), (Integer) part.literalValue().orElseThrow());
    }

    /** The id of what was visited; it becomes a task if it is none. */
    private int asTask(Task<?> task) {
        if (isPlainPart(task)) {
            return draftPart(task);
        }
        if (!isAnonymousLiteral(task) || given.contains(task)) {
            return registry.find(task);
        }
        int known = findValue(task);
        return known >= 0 ? known : draftGiven(task, encode(task, () -> "a literal that is used as a task"));
    }

    private void addArgument(Task<?> input, int operation, int position) {
        if (!isPlainPart(input)) {
            addWhole(input, operation, position);
        } else if (operations.kind(operation) == OperationSpec.Kind.GROW) {
            arguments.addTask(draftPart(input));
        } else {
            addPart(input, arguments);
        }
    }

    private void addWhole(Task<?> input, int operation, int position) {
        int known = isAnonymousLiteral(input) ? findValue(input) : registry.find(input);
        if (known >= 0) {
            arguments.addTask(known);
        } else if (isKnownAsLarge(input)) {
            arguments.addTask(registry.find(input));
        } else {
            addLiteral(input, operation, position);
        }
    }

    private boolean isKnownAsLarge(Task<?> literal) {
        return !largeLiterals.isEmpty() && largeLiterals.contains(literal);
    }

    private void addLiteral(Task<?> literal, int operation, int position) {
        byte[] value = encode(
                literal,
                () -> "argument " + (position + 1) + " of "
                        + operations.row(operation).displayName());
        if (value.length > LARGE_LITERAL) {
            arguments.addTask(draftGiven(literal, value));
        } else {
            arguments.addLiteral(value);
        }
    }

    private int draftGiven(Task<?> literal, byte[] value) {
        if (value.length > LARGE_LITERAL) {
            largeLiterals.add(literal);
        }
        int known = registry.find(literal);
        if (!given.add(literal) || (known >= 0 && literal.options().impure())) {
            return known;
        }
        DraftArguments only = new DraftArguments();
        only.addLiteral(value);
        return interner.draft(literal, operations.rowOf(literal), only);
    }

    private byte[] encode(Task<?> literal, Supplier<String> path) {
        return encoder.value(valueOf(literal), path);
    }

    private Object valueOf(Task<?> literal) {
        Object present = literal.literalValue().orElseThrow();
        Snapshot snapshot = ApiAccess.INSTANCE.snapshot(literal);
        return snapshot == null ? present : encoder.restore(snapshot, present);
    }

    /** A literal may have been built while its object had another state than the task that has this object as its value. */
    @SuppressWarnings("ReferenceEquality")
    private int findValue(Task<?> literal) {
        int known = registry.findValue(literal);
        return known >= 0 && valueOf(literal) == literal.literalValue().orElseThrow() ? known : TaskRegistry.ABSENT;
    }
}
