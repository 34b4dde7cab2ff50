package io.akkord.learn.vision;

import io.akkord.learn.data.Tensor;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Map;

/** Passes on all outputs. */
record TensorDecoder() implements Decoder<Map<String, Tensor>> {

    @Override
    public Map<String, Tensor> decode(NetworkOutput output) {
        return output.tensors();
    }

    @Override
    public Column column() {
        return new Column("outputs", "MAP(VARCHAR, " + TypeInference.of(Tensor.class, List.of()) + ")");
    }
}
