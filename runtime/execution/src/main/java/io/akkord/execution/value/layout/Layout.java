package io.akkord.execution.value.layout;

import io.akkord.execution.naming.StableNames;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * What an encoded value says about one of its classes, so that another version of the class can read it.
 *
 * @param key identifies the class and the form in which it is written
 * @param text the names of the members in the order of writing, separated by slashes; then, if there are declared types that the
 *     shape of the class does not cover, a semicolon and a hash of them
 */
public record Layout(int key, String text) {
    /** The key of a class that is written with this tag. */
    public static int key(int tag, String className) {
        return 31 * className.hashCode() + tag;
    }

    /** @param types the declared types that the shape does not cover; empty if there are none */
    public static Layout of(int tag, Class<?> type, List<String> names, String types) {
        String hash = types.isEmpty() ? "" : ";" + Integer.toUnsignedString(types.hashCode(), Character.MAX_RADIX);
        return new Layout(key(tag, StableNames.of(type)), String.join("/", names) + hash);
    }

    public static Layout decode(byte[] bytes) {
        return new Layout(
                ByteBuffer.wrap(bytes).getInt(),
                new String(bytes, Integer.BYTES, bytes.length - Integer.BYTES, StandardCharsets.UTF_8));
    }

    public byte[] encode() {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + utf8.length)
                .putInt(key)
                .put(utf8)
                .array();
    }

    public List<String> names() {
        int end = text.indexOf(';');
        String names = end < 0 ? text : text.substring(0, end);
        return names.isEmpty() ? List.of() : List.of(names.split("/", -1));
    }
}
