package io.akkord.stream.internal.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.storage.internal.web.Exchange;
import io.akkord.stream.internal.client.Clients;
import io.akkord.stream.value.StreamException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Speaks the REST API of a schema registry, and reads and writes the prefix by which a record names its schema. */
public record RegistryClient(String url, Optional<String> settingsFile) {

    /** The prefix is a zero byte and the id of the schema. */
    static final int PREFIX_BYTES = 5;

    /** Matches the start of a subject such as {@code :.eu:orders-value}. Each context has its own ids and subjects. */
    private static final Pattern CONTEXT = Pattern.compile("^:\\.[^:]*:");

    /** A schema that the registry has, with the subject whose context its references are in. */
    record Found(JsonNode answer, String subject) {
        String text() {
            return answer.path("schema").asText();
        }

        int id() {
            return answer.path("id").asInt();
        }
    }

    /** Makes a value once for each worker. */
    <T> T cached(Class<T> type, Object key, Clients.Maker<T, IOException> maker) throws IOException {
        return cached(type, key, value -> false, maker);
    }

    /** @param mayChange tells the values that are made again after some minutes */
    <T> T cached(Class<T> type, Object key, Predicate<T> mayChange, Clients.Maker<T, IOException> maker)
            throws IOException {
        return RegistryCache.ofWorker().get(type, List.of(this, type, key), mayChange, maker);
    }

    static int schemaId(byte[] record) {
        int id = record.length < PREFIX_BYTES || record[0] != 0
                ? -1
                : ByteBuffer.wrap(record).getInt(1);
        if (id < 0) {
            throw new IllegalArgumentException(
                    "it does not begin with a zero byte and a schema id, as Confluent's wire format does");
        }
        return id;
    }

    static ByteArrayOutputStream prefixed(int id) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ByteBuffer.allocate(PREFIX_BYTES).putInt(1, id).array());
        return out;
    }

    /** Puts a subject that names no context into the context of another. */
    static String inContextOf(String parent, String subject) {
        Matcher context = CONTEXT.matcher(parent);
        return context.find() && !CONTEXT.matcher(subject).find() ? context.group() + subject : subject;
    }

    /** @param subject is empty to look in the context of the URL */
    Found schema(int id, String subject, String type) throws IOException {
        String query = subject.isEmpty() ? "" : "?subject=" + Exchange.encoded(subject);
        Found found = get("/schemas/ids/" + id + query, subject);
        if (!typeOf(found).equals(type)) {
            throw new IllegalArgumentException(
                    "its schema " + id + " has the type " + typeOf(found) + ", but it is read as " + type);
        }
        return found;
    }

    /** Records keep referring to a version after it has been soft-deleted. */
    Found referenced(Found parent, JsonNode reference) throws IOException {
        String subject = inContextOf(parent.subject, reference.path("subject").asText());
        return get(path(subject) + "/versions/" + reference.path("version").asInt() + "?deleted=true", subject);
    }

    Found latest(String subject, String type) throws IOException {
        Found found = get(path(subject) + "/versions/latest", subject);
        if (!typeOf(found).equals(type) || !found.answer.has("id")) {
            throw unfit(subject, "is not a schema of the type " + type + " with an id");
        }
        return found;
    }

    /** Asks by the rules of the subject whether a schema could follow one of its versions. */
    boolean isCompatible(Found version, Map<String, ?> schema) throws IOException {
        String path = "/compatibility" + path(version.subject) + "/versions/"
                + version.answer.path("version").asInt();
        return http().request(path, schema, "is_compatible")
                .path("is_compatible")
                .asBoolean();
    }

    static StreamException incompatible(String subject) {
        return unfit(subject, "is not compatible with the program's schema, as latest.compatibility.strict requires");
    }

    static StreamException unfit(String subject, String finding) {
        return new StreamException("The latest version of the subject " + subject + " " + finding
                + "; change the program or the subject, or remove use.latest.version");
    }

    /** Returns the id of the schema, after registering it if it is new and the settings allow that. */
    int register(String subject, Map<String, ?> schema) throws IOException {
        return post(path(subject) + (settings().registers() ? "/versions" : ""), schema, "id");
    }

    int version(String subject, Map<String, ?> schema) throws IOException {
        return post(path(subject), schema, "version");
    }

    RegistrySettings settings() throws IOException {
        return RegistrySettings.read(url, settingsFile);
    }

    private Found get(String path, String subject) throws IOException {
        JsonNode answer = http().request(path, null, "schema");
        // The registry looks for a subject without a context in all contexts, and names the one that has it.
        return new Found(answer, inContextOf(answer.path("subject").asText(), subject));
    }

    private int post(String path, Map<String, ?> schema, String field) throws IOException {
        RegistryHttp http = http();
        return http.request(path + (http.settings().normalizes() ? "?normalize=true" : ""), schema, field)
                .path(field)
                .asInt();
    }

    private RegistryHttp http() throws IOException {
        return new RegistryHttp(url, settings());
    }

    private static String typeOf(Found found) {
        return found.answer.path("schemaType").asText("AVRO");
    }

    private static String path(String subject) {
        return "/subjects/" + Exchange.encoded(subject);
    }
}
