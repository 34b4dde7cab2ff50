package io.akkord.legacy.graph;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.message.FailureCodec;

/** Copies packed fields from a reader to a writer. */
record FieldCopier(PackedReader in, PackedWriter out) {

    /**
     * Copies one field for each letter: {@code b} a byte, {@code u} an unsigned and {@code s} a signed number, {@code l} a fixed long,
     * {@code t} a text, {@code B} bytes, {@code I} ints, {@code L} longs, and {@code F} a failure.
     */
    void copy(String fields) {
        for (int i = 0; i < fields.length(); i++) {
            char field = fields.charAt(i);
            switch (field) {
                case 'b' -> out.oneByte(in.oneByte());
                case 'u' -> out.unsigned(in.unsigned());
                case 's' -> out.signed(in.signed());
                case 'l' -> out.fixedLong(in.fixedLong());
                case 't' -> out.text(in.text());
                case 'B' -> out.bytes(in.bytes());
                case 'I' -> out.ints(in.ints());
                case 'L' -> out.longs(in.longs());
                case 'F' -> FailureCodec.write(out, FailureCodec.read(in));
                default -> throw new AssertionError("no field has the letter " + field);
            }
        }
    }

    /** Copies a count, and these fields so many times. */
    void list(String fields) {
        repeat(count(), fields);
    }

    void repeat(int times, String fields) {
        for (int i = 0; i < times; i++) {
            copy(fields);
        }
    }

    /** Copies a byte, and these fields if it is 1. Returns whether it is. */
    boolean optional(String fields) {
        boolean isPresent = oneByte() == 1;
        repeat(isPresent ? 1 : 0, fields);
        return isPresent;
    }

    int count() {
        int count = in.unsignedInt();
        out.unsigned(count);
        return count;
    }

    int oneByte() {
        int value = in.oneByte();
        out.oneByte(value);
        return value;
    }

    String text() {
        String text = in.text();
        out.text(text);
        return text;
    }

    /** Copies ints, and returns how many there are. */
    int ints() {
        int[] values = in.ints();
        out.ints(values);
        return values.length;
    }

    /** Writes so many fields that are zero or empty. Each such field is one zero byte, except for a fixed long. */
    void empty(int fields) {
        for (int i = 0; i < fields; i++) {
            out.oneByte(0);
        }
    }
}
