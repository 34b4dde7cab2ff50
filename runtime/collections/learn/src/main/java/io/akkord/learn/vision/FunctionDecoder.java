package io.akkord.learn.vision;

import io.akkord.table.value.ClassToken;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Objects;
import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.table.value.TypeInference;
/** Calls a user's function. */
record FunctionDecoder<T>(ClassToken type, Portable<Operation1<NetworkOutput, T>> function) implements Decoder<T> {

    @Override
    public T decode(NetworkOutput output) throws Exception {
        return Objects.requireNonNull(function.get().apply(output), "the function of a decoder must not return null");
    }

    @Override
    public Column column() {
        return new Column("prediction", TypeInference.of(type.type(), List.of()).toString());
    }
}
