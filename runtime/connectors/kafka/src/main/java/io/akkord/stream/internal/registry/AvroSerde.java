package io.akkord.stream.internal.registry;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.api.internal.UnicodeText;
import io.akkord.formats.avro.AvroValue;
import io.akkord.formats.json.JsonText;
import io.akkord.stream.value.StreamException;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Reads and writes Avro with a schema registry. */
public final class AvroSerde {

    private record Registered(int id, Schema schema, boolean isLatest) {}

    private AvroSerde() {}

    /** @param subject is empty if it is not known */
    public static <T> T read(RegistryClient client, String subject, byte[] bytes, Class<T> type) throws IOException {
        int id = RegistryClient.schemaId(bytes);
        Schema schema = client.cached(
                Schema.class, List.of(id, subject), () -> resolve(client, client.schema(id, subject, "AVRO")));
        byte[] body = Arrays.copyOfRange(bytes, RegistryClient.PREFIX_BYTES, bytes.length);
        try {
            if (schema.getType() == Schema.Type.BYTES) {
                // The wire format has no length before a value that consists of bytes only.
                body = encode(new ByteArrayOutputStream(), schema, ByteBuffer.wrap(body));
            }
            // This also checks the lengths, for which Avro's own reader would allocate any amount of memory.
            JsonParser tokens = AvroValue.tokens(body, schema);
            if (!SpecificRecord.class.isAssignableFrom(type)) {
                return JsonText.read(type, tokens);
            }
            SpecificData model = SpecificData.getForClass(type);
            return new SpecificDatumReader<T>(schema, model.getSchema(type), model)
                    .read(null, DecoderFactory.get().binaryDecoder(body, null));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(JsonText.describe(e));
        } catch (IOException | AvroRuntimeException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("it cannot be read with its Avro schema " + id + ": "
                    + (e instanceof EOFException ? "it is truncated or damaged" : e.getMessage()));
        }
    }

    private static Schema resolve(RegistryClient client, RegistryClient.Found found) throws IOException {
        return resolve(
                client,
                found,
                new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false),
                new HashSet<>());
    }

    private static Schema resolve(
            RegistryClient client, RegistryClient.Found found, Schema.Parser parser, Set<String> seen)
            throws IOException {
        for (JsonNode reference : found.answer().path("references")) {
            if (seen.add(reference.path("name").asText())) {
                resolve(client, client.referenced(found, reference), parser, seen);
            }
        }
        return parse(parser, found.text());
    }

    private static Schema parse(Schema.Parser parser, String text) {
        try {
            return parser.parse(text);
        } catch (RuntimeException e) {
            throw new StreamException(
                    "the Avro schema " + UnicodeText.truncate(text, 100) + " is invalid: " + e.getMessage());
        }
    }

    public static byte[] write(RegistryClient client, String subject, String text, Object value) throws IOException {
        Registered registered = client.cached(
                Registered.class, List.of(subject, text), Registered::isLatest, () -> register(client, subject, text));
        Object datum;
        try {
            datum = AvroDatum.of(value, registered.schema);
        } catch (AvroFields.MismatchException e) {
            throw new StreamException(e.getMessage() + "; change the class or the schema of the subject " + subject);
        }
        ByteArrayOutputStream out = RegistryClient.prefixed(registered.id);
        if (registered.schema.getType() == Schema.Type.BYTES && datum instanceof ByteBuffer bytes) {
            out.write(bytes.array(), bytes.arrayOffset(), bytes.remaining());
            return out.toByteArray();
        }
        return encode(out, registered.schema, datum);
    }

    private static Registered register(RegistryClient client, String subject, String text) throws IOException {
        Schema own = parse(new Schema.Parser(), text);
        RegistrySettings settings = client.settings();
        if (!settings.usesLatest()) {
            return new Registered(client.register(subject, Map.of("schema", own.toString())), own, false);
        }
        RegistryClient.Found found = client.latest(subject, "AVRO");
        Schema latest = resolve(client, found);
        if (settings.isStrict()
                && SchemaCompatibility.checkReaderWriterCompatibility(latest, own)
                                .getType()
                        != SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE) {
            throw RegistryClient.incompatible(subject);
        }
        return new Registered(found.id(), latest, true);
    }

    private static byte[] encode(ByteArrayOutputStream out, Schema schema, @Nullable Object datum) throws IOException {
        new GenericDatumWriter<>(schema).write(datum, EncoderFactory.get().directBinaryEncoder(out, null));
        return out.toByteArray();
    }
}
