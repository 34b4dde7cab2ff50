package io.akkord.table.internal.function;

import io.akkord.api.Operation;
import io.akkord.api.Portable;
import io.akkord.api.internal.TaskCodec;
import io.akkord.table.internal.convert.InferredRows;
import io.akkord.table.internal.value.ClassToken;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.value.TypeInference;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** A user's function with its types. */
public record Signature(Portable<Operation> function, List<ClassToken> parameters, ClassToken result) {

    /** For a worker: refuses types that the engine cannot pass, and gives a name that follows from code, captured values and types. */
    public String name() {
        return Names.ofContent(
                "java",
                vectors() + " " + (needsDeclaredResult() ? "" : resultType())
                        + HexFormat.of().formatHex(TaskCodec.current().encode(this)));
    }

    /** Whether the class of the result leaves its type open. */
    public boolean needsDeclaredResult() {
        return isContainer(result.type()) || InferredRows.needsValues(result.type());
    }

    /** Clients call this, and they may lack the engine's classes, which {@link VectorType} needs. */
    static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    }

    SqlType resultType() {
        return TypeInference.of(result.type(), List.of());
    }

    List<VectorType> vectors() {
        return parameters.stream()
                .map(parameter -> VectorType.ofParameter(parameter.type()))
                .toList();
    }
}
