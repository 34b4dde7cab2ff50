package io.akkord.learn.vision;

import io.akkord.table.schema.Column;

/** Flattens the only output. */
record EmbeddingDecoder() implements Decoder<float[]> {

    @Override
    public float[] decode(NetworkOutput output) {
        return output.finite(output.onlyName("an embedding network"));
    }

    @Override
    public Column column() {
        return new Column("embedding", "FLOAT[]");
    }
}
