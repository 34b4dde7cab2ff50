package io.akkord.learn.vision;

import io.akkord.table.internal.value.ClassToken;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.util.List;

/** Calls a user's function. */
record FunctionDecoder<T>(ClassToken type, UserFunction<T> function) implements Decoder<T> {

    @Override
    public T decode(NetworkOutput output) throws Exception {
        return function.apply(output);
    }

    @Override
    public Column column() {
        return new Column("prediction", TypeInference.of(type.type(), List.of()).toString());
    }
}
