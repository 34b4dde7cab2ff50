package io.akkord.table;

import io.akkord.api.Operation;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import io.akkord.table.function.FunctionBinding;
import io.akkord.table.function.Signature;
import io.akkord.table.schema.TableException;
import io.akkord.table.value.ClassToken;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A function of the program that queries can call; made by {@link Tables#function}. In SQL it is an argument: {@code sql("select {1}(name)
 * from {0}", people, initials)}. It must be pure, as the engine may call it more or less often than there are rows. What it throws is the
 * cause of the action's {@link TableException}.
 */
public final class JavaFunction {
    private final FunctionBinding binding;

    private JavaFunction(FunctionBinding binding) {
        this.binding = binding;
    }

    static JavaFunction of(Runner runner, Operation function, Class<?> result, Class<?>... parameters) {
        Signature signature = new Signature(
                Portable.of(function), Stream.of(parameters).map(ClassToken::of).toList(), ClassToken.of(result));
        return new JavaFunction(new FunctionBinding(
                Runner.reported(() -> runner.session().compute(Task.call(Signature::name, signature))),
                signature,
                false));
    }

    /** The same function, which is given null for NULL. Otherwise such an argument makes the result NULL, without a call. */
    public JavaFunction takingNulls() {
        return new JavaFunction(new FunctionBinding(binding.name() + "_n", binding.signature(), true));
    }

    /** @param arguments expressions or values */
    public Expr apply(@Nullable Object... arguments) {
        int parameters = binding.signature().parameters().size();
        if (arguments.length != parameters) {
            throw new TableException(
                    "the function is given " + arguments.length + " arguments; it takes " + parameters);
        }
        return Expr.call(name(), "function", arguments);
    }

    BoundSql name() {
        return new BoundSql(binding.name(), List.of(binding));
    }
}
