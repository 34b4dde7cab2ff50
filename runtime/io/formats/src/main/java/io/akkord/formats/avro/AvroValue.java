package io.akkord.formats.avro;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import org.apache.avro.Schema;

/** Reads a single Avro value that is not in a container file, such as a Kafka record. */
public final class AvroValue {

    private AvroValue() {}

    /** @throws IOException unless the bytes are exactly one value of the schema */
    public static JsonParser tokens(byte[] bytes, Schema schema) throws IOException {
        AvroInput input = new AvroInput(bytes);
        JsonParser tokens = AvroTokens.of(input, schema);
        if (!input.decoder().isEnd()) {
            throw new IOException("more bytes follow the value");
        }
        return tokens;
    }
}
