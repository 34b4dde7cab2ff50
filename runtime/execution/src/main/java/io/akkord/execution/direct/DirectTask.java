package io.akkord.execution.direct;

import io.akkord.api.Operation;
import io.akkord.api.Operation0;
import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Operation3;
import io.akkord.api.Operation4;
import io.akkord.api.Operation5;
import io.akkord.api.Operation6;
import io.akkord.api.Operation7;
import io.akkord.api.Operation8;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.ExchangeInputs;
import io.akkord.api.internal.ExchangeProducers;
import io.akkord.api.internal.FirstParts;
import io.akkord.core.graph.PartColumn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A task of a {@link DirectGraph}. Only calls have results of their own. Lists and parts are read through their inputs, so they keep
 * these for as long as they are needed themselves. The graph's thread changes the fields, before any slot reads them.
 */
final class DirectTask {
    final Task<?> task;
    final int number;
    final List<DirectTask> waiters = new ArrayList<>();
    List<DirectTask> inputs = List.of();
    int missingInputs;
    int readers;
    boolean isDone;

    /** Whether this is a {@code flatMap} that has run. The task that it returned is its only input then. */
    boolean hasGrown;

    DirectResults.@Nullable Kept result;

    DirectTask(Task<?> task, int number) {
        if (ApiAccess.INSTANCE.choice(task).isPresent()
                || task.kind() == Task.Kind.METHOD
                || task.kind() == Task.Kind.ANSWER
                || !task.options().limits().isEmpty()) {
            throw DirectSession.unsupported(task);
        }
        this.task = task;
        this.number = number;
    }

    /** An exchange is one input, however many producers it has. */
    static List<Task<?>> inputsOf(Task<?> task) {
        return task.inputs() instanceof ExchangeInputs exchange ? exchange.compact() : task.inputs();
    }

    boolean needsSlot() {
        return task.operation().isPresent() && !hasGrown;
    }

    @Nullable
    Object read(int part) {
        if (hasGrown) {
            return inputs.getFirst().read(part);
        }
        DirectResults.Kept value = switch (task.kind()) {
            case LITERAL ->
                DirectResults.plain(task.literalValue()
                        .filter(held -> held != Declaration.Argument.NULL)
                        .orElse(null));
            case PART -> DirectResults.plain(inputs.getFirst().read(selectedPart()));
            case GATHER -> DirectResults.plain(Collections.unmodifiableList(arguments()));
            default -> Objects.requireNonNull(result);
        };
        return value.read(part);
    }

    private int selectedPart() {
        return (Integer) task.literalValue().orElseThrow();
    }

    private List<@Nullable Object> arguments() {
        List<@Nullable Object> values = new ArrayList<>();
        for (DirectTask input : inputs) {
            if (input.task.kind() == Task.Kind.PART
                    && input.inputs.getFirst().task.inputs() instanceof ExchangeProducers) {
                input.inputs.getFirst().inputs.forEach(producer -> values.add(producer.read(input.selectedPart())));
            } else {
                values.add(input.read(PartColumn.WHOLE));
            }
        }
        return values;
    }

    /** Only an effect is repeated, because its failure leaves its outcome unknown. */
    @Nullable
    Object call() throws Exception {
        RetryPolicy retry = task.options().effect() ? task.options().retry() : RetryPolicy.NONE;
        for (int tries = 1; ; tries++) {
            try {
                return callOnce();
            } catch (Exception e) {
                if (tries >= retry.maxTries() || !retry.covers(e.getClass())) {
                    throw e;
                }
                System.getLogger(DirectTask.class.getName())
                        .log(System.Logger.Level.WARNING, "Trying again after {0}", e.toString());
                TimeUnit.NANOSECONDS.sleep(retry.backoffAfter(tries).toNanos());
            }
        }
    }

    private @Nullable Object callOnce() throws Exception {
        Operation operation = task.operation().orElseThrow();
        List<@Nullable Object> arguments = arguments();
        if (task.inputs() instanceof FirstParts parts) {
            return apply(
                    operation,
                    arguments,
                    parts.stream().map(part -> part.inputs().getFirst()).toList());
        }
        if (task.kind() != Task.Kind.FOLD) {
            return apply(operation, arguments.toArray());
        }
        Object folded = arguments.getFirst();
        for (Object next : arguments.subList(1, arguments.size())) {
            folded = apply(operation, folded, next);
        }
        return folded;
    }

    @SuppressWarnings({"unchecked", "rawtypes", "NullAway"
    }) // The methods of Task have checked the types, and a result may be null.
    private static @Nullable Object apply(Operation operation, @Nullable Object... a) throws Exception {
        return switch (a.length) {
            case 0 -> ((Operation0) operation).apply();
            case 1 -> ((Operation1) operation).apply(a[0]);
            case 2 -> ((Operation2) operation).apply(a[0], a[1]);
            case 3 -> ((Operation3) operation).apply(a[0], a[1], a[2]);
            case 4 -> ((Operation4) operation).apply(a[0], a[1], a[2], a[3]);
            case 5 -> ((Operation5) operation).apply(a[0], a[1], a[2], a[3], a[4]);
            case 6 -> ((Operation6) operation).apply(a[0], a[1], a[2], a[3], a[4], a[5]);
            case 7 -> ((Operation7) operation).apply(a[0], a[1], a[2], a[3], a[4], a[5], a[6]);
            case 8 -> ((Operation8) operation).apply(a[0], a[1], a[2], a[3], a[4], a[5], a[6], a[7]);
            default -> throw DirectSession.unsupported("an operation of " + a.length + " arguments");
        };
    }
}
