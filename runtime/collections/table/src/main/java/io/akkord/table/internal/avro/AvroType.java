package io.akkord.table.internal.avro;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.akkord.formats.avro.AvroInput;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** The SQL type of an Avro schema, and how its values are staged: as they are in a column, and as JSON inside a nested value. */
record AvroType(String sql, Encoding encoding, Copier<ColumnBuffer> toColumn, Copier<JsonGenerator> toJson) {

    private static final JsonFactory JSON = new JsonFactory();

    /** Reads one value and writes it. */
    interface Copier<T> {
        void copy(AvroInput in, T out) throws IOException;
    }

    interface TextReader {
        String read(AvroInput in) throws IOException;
    }

    /** A type whose values the engine casts from text without loss. */
    static AvroType text(String sql, TextReader reader) {
        return new AvroType(
                sql,
                Encoding.TEXT,
                (in, out) -> out.addText(reader.read(in)),
                (in, out) -> out.writeString(reader.read(in)));
    }

    static AvroType nested(String sql, Copier<JsonGenerator> toJson) {
        return new AvroType(
                sql,
                Encoding.NESTED,
                (in, out) -> {
                    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                    try (JsonGenerator json = JSON.createGenerator(bytes)) {
                        toJson.copy(in, json);
                    }
                    out.addBytes(bytes.toByteArray());
                },
                toJson);
    }

    /** The same type with a faster way into a column. */
    AvroType staged(Encoding binary, Copier<ColumnBuffer> copier) {
        return new AvroType(sql, binary, copier, toJson);
    }
}
