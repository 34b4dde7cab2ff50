package io.akkord.table.internal.function;

import io.akkord.api.Operation;
import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Operation3;
import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.convert.Conformed;
import io.akkord.table.internal.convert.NestedText;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.value.ToEngine;
import io.akkord.table.internal.value.ToJava;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBReadableVector;
import org.duckdb.DuckDBScalarFunctionBuilder;
import org.duckdb.DuckDBWritableVector;
import org.jspecify.annotations.Nullable;

/**
 * A user's function while one task may call it. What is registered with an engine stays for good and is seen by all tasks. So that is only
 * a stub, which calls what its thread has bound: each task has its own captured values, and no class of a program outlives its graph.
 */
final class BoundFunction {
    private static final ThreadLocal<Deque<BoundFunction>> BOUND = ThreadLocal.withInitial(ArrayDeque::new);

    private final FunctionBinding binding;
    private final Workspace workspace;
    private final Operation function;
    private final List<VectorType> parameters;
    private final VectorType result;
    private final SqlType resultType;
    private final boolean isDeclared;
    private final ToJava values = new ToJava();
    private final Conformed conformed = new Conformed();
    private final Map<String, SqlType> nestedTypes = new HashMap<>();

    private BoundFunction(FunctionBinding binding, Optional<SqlType> declared, Workspace workspace) {
        Signature signature = binding.signature();
        this.binding = binding;
        this.workspace = workspace;
        this.function = signature.function().get();
        this.parameters = signature.vectors();
        this.isDeclared = declared.isPresent();
        this.result = isDeclared
                ? VectorType.STRING
                : VectorType.ofResult(signature.result().type());
        this.resultType = declared.orElseGet(signature::resultType);
    }

    static void bind(FunctionBinding binding, Optional<SqlType> declared, Workspace workspace) throws SQLException {
        BoundFunction bound = new BoundFunction(binding, declared, workspace);
        Deque<BoundFunction> ofThread = BOUND.get();
        ofThread.push(bound);
        workspace.onClose(() -> ofThread.remove(bound));
        bound.define(binding.name());
    }

    private void define(String name) throws SQLException {
        String stub = name + "_stub";
        workspace.onceInEngine(stub, () -> {
            try (DuckDBScalarFunctionBuilder builder = DuckDBFunctions.scalarFunction()) {
                for (VectorType parameter : parameters) {
                    builder.withParameter(parameter.engine());
                }
                builder.withName(stub)
                        .withReturnType(result.engine())
                        .withVectorizedFunction((in, out) ->
                                Workspace.inTaskThread(() -> named(name).apply(in, out)))
                        .register(workspace.connection());
            }
        });
        String call =
                stub + "(" + Sql.list(parameters.size(), i -> parameters.get(i).argument("a" + i)) + ")";
        workspace.execute("CREATE OR REPLACE TEMP MACRO " + name + "(" + Sql.list(parameters.size(), i -> "a" + i)
                + ") AS " + ToEngine.parsed(call, resultType));
    }

    private static BoundFunction named(String name) {
        return BOUND.get().stream()
                .filter(bound -> bound.binding.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new TableException("the function " + name + " belongs to another query"));
    }

    private void apply(DuckDBDataChunkReader in, DuckDBWritableVector out) {
        List<DuckDBReadableVector> vectors =
                IntStream.range(0, parameters.size()).mapToObj(in::vector).toList();
        @Nullable Object[] arguments = new Object[vectors.size()];
        try {
            for (long row = 0, rows = in.rowCount(); row < rows; row++) {
                Object value = read(vectors, row, arguments) || binding.takesNulls() ? call(arguments) : null;
                value = isDeclared ? conformed.value(value, resultType) : value;
                if (value == null) {
                    out.setNull(row);
                } else {
                    result.write(out, row, value, resultType);
                }
            }
        } catch (Exception | AssertionError | LinkageError | StackOverflowError e) {
            throw workspace.causeOfFailure(new TableException(
                    String.format(
                            "a Java function failed for %s: %s",
                            UnicodeText.truncate(Arrays.deepToString(arguments), 200), e),
                    e));
        }
    }

    /** Whether none of them is null. */
    private boolean read(List<DuckDBReadableVector> vectors, long row, @Nullable Object[] arguments) {
        boolean isWhole = true;
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = vectors.get(i).isNull(row) ? null : parameters.get(i).read(vectors.get(i), row);
            if (parameters.get(i) == VectorType.NESTED && arguments[i] instanceof String typed) {
                arguments[i] = nested(typed);
            }
            if (parameters.get(i) == VectorType.ENUM || parameters.get(i) == VectorType.NESTED) {
                arguments[i] = values.convert(
                        arguments[i], binding.signature().parameters().get(i).type());
            }
            isWhole &= arguments[i] != null;
        }
        return isWhole;
    }

    private @Nullable Object nested(String typed) {
        int end = typed.indexOf('\u0001');
        return NestedText.read(
                typed.substring(end + 1), nestedTypes.computeIfAbsent(typed.substring(0, end), SqlType::parse));
    }

    @SuppressWarnings({"unchecked", "NullAway"
    }) // the signature has its types, and it has asked for nulls if it gets any
    private @Nullable Object call(@Nullable Object[] arguments) throws Exception {
        return switch (arguments.length) {
            case 1 -> ((Operation1<Object, ?>) function).apply(arguments[0]);
            case 2 -> ((Operation2<Object, Object, ?>) function).apply(arguments[0], arguments[1]);
            default ->
                ((Operation3<Object, Object, Object, ?>) function).apply(arguments[0], arguments[1], arguments[2]);
        };
    }
}
