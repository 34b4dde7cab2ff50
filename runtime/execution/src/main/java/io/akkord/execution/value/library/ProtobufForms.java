package io.akkord.execution.value.library;

import io.akkord.execution.value.type.Unencodable;

/** Stores messages in Protobuf's own format, with the entries of their maps sorted. */
final class ProtobufForms {

    private static final String MESSAGE = "com.google.protobuf.MessageLite";
    private static final String OUTPUT = "com.google.protobuf.CodedOutputStream";
    private static final String STRING = "com.google.protobuf.ByteString";

    static final LibraryForm BYTES = LibraryForm.of(
            STRING,
            byte[].class,
            (calls, value) -> (byte[]) calls.on(value, STRING, "toByteArray"),
            (calls, bytes) -> calls.of(STRING, "copyFrom", (Object) bytes));

    private ProtobufForms() {}

    static LibraryForm message(String type) {
        return LibraryForm.of(type, byte[].class, ProtobufForms::write, (calls, bytes) -> read(calls, type, bytes));
    }

    private static byte[] write(Calls calls, Object message) {
        String type = message.getClass().getName();
        if (type.equals("com.google.protobuf.DynamicMessage")) {
            throw refusal(type, "its descriptor is not part of it");
        }
        byte[] bytes = new byte[(Integer) calls.on(message, MESSAGE, "getSerializedSize")];
        Object output = calls.of(OUTPUT, "newInstance", (Object) bytes);
        calls.on(output, OUTPUT, "useDeterministicSerialization");
        calls.on(message, MESSAGE, "writeTo", output);
        if (!message.equals(read(calls, type, bytes))) {
            throw refusal(type, "parsing gives a different message, as it does for extensions and lone surrogates");
        }
        return bytes;
    }

    private static Object read(Calls calls, String type, byte[] bytes) {
        Object parser = calls.on(calls.of(type, "getDefaultInstance"), MESSAGE, "getParserForType");
        return calls.on(parser, "com.google.protobuf.Parser", "parsePartialFrom", (Object) bytes);
    }

    private static Unencodable refusal(String type, String reason) {
        return new Unencodable(
                type + " cannot be encoded, because " + reason + "; pass its bytes, or register a TypeCodec for it");
    }
}
