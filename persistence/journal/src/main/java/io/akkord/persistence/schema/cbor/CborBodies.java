package io.akkord.persistence.schema.cbor;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Versioned records as CBOR maps from field name to value. Reading is strict: an unknown, missing or null field means
 * that the version number lies, and is an error, never a default.
 *
 * <p>It uses Jackson's streaming API only, because databind loads about 600 classes before it reads the first record.
 */
public final class CborBodies {

    /** The same for writing and reading, so that nothing is written that cannot be read back. */
    private static final int MAX_DEPTH = 500;

    private static final int MAX_TEXT = 16 << 20;
    private static final int MAX_NAME = 100;

    private static final CBORFactory FACTORY = CBORFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(MAX_TEXT)
                    .maxNameLength(MAX_NAME)
                    .build())
            .streamWriteConstraints(
                    StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    private static final int MOST_KEPT_BYTES = 64 << 10;
    private static final AtomicReference<@Nullable Output> SPARE = new AtomicReference<>();

    private CborBodies() {}

    /** A generator costs more to make than a small record to write, so one is kept for the next record. */
    private record Output(ByteArrayOutputStream bytes, JsonGenerator generator) {}

    public static byte[] write(Object record) throws IOException {
        Output out = SPARE.getAndSet(null);
        if (out == null) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            out = new Output(bytes, FACTORY.createGenerator(bytes));
        }
        RecordCodec.forClass(record.getClass()).write(out.generator(), record);
        out.generator().flush();
        byte[] written = out.bytes().toByteArray();
        if (written.length <= MOST_KEPT_BYTES) {
            out.bytes().reset();
            SPARE.set(out);
        }
        return written;
    }

    public static <V> V read(byte[] bytes, Class<V> type) throws IOException {
        RecordCodec codec = RecordCodec.forClass(type);
        try (JsonParser in = FACTORY.createParser(bytes)) {
            in.nextToken();
            V record = type.cast(codec.read(in));
            if (in.nextToken() != null) {
                throw new IOException("the record is followed by further bytes");
            }
            return record;
        } catch (RuntimeException malformed) {
            throw new IOException(malformed.getMessage(), malformed);
        }
    }
}
