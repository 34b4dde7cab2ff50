package io.akkord.stream.internal.registry;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.akkord.stream.value.StreamException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes Protobuf with a schema registry. After the prefix, a record has the indexes that lead to its message type in the
 * schema's file. Almost any message can be parsed as any other, so the name of that type is checked.
 */
public final class ProtobufSerde {

    /** What precedes each message of a type. */
    private record Head(byte[] bytes, boolean isLatest) {}

    private static final ClassValue<Message> PROTOTYPES = new ClassValue<>() {
        @Override
        protected Message computeValue(Class<?> type) {
            try {
                return (Message) type.getMethod("getDefaultInstance").invoke(null);
            } catch (ReflectiveOperationException | ClassCastException e) {
                throw noMessage(type);
            }
        }
    };

    private ProtobufSerde() {}

    private static StreamException noMessage(Class<?> type) {
        return new StreamException(
                type.getName() + " is not a Protobuf message; use a class that protoc has generated");
    }

    /** @param subject is empty if it is not known */
    public static <T> T read(RegistryClient client, String subject, byte[] bytes, Class<T> type) throws IOException {
        Message prototype = PROTOTYPES.get(type);
        int id = RegistryClient.schemaId(bytes);
        DescriptorProto file = client.cached(
                DescriptorProto.class,
                List.of(id, subject),
                () -> ProtobufOutline.of(client.schema(id, subject, "PROTOBUF").text()));
        CodedInputStream in = CodedInputStream.newInstance(
                bytes, RegistryClient.PREFIX_BYTES, bytes.length - RegistryClient.PREFIX_BYTES);
        try {
            int depth = in.readSInt32();
            DescriptorProto written = depth == 0 ? ProtobufOutline.nested(file).get(0) : file;
            for (int level = 0; level < depth; level++) {
                written = ProtobufOutline.nested(written).get(in.readSInt32());
            }
            String expected = prototype.getDescriptorForType().getName();
            if (!written.getName().equals(expected)) {
                throw new IllegalArgumentException(
                        "it is a message of the type " + written.getName() + ", but it is read as " + expected);
            }
            Message message = prototype.getParserForType().parseFrom(in);
            in.checkLastTagWas(0);
            return type.cast(message);
        } catch (IOException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "it cannot be read with its Protobuf schema " + id + ": " + e.getMessage());
        }
    }

    public static byte[] write(RegistryClient client, String subject, Object value) throws IOException {
        if (!(value instanceof Message message)) {
            throw noMessage(value.getClass());
        }
        Descriptor type = message.getDescriptorForType();
        byte[] head = client.cached(
                        Head.class, List.of(subject, type), Head::isLatest, () -> head(client, subject, type))
                .bytes();
        byte[] body = message.toByteArray();
        return ByteBuffer.allocate(head.length + body.length)
                .put(head)
                .put(body)
                .array();
    }

    private static Head head(RegistryClient client, String subject, Descriptor type) throws IOException {
        RegistrySettings settings = client.settings();
        if (!settings.usesLatest()) {
            DescriptorProto own = ProtobufOutline.of(encoded(type.getFile()));
            int id = client.register(subject, schema(client, subject, type.getFile()));
            return new Head(head(id, ProtobufOutline.indexes(own, type).orElseThrow()), false);
        }
        RegistryClient.Found latest = client.latest(subject, "PROTOBUF");
        if (settings.isStrict() && !client.isCompatible(latest, schema(client, subject, type.getFile()))) {
            throw RegistryClient.incompatible(subject);
        }
        List<Integer> indexes = ProtobufOutline.indexes(ProtobufOutline.of(latest.text()), type)
                .orElseThrow(() -> RegistryClient.unfit(subject, "has no message " + type.getName()));
        return new Head(head(latest.id(), indexes), true);
    }

    private static byte[] head(int id, List<Integer> path) throws IOException {
        List<Integer> indexes = new ArrayList<>(path);
        // The first message of a file is abbreviated to a single zero.
        if (!indexes.equals(List.of(0))) {
            indexes.add(0, indexes.size());
        }
        ByteArrayOutputStream head = RegistryClient.prefixed(id);
        CodedOutputStream out = CodedOutputStream.newInstance(head);
        for (int index : indexes) {
            out.writeSInt32NoTag(index);
        }
        out.flush();
        return head.toByteArray();
    }

    /** Registers the imports of a file, except those that every registry knows, and returns the request for the file itself. */
    private static Map<String, ?> schema(RegistryClient client, String parent, FileDescriptor file) throws IOException {
        List<Map<String, ?>> references = new ArrayList<>();
        for (FileDescriptor imported : file.getDependencies()) {
            String name = imported.getName();
            if (!name.startsWith("google/protobuf/")) {
                String subject = RegistryClient.inContextOf(parent, name);
                int version = client.cached(Integer.class, List.of(subject, imported), () -> {
                    Map<String, ?> schema = schema(client, subject, imported);
                    client.register(subject, schema);
                    return client.version(subject, schema);
                });
                references.add(Map.of("name", name, "subject", name, "version", version));
            }
        }
        return Map.of("schemaType", "PROTOBUF", "schema", encoded(file), "references", references);
    }

    private static String encoded(FileDescriptor file) {
        return Base64.getEncoder().encodeToString(file.toProto().toByteArray());
    }
}
