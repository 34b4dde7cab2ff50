package io.akkord.table;

import io.akkord.api.Operation;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import io.akkord.table.internal.function.DeclaredBinding;
import io.akkord.table.internal.function.FunctionBinding;
import io.akkord.table.internal.function.Signature;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.value.ClassToken;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Represents a user-defined function (UDF) that is written in Java and called by queries. Create an instance with
 * {@link Tables#function}, then call {@link #apply} or pass it to a SQL placeholder.
 *
 * <p>The function must be deterministic and free of side effects, because the engine does not necessarily call it
 * exactly once per row. If the function throws, the action fails with a {@link TableException} that has the original
 * exception as its cause.
 *
 * <pre>{@code
 * Tables tables = Tables.in(akkord);
 * JavaFunction initial = tables.function(String.class, String.class, s -> s.substring(0, 1));
 * tables.sql("select {0}(name) from 'people.csv'", initial).show();
 * }</pre>
 */
public final class JavaFunction {
    private final FunctionBinding binding;
    private final @Nullable String resultType;

    private JavaFunction(FunctionBinding binding, @Nullable String resultType) {
        this.binding = binding;
        this.resultType = resultType;
    }

    static JavaFunction of(Runner runner, Operation function, Class<?> result, Class<?>... parameters) {
        Signature signature = new Signature(
                Portable.of(function), Stream.of(parameters).map(ClassToken::of).toList(), ClassToken.of(result));
        return new JavaFunction(
                new FunctionBinding(
                        Runner.reported(() -> runner.session().compute(Task.call(Signature::name, signature))),
                        signature,
                        false),
                null);
    }

    /**
     * Returns a variant of this function that receives {@code null} for NULL arguments. By default, a NULL argument
     * produces NULL without calling the function.
     */
    public JavaFunction takingNulls() {
        return new JavaFunction(new FunctionBinding(binding.name() + "_n", binding.signature(), true), resultType);
    }

    /**
     * Returns a variant of this function whose result has the given SQL type. A function that returns a {@code List}, a
     * {@code Map}, a {@link Row} or a generic record needs this, because its class does not tell the type.
     *
     * <p>The query fails if a result does not fit the type. A field of a struct that the result lacks is NULL.
     *
     * <pre>{@code
     * JavaFunction words = Tables.in(akkord)
     *         .function(String.class, List.class, text -> List.of(text.split(" ")))
     *         .returning("VARCHAR[]");
     * }</pre>
     *
     * @param type a type in DuckDB's dialect, such as {@code VARCHAR[]} or {@code STRUCT(low DOUBLE, high DOUBLE)}
     */
    public JavaFunction returning(String type) {
        String name = Names.ofContent("java", binding.name() + " " + type);
        return new JavaFunction(new FunctionBinding(name, binding.signature(), binding.takesNulls()), type);
    }

    /**
     * Returns an expression that calls this function.
     *
     * @param arguments one expression or literal value for each parameter
     * @throws TableException if the number of arguments is wrong
     */
    public Expr apply(@Nullable Object... arguments) {
        int parameters = binding.signature().parameters().size();
        if (arguments.length != parameters) {
            throw new TableException(
                    "the function is given " + arguments.length + " arguments; it takes " + parameters);
        }
        return Expr.call(name(), "function", arguments);
    }

    BoundSql name() {
        if (resultType != null) {
            return new BoundSql(binding.name(), List.of(new DeclaredBinding(binding, resultType)));
        }
        if (binding.signature().needsDeclaredResult()) {
            throw new TableException(
                    "the class " + binding.signature().result().type().getSimpleName()
                            + " does not tell the type of the function's result; declare it, as in returning(\"VARCHAR[]\"),"
                            + " or return an array or a record");
        }
        return new BoundSql(binding.name(), List.of(binding));
    }
}
